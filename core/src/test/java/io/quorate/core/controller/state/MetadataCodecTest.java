package io.quorate.core.controller.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.Partitioner;
import io.quorate.core.access.AccessRules;
import io.quorate.core.access.AccessRules.Token;
import io.quorate.core.access.AccessRules.User;
import io.quorate.core.access.Grant;
import io.quorate.core.access.Security;
import io.quorate.core.cluster.Configuration;
import io.quorate.core.cluster.Durabilities;
import io.quorate.core.cluster.Durability;
import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.RedisConfig;
import io.quorate.core.cluster.RedisEndpoints;
import io.quorate.core.cluster.SalvageRecord;
import io.quorate.core.cluster.SizeLimit;
import io.quorate.core.cluster.Watermark;
import io.quorate.core.cluster.WorkerAddress;
import io.quorate.core.controller.state.MetadataRecord.AccessChanged;
import io.quorate.core.controller.state.MetadataRecord.ClusterCreated;
import io.quorate.core.controller.state.MetadataRecord.LeadersElected;
import io.quorate.core.controller.state.MetadataRecord.LeadersEstablished;
import io.quorate.core.controller.state.MetadataRecord.LearnersChanged;
import io.quorate.core.controller.state.MetadataRecord.LevelRaised;
import io.quorate.core.controller.state.MetadataRecord.Salvaged;
import io.quorate.core.controller.state.MetadataRecord.SettingsChanged;
import io.quorate.core.controller.state.MetadataRecord.TermsStarted;
import io.quorate.core.controller.state.MetadataRecord.WorkerRegistered;
import io.quorate.core.controller.state.MetadataRecord.WorkersDrained;
import io.quorate.core.controller.state.MetadataRecord.WorkersForgotten;
import io.quorate.core.key.Database;
import io.quorate.core.wire.BackupSamples;
import io.quorate.core.wire.Codec;
import io.quorate.core.wire.MalformedException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MetadataCodecTest {
    private static final Member A = new Member("w1", new UUID(1, 2));
    private static final Member B = new Member("w2", new UUID(3, 4));
    private static final Member C = new Member("w3", new UUID(5, 6));
    private static final Configuration AB = new Configuration(List.of(A, B), 2);
    private static final Configuration AC = new Configuration(List.of(A, C), 1);

    private static final MetadataCommand COMMAND = new MetadataCommand(
            7,
            List.of(
                    new ClusterCreated(new UUID(10, 11), new ClusterSettings(64, 3, Optional.empty())),
                    new SettingsChanged(3, 2),
                    new WorkerRegistered(
                            new RegisteredWorker("w1", new UUID(1, 2), 9, new WorkerAddress("http://h:1", "h:2"), "z")),
                    new TermsStarted(List.of(new TermsStarted.Start(5, 0, 1, AB))),
                    new LeadersElected(List.of(new LeadersElected.Election(5, 1, new ElectedLeader(A, 9)))),
                    new LeadersEstablished(List.of(new LeadersEstablished.Establishment(5, 1))),
                    new LearnersChanged(List.of(new LearnersChanged.LearnerChange(
                            5, 1, List.of(C), Optional.of(new Move(Move.Kind.BALANCE, AC)))))));

    private static final String GOLDEN_COMMAND =
            "010103027731000000000000000100000000000000020277320000000000000003000000000000000402773300000000000000050000000000000006"
                    + "070701000000000000000a000000000000000b4003000203020302773100000000000000010000000000000002090a687474703a2f2f683a31"
                    + "03683a32017a04010500010200010205010501000906010501070105010102010202000201d1bc5ebc";
    private static final String GOLDEN_STATE =
            "010203027731000000000000000100000000000000020277320000000000000003000000000000000402773300000000000000050000000000000006"
                    + "0101000000000000000a000000000000000b01400301020102773100000000000000010000000000000002090a687474703a2f2f683a310368"
                    + "3a32017a0100090105010200010201000901010102000102000901020102020002013d7e395d";

    private static final String GOLDEN_UPGRADE = "0201000802080109010277313d043f97";
    private static final String GOLDEN_RAISED_STATE = "020200010000000000010764047a";

    private static final String GOLDEN_BACKUP =
            "040100080208031401010873333a2f2f622f70e0d403808040f6f186c2ee6501022f620b636174616c6f672f302d310403bc050406696e2075736501fffffffffffffffbe6fc2d52";
    private static final String GOLDEN_STATE_WITH_BACKUP =
            "040200010000000000030000010561646d696e030677726974653a076d6f6e69746f720561646d696e0000000001010873333a2f2f622f70e0d403808040f6f186c2ee6501022f620b636174616c6f672f302d310403bc050406696e2075736501fffffffffffffffba185b616";
    private static final String GOLDEN_ACCESS =
            "030100080308020a0101020561646d696e030677726974653a076d6f6e69746f720561646d696e036170700109726561643a6170702f0103616e6e046861736801036170700102743103616e6e06646967657374630b010277310105dd7898";
    private static final String GOLDEN_STATE_WITH_ACCESS =
            "030200010000000000020101020561646d696e030677726974653a076d6f6e69746f720561646d696e036170700109726561643a6170702f0103616e6e046861736801036170700102743103616e6e066469676573746300045bf046";

    @Test
    void theBytesOfACommandNeverChange() {
        assertThat(hex(MetadataCodec.encode(COMMAND))).isEqualTo(inCurrentVersion(GOLDEN_COMMAND));
        assertThat(MetadataCodec.decodeCommand(bytes(GOLDEN_COMMAND))).isEqualTo(COMMAND);
    }

    @Test
    void theBytesOfAStateNeverChange() {
        ClusterState state = new ClusterState();
        state.apply(COMMAND, 7);

        assertThat(hex(MetadataCodec.encode(state))).isEqualTo(GOLDEN_STATE);
        ClusterState read = MetadataCodec.decodeState(bytes(GOLDEN_STATE));
        assertThat(read).usingRecursiveComparison().isEqualTo(state);
    }

    @Test
    void theBytesOfVersionTwoNeverChange() {
        MetadataCommand upgrade =
                new MetadataCommand(8, List.of(new LevelRaised(1), new WorkersForgotten(List.of("w1"))));
        assertThat(hex(MetadataCodec.encode(upgrade))).isEqualTo(inCurrentVersion(GOLDEN_UPGRADE));
        assertThat(MetadataCodec.decodeCommand(bytes(GOLDEN_UPGRADE))).isEqualTo(upgrade);

        ClusterState state = new ClusterState();
        state.apply(upgrade, 8);
        assertThat(hex(MetadataCodec.encode(state))).isEqualTo(GOLDEN_RAISED_STATE);
        assertThat(MetadataCodec.decodeState(bytes(GOLDEN_RAISED_STATE)))
                .usingRecursiveComparison()
                .isEqualTo(state);
    }

    @Test
    void theBytesOfVersionThreeNeverChange() {
        AccessRules rules = AccessRules.NONE
                .with(Security.OPTIONAL)
                .withRole("app", List.of(new Grant(Grant.Kind.READ, "app/")))
                .withUser("ann", new User("hash", List.of("app")))
                .withToken("t1", new Token("ann", "digest", 99), 0);
        MetadataCommand command = new MetadataCommand(
                8,
                List.of(
                        new LevelRaised(2),
                        new AccessChanged(rules.succeeding(AccessRules.NONE)),
                        new WorkersDrained(List.of("w1"), true)));
        assertThat(hex(MetadataCodec.encode(command))).isEqualTo(inCurrentVersion(GOLDEN_ACCESS));
        assertThat(MetadataCodec.decodeCommand(bytes(GOLDEN_ACCESS))).isEqualTo(command);

        ClusterState state = new ClusterState();
        state.apply(command, 8);
        assertThat(state.access().users()).containsOnlyKeys("ann");
        assertThat(hex(MetadataCodec.encode(state))).isEqualTo(GOLDEN_STATE_WITH_ACCESS);
        assertThat(MetadataCodec.decodeState(bytes(GOLDEN_STATE_WITH_ACCESS)))
                .usingRecursiveComparison()
                .isEqualTo(state);
    }

    @Test
    void theBytesOfRedisRulesNeverChange() {
        AccessChanged change =
                new AccessChanged(AccessRules.NONE.withRole("r", List.of(new Grant(Grant.Kind.REDIS, "+get"))));
        MetadataCommand command = new MetadataCommand(8, List.of(change));
        String golden =
                "08010008010a0000020561646d696e030677726974653a076d6f6e69746f720561646d696e0172010a72656469733a2b6765740000c50d4a83";

        assertThat(change.level()).isEqualTo(7);
        assertThat(hex(MetadataCodec.encode(command))).isEqualTo(golden);
        assertThat(MetadataCodec.decodeCommand(bytes(golden))).isEqualTo(command);
    }

    @Test
    void patternsInRedisRulesNeedLevel8() {
        Function<String, AccessChanged> change =
                rules -> new AccessChanged(AccessRules.NONE.withRole("r", List.of(new Grant(Grant.Kind.REDIS, rules))));
        MetadataCommand command = new MetadataCommand(9, List.of(change.apply("%W~a? db=1 +@fast")));
        String golden =
                "09010009010a0000020561646d696e030677726974653a076d6f6e69746f720561646d696e0172011772656469733a25577e613f2064623d31202b40666173740000ef3e80ce";

        assertThat(List.of("+@fast", "-@slow", "&a?", "~a alldbs", "db="))
                .allMatch(rules -> change.apply(rules).level() == 8);
        assertThat(hex(MetadataCodec.encode(command))).isEqualTo(golden);
        assertThat(MetadataCodec.decodeCommand(bytes(golden))).isEqualTo(command);
    }

    @Test
    void theBytesOfAnOldPasswordNeverChange() {
        AccessRules rules = AccessRules.NONE.withUser("ann", new User("new", "old", List.of()));
        MetadataCommand command = new MetadataCommand(8, List.of(new AccessChanged(rules)));
        String golden =
                "08010008010a0000010561646d696e030677726974653a076d6f6e69746f720561646d696e0103616e6e076e6577206f6c640000f400f8ed";

        assertThat(hex(MetadataCodec.encode(command))).isEqualTo(golden);
        assertThat(MetadataCodec.decodeCommand(bytes(golden))).isEqualTo(command);
    }

    @Test
    void theBytesOfVersionFourNeverChange() {
        MetadataCommand command = new MetadataCommand(
                8, List.of(new LevelRaised(3), new MetadataRecord.BackupChanged(BackupSamples.STATE)));
        ClusterState state = new ClusterState();
        state.apply(command, 8);
        assertThat(List.of(hex(MetadataCodec.encode(command)), hex(MetadataCodec.encode(state))))
                .containsExactly(inCurrentVersion(GOLDEN_BACKUP), GOLDEN_STATE_WITH_BACKUP);
        assertThat(MetadataCodec.decodeCommand(bytes(GOLDEN_BACKUP))).isEqualTo(command);
        assertThat(MetadataCodec.decodeState(bytes(GOLDEN_STATE_WITH_BACKUP)).backup())
                .isEqualTo(BackupSamples.STATE);
    }

    @Test
    void theBytesOfASalvageNeverChange() {
        PartitionState restarted = new PartitionState(
                5,
                9,
                AC,
                Optional.empty(),
                1,
                List.of(RetainedConfiguration.ofSurvivors(1, List.of(C))),
                List.of(),
                Optional.empty());
        SalvageRecord salvage = new SalvageRecord(SalvageRecord.Kind.CONTROLLERS, 99, List.of("w2"), List.of(5));
        MetadataCommand command = new MetadataCommand(
                8, List.of(new LevelRaised(3), new Salvaged(0, salvage, List.of(A, C), List.of(restarted), 20, 30)));
        String golden =
                "0401030277310000000000000001000000000000000202773300000000000000050000000000000006012d00000000000000000000000000000000080208030c000163010277320105020001010509020001010001010101010102000000141efd0b4612";

        assertThat(hex(MetadataCodec.encode(command))).isEqualTo(inCurrentVersion(golden));
        assertThat(MetadataCodec.decodeCommand(bytes(golden))).isEqualTo(command);

        ClusterState state = new ClusterState();
        state.apply(command, 8);
        state.apply(command, 8);
        assertThat(state.salvages()).as("the second is outdated").containsExactly(salvage);
        assertThat(MetadataCodec.decodeState(MetadataCodec.encode(state)))
                .usingRecursiveComparison()
                .isEqualTo(state);
    }

    @Test
    void theBytesOfVersionFiveNeverChange() {
        RegisteredWorker copy = new RegisteredWorker("w2", B.disk(), 9, new WorkerAddress("http://h:1", "h:2"), "");
        SortedMap<Member, Watermark> watermarks = new TreeMap<>();
        watermarks.putAll(Map.of(A, new Watermark(9, 300), B, new Watermark(8, 200)));
        MetadataCommand command = new MetadataCommand(
                8,
                List.of(
                        new LevelRaised(4),
                        new MetadataRecord.WatermarksRaised(watermarks),
                        new MetadataRecord.StaleDisksAccepted(0, List.of(copy))));
        ClusterState state = new ClusterState();
        state.apply(command, 8);
        String goldenCommand =
                "05010202773100000000000000010000000000000002027732000000000000000300000000000000040803080415020009ac020108c80116000102773200000000000000030000000000000004090a687474703a2f2f683a3103683a320054be358c";
        String goldenState =
                "05020202773200000000000000030000000000000004027731000000000000000100000000000000020100000102773200000000000000030000000000000004090a687474703a2f2f683a3103683a320001000900040000010561646d696e030677726974653a076d6f6e69746f720561646d696e0000000000000000010109ac027ed31ba6";

        assertThat(List.of(hex(MetadataCodec.encode(command)), hex(MetadataCodec.encode(state))))
                .containsExactly(inCurrentVersion(goldenCommand), goldenState);
        assertThat(MetadataCodec.decodeCommand(bytes(goldenCommand))).isEqualTo(command);
        ClusterState read = MetadataCodec.decodeState(bytes(goldenState));
        assertThat(List.of(read.watermarkOf(A), read.watermarkOf(B)))
                .containsExactly(new Watermark(9, 300), Watermark.NONE);
    }

    @ParameterizedTest
    @CsvSource({"5, 06010008010805da08bb09, 0602", "6, 07010008010806a15b6435, 0702"})
    void aFeatureLevelIsStoredInTheNextVersion(int level, String goldenCommand, String stateHeader) {
        MetadataCommand command = new MetadataCommand(8, List.of(new LevelRaised(level)));
        ClusterState state = new ClusterState();
        state.apply(command, 8);

        assertThat(hex(MetadataCodec.encode(command))).isEqualTo(goldenCommand);
        assertThat(hex(MetadataCodec.encode(state))).startsWith(stateHeader);
        assertThat(MetadataCodec.decodeState(MetadataCodec.encode(state)))
                .usingRecursiveComparison()
                .isEqualTo(state);
    }

    @Test
    void theBytesOfThePartitionerAndOfRedisEndpointsNeverChange() {
        MetadataCommand command = new MetadataCommand(
                8,
                List.of(
                        new ClusterCreated(
                                new UUID(10, 11), new ClusterSettings(64, 3, Optional.empty(), Partitioner.CRC16)),
                        COMMAND.records().get(2),
                        new MetadataRecord.RedisAdvertised(
                                "w1",
                                new RedisEndpoints(Optional.of("h:3"), Optional.empty(), Optional.of("h:4"), 16))));
        ClusterState state = new ClusterState();
        state.apply(
                new MetadataCommand(
                        8,
                        Stream.concat(command.records().stream(), Stream.of(new LevelRaised(5)))
                                .toList()),
                8);
        String goldenCommand =
                "060100080317000000000000000a000000000000000b400300010302773100000000000000010000000000000002090a687474703a2f2f683a3103683a32017a180277310103683a33000103683a3410b810fffc";
        String goldenState =
                "060201027731000000000000000100000000000000020101000000000000000a000000000000000b014003000102773100000000000000010000000000000002090a687474703a2f2f683a3103683a32017a0100090005010000010561646d696e030677726974653a076d6f6e69746f720561646d696e000000000000000000010277310103683a33000103683a3410417c6635";

        assertThat(List.of(hex(MetadataCodec.encode(command)), hex(MetadataCodec.encode(state))))
                .containsExactly(inCurrentVersion(goldenCommand), goldenState);
        assertThat(MetadataCodec.decodeCommand(bytes(goldenCommand))).isEqualTo(command);
        assertThat(MetadataCodec.decodeState(bytes(goldenState)))
                .usingRecursiveComparison()
                .isEqualTo(state);
    }

    @Test
    void anyCorruptionOfACommandIsDetected() {
        byte[] good = MetadataCodec.encode(COMMAND).toArray();
        Random random = new Random(Long.getLong("quorate.seed", 1));
        for (int i = 0; i < 2_000; i++) {
            byte[] bad = good.clone();
            bad[random.nextInt(bad.length)] ^= (byte) (1 + random.nextInt(255));
            assertThatThrownBy(() -> MetadataCodec.decodeCommand(Bytes.copyOf(bad)))
                    .isInstanceOf(MalformedException.class);
        }
        for (int length = 0; length < good.length; length++) {
            Bytes cut = Bytes.copyOf(good, 0, length);
            assertThatThrownBy(() -> MetadataCodec.decodeCommand(cut)).isInstanceOf(MalformedException.class);
        }
    }

    @Test
    void aNewerFormatVersionIsReported() {
        byte[] newer = MetadataCodec.encode(COMMAND).toArray();
        newer[0] = FeatureLevel.CURRENT + 2;

        assertThatThrownBy(() -> MetadataCodec.decodeCommand(Bytes.copyOf(newer)))
                .isInstanceOf(MalformedException.class)
                .hasMessageContaining("unknown format version " + (FeatureLevel.CURRENT + 2));
    }

    @Test
    void aStateIsNotDecodedAsACommand() {
        assertThatThrownBy(() -> MetadataCodec.decodeCommand(MetadataCodec.encode(new ClusterState())))
                .isInstanceOf(MalformedException.class);
    }

    @Test
    void theLossOfAWorkerWithEveryPartitionFitsIntoOneCommand() {
        List<TermsStarted.Start> starts = new ArrayList<>();
        Configuration large = new Configuration(List.of(A, B, C), 2);
        for (int partition = 0; partition < 16_384; partition++) {
            starts.add(new TermsStarted.Start(partition, 1L << 40, (1L << 40) + 1, large));
        }
        MetadataCommand command = new MetadataCommand(1, List.of(new TermsStarted(starts)));

        Bytes bytes = MetadataCodec.encode(command);

        assertThat(bytes.length()).isLessThan(1 << 20);
        assertThat(MetadataCodec.decodeCommand(bytes)).isEqualTo(command);
    }

    @Test
    void theBytesOfRedisSettingsNeverChange() {
        RedisConfig config = new RedisConfig(
                true,
                16,
                true,
                false,
                Stream.of(SizeLimit.Policy.values())
                        .filter(policy -> policy.level() == 7)
                        .sorted(Comparator.comparing(SizeLimit.Policy::label))
                        .map(policy -> new SizeLimit(new Database(1), 200, policy))
                        .toList(),
                Durabilities.NONE,
                new TreeMap<>());
        MetadataCommand command = new MetadataCommand(
                8, List.of(new MetadataRecord.LevelRaised(6), new MetadataRecord.RedisConfigured(config)));
        ClusterState state = new ClusterState();
        state.apply(command, 8);
        assertThat(Stream.of(MetadataCodec.encode(command), MetadataCodec.encode(state))
                        .map(bytes -> HexFormat.of().formatHex(bytes.toArray())))
                .containsExactly(
                        inCurrentVersion(
                                "0701000802080619011001000801c8010201c8010101c8010301c8010001c8010501c8010401c8010601c80107fd907514"),
                        "070200010000000000060000010561646d696e030677726974653a076d6f6e69746f720561646d696e00000000000000000000011001000801c8010201c8010101c8010301c8010001c8010501c8010401c8010601c80107791a3f5b");
        assertThat(MetadataCodec.decodeCommand(MetadataCodec.encode(command))).isEqualTo(command);
        assertThat(MetadataCodec.decodeState(MetadataCodec.encode(state)).redisConfig())
                .isEqualTo(config);
    }

    @Test
    void aDefaultLimitIsStoredAsThatOfDatabase0FromFeatureLevel7() {
        RedisConfig config =
                RedisConfig.NONE.withDefaultLimit(Optional.of(200L), Optional.of(SizeLimit.Policy.ALLKEYS_LRU));
        MetadataCommand command = new MetadataCommand(8, List.of(new MetadataRecord.RedisConfigured(config)));

        assertThat(command.records().getFirst().level()).isEqualTo(7);
        assertThat(HexFormat.of().formatHex(MetadataCodec.encode(command).toArray()))
                .isEqualTo("080100080119000000000100c8010181ab29cd");
        assertThat(MetadataCodec.decodeCommand(MetadataCodec.encode(command))).isEqualTo(command);
    }

    @Test
    void durabilitiesAreStoredFromFeatureLevel8() {
        RedisConfig config = RedisConfig.NONE
                .withProfile(true)
                .withDefaultDurability(Durability.RELAXED)
                .withDurability(new Database(2), Optional.of(Durability.DURABLE))
                .withDurability(Database.SHARDED, Optional.of(Durability.RELAXED));
        MetadataCommand command = new MetadataCommand(8, List.of(new MetadataRecord.RedisConfigured(config)));

        assertThat(command.records().getFirst().level()).isEqualTo(8);
        assertThat(HexFormat.of().formatHex(MetadataCodec.encode(command).toArray()))
                .isEqualTo("090100080119031001010001010201003f7f3cff");
        assertThat(MetadataCodec.decodeCommand(MetadataCodec.encode(command))).isEqualTo(command);
    }

    @Test
    void parametersAndTheUsersOfAclCommandsAreStoredFromFeatureLevel8() {
        AccessRules rules = AccessRules.NONE
                .withRole("app", List.of(new Grant(Grant.Kind.ACL, "~a* +get")))
                .withUser("app", AccessRules.User.of(false, List.of("one", "two", "three"), List.of("app")));
        MetadataCommand command = new MetadataCommand(
                8,
                List.of(
                        new MetadataRecord.RedisConfigured(
                                RedisConfig.NONE.withParameters(new TreeMap<>(Map.of("timeout", "9")))),
                        new MetadataRecord.AccessChanged(rules)));

        assertThat(command.records()).extracting(MetadataRecord::level).containsOnly(8);
        assertThat(HexFormat.of().formatHex(MetadataCodec.encode(command).toArray()))
                .isEqualTo(
                        "0901000802190400000000010774696d656f757401390a0000020561646d696e030677726974653a076d6f6e69746f720561646d696e03617070010c61636c3a7e612a202b6765740103617070116f6666206f6e652074776f207468726565010361707000901e83b3");
        assertThat(MetadataCodec.decodeCommand(MetadataCodec.encode(command))).isEqualTo(command);
    }

    @Test
    void thePoliciesByModificationAreStoredFromFeatureLevel8() {
        RedisConfig config = RedisConfig.NONE
                .with(new SizeLimit(new Database(1), 200, SizeLimit.Policy.ALLKEYS_LRM))
                .with(new SizeLimit(new Database(2), 200, SizeLimit.Policy.VOLATILE_LRM));
        MetadataCommand command = new MetadataCommand(8, List.of(new MetadataRecord.RedisConfigured(config)));

        assertThat(command.records().getFirst().level()).isEqualTo(8);
        assertThat(HexFormat.of().formatHex(MetadataCodec.encode(command).toArray()))
                .isEqualTo("090100080119000000000201c8010802c80109748a480d");
        assertThat(MetadataCodec.decodeCommand(MetadataCodec.encode(command))).isEqualTo(command);
    }

    @Test
    void theBytesOfTheGrowthNeverChange() {
        Growth growth = new Growth(true, false, 3, new TreeMap<>(Map.of("n1", "n1.b")), List.of("n1.a"), List.of("n2"));
        MetadataCommand command =
                new MetadataCommand(8, List.of(new LevelRaised(7), new MetadataRecord.GrowthChanged(growth)));
        ClusterState state = new ClusterState();
        state.apply(command, 8);
        String goldenCommand = "080100080208071a01000301026e31046e312e6201046e312e6101026e32054c0365";
        String goldenState =
                "080200010000000000070000010561646d696e030677726974653a076d6f6e69746f720561646d696e0000000000000000000000000000000101000301026e31046e312e6201046e312e6101026e32cf93fb72";

        assertThat(List.of(hex(MetadataCodec.encode(command)), hex(MetadataCodec.encode(state))))
                .containsExactly(inCurrentVersion(goldenCommand), goldenState);
        assertThat(MetadataCodec.decodeCommand(bytes(goldenCommand))).isEqualTo(command);
        assertThat(MetadataCodec.decodeState(bytes(goldenState)).growth()).contains(growth);
    }

    @Test
    void everyRecordTypeHasALayoutAndAUniqueTag() {
        var variants = MetadataLayouts.METADATA_RECORD.variants();
        assertThat(variants.stream().<Class<?>>map(Codec.Variant::type).distinct())
                .containsExactlyInAnyOrder(MetadataRecord.class.getPermittedSubclasses());
        assertThat(variants.stream().map(Codec.Variant::tag)).doesNotHaveDuplicates();
    }

    /** Reads a command of an earlier version, and returns its bytes with the version that this release writes. */
    private static String inCurrentVersion(String golden) {
        MetadataCodec.decodeCommand(bytes(golden));
        ByteBuffer command =
                ByteBuffer.wrap(HexFormat.of().parseHex(golden)).put(0, (byte) (1 + FeatureLevel.OLDEST_PEER));
        int covered = command.limit() - Integer.BYTES;
        CRC32C crc = new CRC32C();
        crc.update(command.array(), 0, covered);
        return HexFormat.of()
                .formatHex(command.putInt(covered, (int) crc.getValue()).array());
    }

    private static String hex(Bytes bytes) {
        return HexFormat.of().formatHex(bytes.toArray());
    }

    private static Bytes bytes(String hex) {
        return Bytes.wrap(HexFormat.of().parseHex(hex));
    }
}
