package io.quorate.transfer.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.CollectionSummary;
import io.quorate.api.Element;
import io.quorate.api.KeyedRecord;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.api.Value;
import io.quorate.core.cluster.SizeLimit;
import io.quorate.core.key.Database;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.redis.transfer.StringElements;
import io.quorate.transfer.admin.RequestFailedException;
import io.quorate.transfer.cluster.ClusterReads;
import io.quorate.transfer.key.DatabaseLimit;
import io.quorate.transfer.key.ElementSpool;
import io.quorate.transfer.key.WholeKey;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Reconciles two in-memory clusters that can lose responses. */
@SuppressWarnings("NullAway.Init")
class ReconcilerTest {
    private static final Bytes KEY = Bytes.utf8("k");
    private static final long MINUTE = 60_000;

    @TempDir
    Path directory;

    private final Memory from = new Memory();
    private final Memory to = new Memory();
    private final List<Bytes> stale = new ArrayList<>();
    private LedgerV1 ledger;
    private long clock;

    private final class Memory implements Site {
        final SortedMap<Bytes, Record> records = new TreeMap<>();
        Runnable beforeWrite = () -> {};
        List<String> rollbacks = List.of();
        List<Element> elements = List.of();
        Map<Database, DatabaseLimit> evicting = Map.of();
        long aheadMillis;
        boolean losesRequests;
        boolean losesAnswers;

        /** An empty string deletes the key. */
        void set(Bytes key, String text) {
            store(key, Optional.of(Value.json(text)).filter(_ -> !text.isEmpty()), Record.NEVER);
        }

        String text(Bytes key) {
            return at(key).flatMap(record -> record.value().bytes().asUtf8()).orElse("");
        }

        private Optional<Record> at(Bytes key) {
            return Optional.ofNullable(records.get(key));
        }

        private Revision store(Bytes key, Optional<Value> value, long expiresMillis) {
            clock++;
            records.remove(key);
            value.ifPresent(given -> records.put(key, Record.of(given, new Revision(1, clock), clock, expiresMillis)));
            return CommonAncestor.revisionOf(at(key));
        }

        @Override
        public List<Optional<Record>> read(List<Bytes> keys) {
            return keys.stream().map(this::at).toList();
        }

        @Override
        public List<Optional<Revision>> write(List<Copy> copies) throws RequestFailedException {
            beforeWrite.run();
            copies.forEach(copy -> copy.elements().ifPresent(written -> elements = written.chunk(0)));
            var revisions = copies.stream()
                    .map(copy -> Optional.of(copy.key())
                            .filter(key -> !losesRequests && copy.expected().equals(CommonAncestor.revisionOf(at(key))))
                            .map(key -> store(
                                    key,
                                    copy.version().map(Record::value),
                                    copy.version().map(Record::expiresMillis).orElse(Record.NEVER))))
                    .toList();
            if (losesRequests || losesAnswers) {
                throw RequestFailedException.unknownOutcome("lost");
            }
            return revisions;
        }

        @Override
        public Map<Database, DatabaseLimit> evicting() {
            return evicting;
        }

        @Override
        public Optional<WholeKey> readCollection(Bytes key, long maxBytes) throws RequestFailedException {
            if (losesRequests) {
                throw RequestFailedException.unknownOutcome("lost");
            }
            ElementSpool spool = new ElementSpool();
            elements.forEach(spool::add);
            return at(key).map(record -> new WholeKey(key, record, Optional.of(spool)))
                    .filter(_ -> spool.bytes() <= maxBytes);
        }

        @Override
        public long aheadMillis() {
            return aheadMillis;
        }

        @Override
        public List<String> rollbacks() {
            return rollbacks;
        }
    }

    @BeforeEach
    void open() throws CommandFailedException {
        ledger = LedgerV1.open(directory, "a b", List.of(), List.of());
    }

    @AfterEach
    void close() {
        ledger.close();
    }

