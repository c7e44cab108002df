package io.quorate.core.wire;

import static io.quorate.core.wire.Codec.list;
import static io.quorate.core.wire.Codec.record;

import io.quorate.api.Bytes;
import io.quorate.api.Limits;
import io.quorate.api.Partitioner;
import io.quorate.api.Problem;
import io.quorate.api.Record;
import io.quorate.api.Revision;
import io.quorate.core.cluster.Configuration;
import io.quorate.core.cluster.Durabilities;
import io.quorate.core.cluster.Durability;
import io.quorate.core.cluster.LogPosition;
import io.quorate.core.cluster.Member;
import io.quorate.core.cluster.RedisConfig;
import io.quorate.core.cluster.RedisEndpoints;
import io.quorate.core.cluster.SizeLimit;
import io.quorate.core.cluster.WorkerAddress;
import io.quorate.core.key.Database;
import io.quorate.core.log.ClockOffset;
import io.quorate.core.message.KeyCounts;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/** The primitives, and the small types that several formats share. The hot path does not load this class. */
public final class Codecs {
    /** A non-negative varint. */
    public static final Codec<Long> LONG = Codec.of(ByteWriter::nonNegative, ByteReader::nonNegative);

    public static final Codec<Integer> INT =
            Codec.of((out, value) -> out.nonNegative(value), ByteReader::nonNegativeInt);
    public static final Codec<Long> ZIGZAG = Codec.of(ByteWriter::zigzag, ByteReader::zigzag);
    public static final Codec<Long> FIXED64 = Codec.of(ByteWriter::fixed64, ByteReader::fixed64);
    public static final Codec<Boolean> FLAG = Codec.of(ByteWriter::flag, ByteReader::flag);
    public static final Codec<UUID> UUID128 = Codec.of(ByteWriter::uuid, ByteReader::uuid);
    public static final Codec<String> NAME = text(WireLimits.MAX_NAME_BYTES);
    public static final Codec<WorkerAddress> ADDRESS =
            record(f -> new WorkerAddress(f.field(NAME, WorkerAddress::http), f.field(NAME, WorkerAddress::peer)));

    public static final Codec<RedisEndpoints> REDIS_ENDPOINTS = record(f -> new RedisEndpoints(
            f.field(Codec.optional(NAME), RedisEndpoints::standalone),
                    f.field(Codec.optional(NAME), RedisEndpoints::sentinel),
            f.field(Codec.optional(NAME), RedisEndpoints::cluster), f.field(INT, RedisEndpoints::database)));

    public static final Codec<Partitioner> PARTITIONER =
            Codec.enumeration("partitioner", 0, List.of(Partitioner.SHA256, Partitioner.CRC16));

    static final Codec<Long> UNSIGNED = Codec.of(ByteWriter::varint, ByteReader::varint);
    static final Codec<String> TEXT = text(WireLimits.MAX_TEXT_BYTES);
    static final Codec<Integer> PARTITION = Codec.of(ClusterCodecV1::writePartition, ClusterCodecV1::readPartition);
    static final Codec<LogPosition> POSITION = Codec.of(ClusterCodecV1::writePosition, ClusterCodecV1::readPosition);
    static final Codec<ClockOffset> NON_ZERO_OFFSET =
            Codec.of((out, offset) -> out.zigzag(offset.millis()), ClusterCodecV1::readClockOffset);
    static final Codec<Revision> REVISION = Codec.of(OutcomeCodecV1::writeRevision, OutcomeCodecV1::readRevision);
    static final Codec<Problem> PROBLEM = Codec.of(OutcomeCodecV1::writeProblem, OutcomeCodecV1::readProblem);
    static final Codec<Bytes> KEY = Codec.of(KeyCodecV1::write, KeyCodecV1::read);
    static final Codec<Record> RECORD = Codec.of(RecordCodecV1::write, RecordCodecV1::read);

    static final Codec<Member> MEMBER = Codec.of(
            (out, member, members) -> members.writeInline(out, member), (in, members) -> members.readInline(in));
    static final Codec<Configuration> CONFIGURATION = configuration(list(Limits.MAX_REPLICAS, MEMBER));
    static final Codec<List<Member>> LEARNERS = list(WireLimits.MAX_LEARNERS, MEMBER);

    static final Codec<Database> DATABASE = Codec.of((out, each) -> out.nonNegative(each.code()), Codecs::readDatabase);

    private static final Codec<SizeLimit> SIZE_LIMIT = Codec.record(f -> new SizeLimit(
            f.field(DATABASE, SizeLimit::database),
            f.field(LONG, SizeLimit::maxBytes),
            f.field(Codec.enumeration("eviction policy", 0, List.of(SizeLimit.Policy.values())), SizeLimit::policy)));

    private static final Codec<Durabilities> DURABILITIES = record(f -> new Durabilities(
            f.field(Codec.enumeration("durability", 0, List.of(Durability.values())), Durabilities::byDefault),
            f.field(list(Database.COUNT, DATABASE), Durabilities::durable),
            f.field(list(Database.COUNT, DATABASE), Durabilities::relaxed)));

    private static final Codec<SortedMap<String, String>> PARAMETERS =
            Codec.map(RedisConfig.MAX_PARAMETERS, NAME, text(1 << 16), TreeMap::new);

    /** In the first byte, 1 stands for the profile, 2 for durabilities and 4 for parameters. These come last, and need feature level 8. */
    public static final Codec<RedisConfig> REDIS_CONFIG = Codec.record(f -> {
        int flags = f.field(
                Codec.enumeration("form of Redis settings", 0, List.of(0, 1, 2, 3, 4, 5, 6, 7)),
                config -> (config.profile() ? 1 : 0)
                        | (config.durability().equals(Durabilities.NONE) ? 0 : 2)
                        | (config.parameters().isEmpty() ? 0 : 4));
        return new RedisConfig(
                (flags & 1) != 0,
                f.field(INT, RedisConfig::database),
                f.field(FLAG, RedisConfig::redeliver),
                f.field(FLAG, RedisConfig::allowFlush),
                f.field(Codec.list(Database.COUNT, SIZE_LIMIT), RedisConfig::limits),
                f.fieldIf((flags & 2) != 0, DURABILITIES, RedisConfig::durability, Durabilities.NONE),
                f.fieldIf((flags & 4) != 0, PARAMETERS, RedisConfig::parameters, RedisConfig.NONE.parameters()));
    });

    public static final Codec<List<KeyCounts>> KEY_COUNTS = list(
            Database.COUNT,
            record(f -> new KeyCounts(
                    f.field(DATABASE, KeyCounts::database),
                    f.field(LONG, KeyCounts::keys),
                    f.field(LONG, KeyCounts::expiring),
                    f.field(LONG, KeyCounts::bytes),
                    f.field(FLAG, KeyCounts::isMarked))));

    private Codecs() {}

    static Database readDatabase(ByteReader reader) {
        int code = reader.nonNegativeInt();
        if (code >= Database.COUNT) {
            throw reader.malformed("invalid database");
        }
        return Database.ALL.get(code);
    }

    /** Describes a length, then UTF-8. */
    public static Codec<String> text(int maxBytes) {
        return Codec.of((out, text) -> out.text(text, maxBytes), in -> in.text(maxBytes));
    }

    static Codec<Bytes> bytes(int max) {
        return Codec.of((out, bytes) -> out.bytes(bytes, max), in -> in.bytes(max));
    }

    public static Codec<Configuration> configuration(Codec<List<Member>> members) {
        return record(f ->
                new Configuration(f.field(members, Configuration::members), f.field(INT, Configuration::writeQuorum)));
    }
}
