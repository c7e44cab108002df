package io.quorate.acceptance.torture.client;

import io.quorate.acceptance.harness.ClientThreads;
import io.quorate.acceptance.harness.Polling;
import io.quorate.acceptance.torture.cluster.RunPlan;
import io.quorate.acceptance.torture.cluster.TorturedCluster;
import io.quorate.api.Bytes;
import io.quorate.api.Command;
import io.quorate.client.Codec;
import io.quorate.client.ListOptions;
import io.quorate.client.ListedKey;
import io.quorate.client.PageResult;
import io.quorate.client.QuorateClient;
import io.quorate.client.QuorateException;
import io.quorate.client.Refusal;
import io.quorate.client.transaction.CommitResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Clients that move amounts between accounts in different partitions, and check that no read shows a part of a transfer.
 * A missing account counts as 0, so the balances always total 0.
 */
final class Transfers extends CheckedWorkload {
    static final String KEY_PREFIX = "account/";

    private static final List<String> ACCOUNTS =
            IntStream.range(0, 12).mapToObj(number -> KEY_PREFIX + number).toList();
    private static final int MAX_AMOUNT = 1_000_000;
    private static final long PAUSE_MILLIS = 30;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final QuorateClient client;
    private final Set<String> reported = ConcurrentHashMap.newKeySet();
    private final ClientThreads threads;

    Transfers(TorturedCluster cluster) {
        super(cluster);
        this.client = cluster.builder(RunPlan.WORKERS).build();
        this.threads = new ClientThreads(Thread.ofVirtual()
                .uncaughtExceptionHandler(
                        (_, failure) -> violations.violation("a transfer client failed: " + failure)));
        if (!Polling.until(TIMEOUT, () -> RunPlan.WORKERS.stream().allMatch(this::isSupportedBy))) {
            violations.violation("the new cluster does not serve transactions across partitions");
        }
        SplittableRandom seeds = new SplittableRandom(cluster.plan.seed);
        for (boolean interactive : List.of(false, false, true, true)) {
            SplittableRandom random = seeds.split();
            threads.repeat(PAUSE_MILLIS, () -> transfer(random, interactive));
        }
        threads.repeat(PAUSE_MILLIS, () -> read(client));
        threads.repeat(PAUSE_MILLIS, this::list);
    }

    /** A new cluster can be healthy before its workers know the feature level that transactions require. */
    private boolean isSupportedBy(String worker) {
        try (QuorateClient direct =
                cluster.builder(List.of(worker)).onlyTheseWorkers().build()) {
            return direct.commit(forAllAccounts(Command.Get::new)) instanceof CommitResult.Applied;
        }
    }

    private static List<Command> forAllAccounts(Function<Bytes, Command> command) {
        return ACCOUNTS.stream().map(Bytes::utf8).map(command).toList();
    }

    private void transfer(SplittableRandom random, boolean interactive) {
        List<String> accounts = new ArrayList<>(ACCOUNTS);
        Collections.shuffle(accounts, random);
        long amount = random.nextLong(1, MAX_AMOUNT);
        long share = random.nextBoolean() ? 0 : random.nextLong(amount);
        Map<String, Long> changes = new LinkedHashMap<>();
        changes.put(accounts.get(0), -amount);
        changes.put(accounts.get(1), amount - share);
        if (share > 0) {
            changes.put(accounts.get(2), share);
        }
        try {
            if (interactive) {
                client.transact(tx -> changes.entrySet().stream()
                                .map(each ->
                                        tx.update(each.getKey(), Codec.LONG, old -> old.orElse(0L) + each.getValue()))
                                .toList())
                        .orThrow();
            } else {
                client.commit(changes.entrySet().stream()
                                .<Command>map(each -> new Command.Add(Bytes.utf8(each.getKey()), each.getValue()))
                                .toList())
                        .orThrow();
            }
            count("applied");
        } catch (QuorateException.OutcomeUnknown unknown) {
            count("unknown");
        } catch (QuorateException failure) {
            failed("not applied", failure.why());
        }
    }

    /** Returns whether the read was served. */
    private boolean read(QuorateClient reader) {
        CommitResult result = reader.commit(forAllAccounts(Command.Get::new));
        if (result instanceof CommitResult.NotApplied(Refusal why)) {
            failed("failed reads", why);
            return false;
        }
        Map<String, Long> balances = new TreeMap<>();
        for (CommitResult.Item item : result.orThrow().items()) {
            long balance =
                    item.found().map(found -> Codec.LONG.decode(found.value())).orElse(0L);
            balances.put(item.key() + " at " + item.revision(), balance);
        }
        check("atomic reads", "an atomic read", balances);
        return true;
    }

    /** Only a page with all accounts has a known total. */
    private void list() {
        switch (client.page(ListOptions.of(KEY_PREFIX).withValues())) {
            case PageResult.Page page when page.cursor().isEmpty() -> check("pages", "a listing page", page.items());
            case PageResult.Page _ -> count("partial pages");
            case PageResult.NotServed(Refusal why) -> failed("failed reads", why);
        }
    }

    /** Checks the accounts of a restored cluster. */
    void check(String name, QuorateClient restored) {
        check(
                "restores",
                name,
                restored.list(ListOptions.of(KEY_PREFIX).withValues()).stream().toList());
    }

    /** Checks that the accounts are readable and none is still locked. */
    @Override
    void check() {
        try (QuorateClient last =
                cluster.builder(RunPlan.WORKERS).deadline(TIMEOUT).build()) {
            violations.require(read(last), "the accounts cannot be read although the cluster is healthy");
            CommitResult result = last.commit(forAllAccounts(key -> new Command.Add(key, 0)));
            violations.require(
                    result instanceof CommitResult.Applied,
                    "the accounts cannot be written although the cluster is healthy: %s",
                    result);
        }
        violations.require(counted("applied") > 0, "no transfer was acknowledged");
    }

    private void check(String kind, String name, List<ListedKey> accounts) {
        Map<String, Long> balances = new TreeMap<>();
        for (ListedKey each : accounts) {
            balances.put(
                    each.key() + " at " + each.revision(),
                    Codec.LONG.decode(each.value().orElseThrow()));
        }
        check(kind, name, balances);
    }

    /** Reports the first wrong total of each kind, and counts the others. */
    private void check(String kind, String name, Map<String, Long> balances) {
        long total = balances.values().stream().reduce(0L, Long::sum);
        count(total == 0 ? kind : "torn " + kind);
        if (total != 0 && reported.add(kind)) {
            violations.violation(name + " shows a part of a transfer: the total of " + balances + " is " + total);
        }
    }

    private void failed(String outcome, Refusal why) {
        count(outcome);
        if (!why.retryable() && reported.add(why.type())) {
            violations.violation("a request for the accounts was rejected: " + why);
        }
    }

    @Override
    public void close() {
        threads.close();
        client.close();
    }
}