    @Test
    void aLedgerOfAllUnshardedDatabasesContinuesOnlyForAllDatabases() throws CommandFailedException {
        Path state = directory.resolve("earlier");
        LedgerV1.open(state, "a b {redis:", List.of(), List.of()).close();

        LedgerV1.open(state, "a b ", List.of(), List.of()).close();
        assertThatThrownBy(() -> LedgerV1.open(state, "a b {", List.of(), List.of()))
                .hasMessageContaining("belongs to");
    }

    @Test
    void aComparisonReportsEachDifferenceOnceAcrossPages() {
        Stream.of("a", "b", "c", "d", "e").forEach(key -> from.set(Bytes.utf8(key), "v"));
        pass(false);
        Stream.of("a", "c", "e").forEach(key -> from.set(Bytes.utf8(key), ""));
        List<KeyedRecord> left = listing(from);
        List<String> differing = new ArrayList<>();

        ledger.compare(
                Side.FROM,
                Bytes.EMPTY,
                new ClusterReads.Page(left.subList(0, 1), Optional.of("more")),
                key -> differing.add(key.toString()));
        ledger.compare(
                Side.FROM,
                left.getFirst().key(),
                new ClusterReads.Page(left.subList(1, 2), Optional.empty()),
                key -> differing.add(key.toString()));

        assertThat(differing).containsExactly("a", "c", "e");
    }

    private static List<KeyedRecord> listing(Memory site) {
        return site.records.entrySet().stream()
                .map(each -> new KeyedRecord(each.getKey(), each.getValue()))
                .toList();
    }

    /** Runs a mirror's initial comparison, and returns whether the clusters were already in sync. */
    private boolean pass(boolean bothWays) {
        Set<Bytes> differing = new TreeSet<>();
        for (Side side : Side.values()) {
            ledger.compare(
                    side,
                    Bytes.EMPTY,
                    new ClusterReads.Page(listing(side.pick(from, to)), Optional.empty()),
                    differing::add);
        }
        try {
            return new Reconciler(from, to, ledger, bothWays, () -> clock)
                            .reconcile(List.copyOf(differing), stale::add)
                            .isEmpty()
                    && differing.isEmpty();
        } catch (RequestFailedException lost) {
            return false;
        }
    }

    @Test
    void aSmallChunkedStringEqualsOneRecordWithItsBytes() {
        String text = "a".repeat(20_000);
        from.store(KEY, Optional.of(new CollectionSummary("string", text.length()).toValue()), Record.NEVER);
        from.elements = StringElements.of(Value.json(text)).toList();
        to.set(KEY, text);
        Optional<Record> before = to.at(KEY);

        pass(true);
        assertThat(to.at(KEY)).isEqualTo(before);
        assertThat(from.text(KEY)).as("the summary is not replaced").contains("length");

        from.store(KEY, from.at(KEY).map(Record::value), Record.NEVER);
        from.elements = StringElements.of(Value.json(text.replace('a', 'b'))).toList();
        pass(true);
        assertThat(to.text(KEY)).isEqualTo(text.replace('a', 'b'));
    }

    /** {@code <a} writes a at the source, {@code >} alone deletes at the target, and a dot runs one pass. */
    @ParameterizedTest
    @CsvSource({
        "true, <a >b, b, b",
        "true, >b <a, a, a",
        "true, <a . >, '', ''",
        "true, <a . >b <, b, b",
        "true, <a . <b . >c, c, c",
        "false, <a . >b, a, a",
        "false, <a . >, a, a",
        "false, <a . <, '', ''",
        "false, >b, '', b"
    })
    void conflictsAreResolved(boolean bothWays, String script, String atFrom, String atTo) {
        for (String step : (script + " .").split(" ", -1)) {
            if (step.equals(".")) {
                pass(bothWays);
            } else {
                (step.startsWith("<") ? from : to).set(KEY, step.substring(1));
            }
        }
        assertThat(List.of(from.text(KEY), to.text(KEY))).containsExactly(atFrom, atTo);
    }

    /** The key has a TTL of 90 minutes. One clock is wrong by an hour while it is copied, so the copy lives for 30. */
    @ParameterizedTest
    @CsvSource({"-60, 0", "0, 60"})
    void aCopyThatExpiredEarlyThroughClockSkewIsCopiedAgain(long fromAheadMinutes, long toAheadMinutes) {
        from.aheadMillis = fromAheadMinutes * MINUTE;
        to.aheadMillis = toAheadMinutes * MINUTE;
        from.store(KEY, Optional.of(Value.json("a")), 90 * MINUTE + from.aheadMillis);
        pass(true);
        Record source = from.at(KEY).orElseThrow();
        from.records.put(KEY, Record.of(source.value(), source.revision(), 0, 90 * MINUTE));
        from.aheadMillis = 0;
        to.aheadMillis = 0;
        clock = 30 * MINUTE;
        to.records.clear();

        pass(true);

        assertThat(List.of(from.text(KEY), to.text(KEY))).containsOnly("a");
        assertThat(to.at(KEY).map(Record::expiresMillis)).contains(90 * MINUTE);
    }

    @Test
    void aKeyExpiredByTheTargetsClockIsNotDeletedAtTheSource() {
        to.aheadMillis = 60 * MINUTE;
        from.store(KEY, Optional.of(Value.json("a")), 10 * MINUTE);
        pass(true);
        to.records.clear();

        pass(true);

        assertThat(List.of(from.text(KEY), to.text(KEY))).containsExactly("a", "");
    }

    @ParameterizedTest
    @CsvSource({"ALLKEYS_LRU, ''", "VOLATILE_LRU, a"})
    void aKeyThatTheTargetMayHaveEvictedIsNotCopiedUntilItChanges(SizeLimit.Policy policy, String expected) {
        Database database = new Database(1);
        Bytes key = database.stored(KEY);
        to.evicting = Map.of(database, new DatabaseLimit(1, new SizeLimit(database, SizeLimit.MIN_BYTES, policy), 0));
        from.set(key, "a");
        pass(false);
        assertThat(to.text(key)).isEqualTo("a");
        to.set(key, "");

        pass(false);
        assertThat(to.text(key)).isEqualTo(expected);

        from.set(key, "b");
        pass(false);
        assertThat(to.text(key)).isEqualTo("b");
    }

    @Test
    void aDeletionBeforeTheExpiryIsMirrored() {
        from.store(KEY, Optional.of(Value.json("a")), 10 * MINUTE);
        pass(true);
        to.set(KEY, "");

        pass(true);

        assertThat(from.records).isEmpty();
    }

    @Test
    void aWriteBetweenReadingAndCopyingIsNotOverwritten() {
        from.set(KEY, "earlier");
        to.beforeWrite = () -> to.set(KEY, "later");
        pass(true);
        pass(true);
        assertThat(List.of(from.text(KEY), to.text(KEY))).containsOnly("later");
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void aKeyWithOneWriterConvergesToItsLastWriteDespiteLostResponses(long seed) {
        Random random = new Random(seed + Long.getLong("quorate.seed", 0));
        Map<Bytes, String> last = new TreeMap<>();
        Runnable write = () -> {
            int number = random.nextInt(4);
            Bytes key = Bytes.utf8("k" + number);
            String text = List.of("", "a", "b", "c").get(random.nextInt(4));
            (number < 2 ? from : to).set(key, text);
            last.put(key, text);
        };
        for (int round = 1; round <= 400; round++) {
            boolean isFaultFree = round % 8 == 0;
            write.run();
            for (Memory side : List.of(from, to)) {
                side.beforeWrite = isFaultFree ? () -> {} : write;
                side.losesRequests = !isFaultFree && random.nextInt(3) == 0;
                side.losesAnswers = !isFaultFree && random.nextBoolean();
            }
            pass(true);
            if (isFaultFree) {
                last.forEach((key, text) ->
                        assertThat(List.of(from.text(key), to.text(key))).containsOnly(text));
                assertThat(pass(true)).isTrue();
            }
        }
    }

    @Test
    void aLedgerOfOtherClustersIsRejected() {
        ledger.close();
        assertThatThrownBy(() -> LedgerV1.open(directory, "a c", List.of(), List.of()))
                .hasMessageContaining("--state");
    }

    @Test
    void theRowFormatIsStable() {
        CommonAncestor row = new CommonAncestor(
                new CommonAncestor.SideState(new Revision(1, 2), List.of()),
                new CommonAncestor.SideState(new Revision(3, 300), List.of(-1L)),
                Record.NEVER);
        Bytes golden = Bytes.wrap(HexFormat.of().parseHex("01020003ac0201ffffffffffffffff"));
        assertThat(LedgerV1.encode(row)).isEqualTo(golden);
        assertThat(LedgerV1.decode(golden)).isEqualTo(row);

        Bytes withExpiry = Bytes.wrap(HexFormat.of().parseHex("01020003ac0201ffffffffffffffff0000000000000102"));
        assertThat(LedgerV1.encode(row.expiring(258))).isEqualTo(withExpiry);
        assertThat(LedgerV1.decode(withExpiry)).isEqualTo(row.expiring(258));
    }

    @Test
    void aLedgerOfAnEarlierReleaseBecomesPrivate(@TempDir Path state) throws Exception {
        Path files = Files.createDirectory(state.resolve("ledger"));
        Files.setPosixFilePermissions(files, PosixFilePermissions.fromString("rwxr-xr-x"));
        LedgerV1.open(state, "purpose", List.of(), List.of()).close();
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(files)))
                .isEqualTo("rwx------");
    }

    private static void storeCollection(Memory site) {
        storeCollection(site, KEY, 1_000);
    }

    private static void storeCollection(Memory site, Bytes key, int length) {
        site.store(key, Optional.of(new CollectionSummary("list", length).toValue()), Record.NEVER);
    }

    @Test
    void smallCollectionsAreCopiedInOneWriteWithTheStringsOfTheirBatch() {
        List<Bytes> keys = List.of(Bytes.utf8("a"), Bytes.utf8("b"));
        keys.forEach(key -> storeCollection(from, key, 1));
        from.elements = List.of(Element.of(Element.Kind.VALUE, KEY));
        from.set(KEY, "text");
        AtomicInteger writes = new AtomicInteger();
        to.beforeWrite = writes::incrementAndGet;

        pass(false);

        assertThat(to.records).containsOnlyKeys(keys.getFirst(), keys.getLast(), KEY);
        assertThat(to.elements).isEqualTo(from.elements);
        assertThat(writes).hasValue(1);
        assertThat(stale).isEmpty();
        assertThat(pass(false)).as("the ledger has both revisions").isTrue();
    }

    @Test
    void aShortCollectionWithLargeElementsIsLeftToItsOwnCopy() {
        storeCollection(from, KEY, 1);
        from.elements = List.of(Element.of(Element.Kind.VALUE, Bytes.wrap(new byte[1 << 20])));

        pass(false);

        assertThat(stale).containsExactly(KEY);
        assertThat(to.records).isEmpty();
    }

    @Test
    void aSmallCollectionThatCannotBeReadIsLeftToItsOwnCopy() throws RequestFailedException {
        storeCollection(from, KEY, 1);
        from.losesRequests = true;

        reconcile(false);

        assertThat(stale).containsExactly(KEY);
        assertThatThrownBy(this::copyCollection).isInstanceOf(RequestFailedException.class);
    }

    private void copyCollection() throws RequestFailedException {
        new Reconciler(from, to, ledger, false, () -> clock).copyCollection(KEY);
    }

    @Test
    void aCollectionIsStaleAfterAChangeOnEitherSideAlthoughItsSummaryIsEqual() throws RequestFailedException {
        for (Memory changed : List.of(from, from, to)) {
            storeCollection(changed);
            reconcile(false);
            copyCollection();
            reconcile(false);
            assertThat(stale).containsExactly(KEY);
            stale.clear();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCopyOfACollectionIsDeletedEvenIfItsResponseWasLost(boolean isSmall) throws RequestFailedException {
        storeCollection(from, KEY, isSmall ? 1 : 1_000);
        to.losesAnswers = true;
        assertThatThrownBy(isSmall ? () -> reconcile(false) : this::copyCollection)
                .isInstanceOf(RequestFailedException.class);
        to.losesAnswers = false;
        from.set(KEY, "");
        reconcile(false);
        assertThat(to.records).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTwoWayMirrorLeavesACollectionOnEitherSideAlone(boolean isAtSource) {
        storeCollection(isAtSource ? from : to);
        (isAtSource ? to : from).set(KEY, "later");
        assertThatThrownBy(() -> reconcile(true)).hasMessageContaining("two-way mirror cannot");
        assertThat(from.text(KEY)).isNotEqualTo(to.text(KEY));
    }

    private void reconcile(boolean bothWays) throws RequestFailedException {
        new Reconciler(from, to, ledger, bothWays, () -> clock).reconcile(List.of(KEY), stale::add);
    }

    private void reopen(Path state) throws CommandFailedException {
        ledger.close();
        ledger = LedgerV1.open(state, "a b", from.rollbacks, to.rollbacks);
    }

    @ParameterizedTest
    @CsvSource({"false, FROM", "true, FROM", "true, TO"})
    void writesLostInASalvageAreNotDeletedAndANewLedgerCopiesThemBack(
            boolean bothWays, Side side, @TempDir Path newState) throws Exception {
        from.set(KEY, "a");
        reconcile(bothWays);
        side.pick(from, to).records.clear();
        side.pick(from, to).rollbacks = List.of("salvaged at noon");
        reopen(directory);

        assertThatThrownBy(() -> reconcile(bothWays)).hasMessageContainingAll("was salvaged at noon", "--state");
        assertThat(side.pick(to, from).text(KEY)).isEqualTo("a");

        reopen(newState);
        reopen(newState);
        reconcile(true);
        assertThat(List.of(from.text(KEY), to.text(KEY))).containsOnly("a");
    }

    @Test
    void aOneWayMirrorRefillsASalvagedTarget() throws RequestFailedException {
        from.set(KEY, "a");
        reconcile(false);
        to.records.clear();
        to.rollbacks = List.of("salvaged at noon");

        new Reconciler(from, to, ledger, false, () -> clock).requireNoRollback(Side.TO);
        reconcile(false);
        assertThat(to.text(KEY)).isEqualTo("a");
    }

    @Test
    void aSourceOnStaleDisksDoesNotOverwriteNewerValues() throws RequestFailedException {
        from.set(KEY, "earlier");
        Map<Bytes, Record> oldDirectorys = Map.copyOf(from.records);
        from.set(KEY, "later");
        reconcile(false);
        from.records.putAll(oldDirectorys);

        assertThatThrownBy(() -> reconcile(false)).hasMessageContaining("at revision 1-1 that was at 1-2");
        assertThat(to.text(KEY)).isEqualTo("later");
    }

    @Test
    void theHeaderFormatsAreStable() {
        assertThat(LedgerV1.header("a b p", List.of(), List.of())).isEqualTo("1 a b p");
        assertThat(LedgerV1.header("a b p", List.of("x", "y"), List.of("z")))
                .isEqualTo("2\nfrom x\nfrom y\nto z\n\na b p");
    }
}
