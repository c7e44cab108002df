package io.quorate.node.redisconf;

import io.quorate.api.Bytes;
import io.quorate.core.cluster.RedisConfig;
import io.quorate.core.cluster.SizeLimit;
import io.quorate.node.config.InvalidSettingsException;
import io.quorate.node.config.Line;
import io.quorate.node.config.NodeConfig;
import io.quorate.node.config.Setting;
import io.quorate.node.config.SettingType;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.failure.FileFailure;
import io.quorate.platform.text.Printable;
import io.quorate.platform.text.Sentence;
import io.quorate.redis.command.CommandSpec;
import io.quorate.resp.command.CommandTable;
import io.quorate.resp.command.Subcommands;
import io.quorate.transfer.load.FileCheck;
import io.quorate.transfer.load.FoundFiles;
import io.quorate.transfer.load.RedisFiles;
import io.quorate.transfer.migrate.Compatibility.Finding;
import io.quorate.transfer.migrate.SourceCheck;
import io.quorate.transfer.redis.RedisAddress;
import io.quorate.transfer.redis.RedisSockets;
import io.quorate.transfer.redis.RespClient;
import io.quorate.transfer.redis.ServerKind;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** {@code quorate redis-server --check}: predicts what a start in place of Redis would do. It changes nothing. Not thread-safe. */
public final class TakeoverCheck {
    private static final int SYNCS = 21;
    private static final int SYNC_BYTES = 4_096;
    private static final double SLOW_SYNC_MILLIS = 2;

    // Measured on two cores: the start of a node, how much longer a load takes than reading, and the rate of a replay.
    private static final double START_SECONDS = 3;
    private static final double LOAD_FACTOR = 2;
    private static final double COMMANDS_PER_SECOND = 100_000;

    /** The rate of both a save and a load, for keys that are in no file yet. */
    private static final double KEYS_PER_SECOND = 500_000;

    private static final double MEGABYTE = 1e6;

    /** @param lines the facts, then the findings, then a summary */
    public record Report(List<String> lines, long problems) {}

    private final List<String> facts = new ArrayList<>();
    private final Set<Finding> findings = new LinkedHashSet<>();
    private SourceCheck.KeySizes sizes = new SourceCheck.KeySizes(0, Map.of());
    private double loadSeconds;

    private TakeoverCheck() {}

    /** The parameters are those of {@link RedisConf#read}. Logging must be configured. */
    public static Report run(
            List<String> arguments,
            Map<String, String> environment,
            InputStream input,
            Path workingDirectory,
            boolean inImage)
            throws InvalidSettingsException {
        TakeoverCheck check = new TakeoverCheck();
        RedisConf config = RedisConf.read(arguments, environment, input, workingDirectory, check::refused);
        if (!config.ignored().isEmpty()) {
            check.facts.add(
                    "Ignored, because they have no meaning in Quorate: " + String.join(", ", config.ignored()) + ".");
        }
        Optional<NodeConfig> node = Optional.empty();
        try {
            node = Optional.of(new NodeSettings(config, inImage).config());
        } catch (InvalidSettingsException invalid) {
            check.refused(invalid);
        }
        try {
            check.askRedis(config, check.readFiles(config.files()));
        } catch (InvalidSettingsException invalid) {
            check.refused(invalid);
        }
        node.flatMap(known -> known.member().parameters().maxBytes())
                .filter(bytes -> bytes > 0)
                .ifPresent(check::compareWithLimit);
        check.measureDisk(node.map(NodeConfig::directory).orElse(config.directory()), config);
        return check.report();
    }

    private void refused(InvalidSettingsException invalid) {
        findings.add(new Finding(true, OwnSettings.withFlags(String.valueOf(invalid.getMessage()))));
    }

    private boolean readFiles(RedisFiles files) {
        try {
            FoundFiles found = FoundFiles.find(files, true);
            if (found.isEmpty()) {
                findings.add(new Finding(
                        false,
                        "Redis has no files in " + files.directory()
                                + ". To keep its keys, stop it with SHUTDOWN SAVE."));
                return false;
            }
            FileCheck.Result read = new FileCheck(
                            findings,
                            name -> CommandTable.find(Bytes.utf8(name)).isPresent())
                    .run(found);
            sizes = read.sizes();
            loadSeconds = LOAD_FACTOR * read.readTime().toMillis() / 1e3 + read.commands() / COMMANDS_PER_SECOND;
            fact(
                    "%s: %,d keys of %,.1f MB, and %,d logged commands.",
                    read.files(), sizes.keys(), sizes.totalBytes() / MEGABYTE, read.commands());
        } catch (IOException | CommandFailedException unreadable) {
            findings.add(new Finding(
                    true,
                    "Redis's files cannot be read: " + Sentence.terminated(String.valueOf(unreadable.getMessage()))));
        }
        return true;
    }

    private void askRedis(RedisConf config, boolean hasFiles) throws InvalidSettingsException {
        String host = config.line(Directive.BIND).stream()
                .flatMap(line -> line.values().stream())
                .map(address -> address.replaceFirst("^-", ""))
                .filter(address -> !address.matches("\\*|0\\.0\\.0\\.0|::\\*?"))
                .findFirst()
                .orElse(OtherPorts.LOOPBACK);
        int port = config.port(Directive.PORT, NodeSettings.REDIS_PORT);
        String password =
                config.text(Directive.REQUIREPASS, Objects.requireNonNullElse(System.getenv("REDISCLI_AUTH"), ""));
        try {
            var address = new RedisAddress(false, host, port, Optional.empty(), "", password);
            try (RespClient redis = RespClient.open(
                    new RedisSockets(address, Optional.empty(), Optional.empty(), Optional.empty()),
                    ServerKind.REDIS)) {
                findings.addAll(SourceCheck.ofCommands(
                        redis,
                        redis.section("all"),
                        Subcommands.names(CommandTable.all().stream()
                                .map(CommandSpec::name)
                                .toList()),
                        false));
                fact(
                        "The commands that the Redis at %s:%d has run since its statistics were reset have been checked.",
                        host, port);
                if (hasFiles) {
                    fact(
                            "It has %s changes since its last save, which the sizes may omit.",
                            redis.section("persistence").getOrDefault("rdb_changes_since_last_save", "0"));
                } else {
                    sizes = SourceCheck.ofKeys(
                            redis, RedisConfig.NONE.withProfile(true).numbering(), findings);
                    loadSeconds = sizes.keys() / KEYS_PER_SECOND;
                    fact(
                            "The running Redis has %,d keys, which take %,.1f MB of its memory.",
                            sizes.keys(), sizes.totalBytes() / MEGABYTE);
                }
            }
        } catch (IOException | CommandFailedException unavailable) {
            findings.add(new Finding(
                    false,
                    "The commands that applications use were not checked, because Redis does not answer in plaintext at "
                            + host + ":" + port + ": "
                            + Sentence.terminated(String.valueOf(unavailable.getMessage()))));
        }
    }

    private void compareWithLimit(long maxBytes) {
        sizes.bytes().forEach((database, bytes) -> {
            fact("Database %d takes %d%% of maxmemory, which limits each database.", database, 100 * bytes / maxBytes);
            if (bytes > maxBytes) {
                findings.add(new Finding(
                        true,
                        "Database " + database + " does not fit. Set 'maxmemory " + SizeLimit.mebibytesFor(bytes)
                                + "mb'."));
            }
        });
    }

    /** The file has no name while it is written. */
    private void measureDisk(Path data, RedisConf config) {
        Path directory = Stream.iterate(data.toAbsolutePath(), Objects::nonNull, Path::getParent)
                .filter(Files::isDirectory)
                .findFirst()
                .orElseThrow();
        long[] nanos = new long[SYNCS];
        try (FileChannel file = FileChannel.open(
                directory.resolve(".quorate-check-" + ProcessHandle.current().pid()),
                StandardOpenOption.CREATE_NEW,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE)) {
            for (int round = 0; round < SYNCS; round++) {
                long startNanos = System.nanoTime();
                file.write(ByteBuffer.allocate(SYNC_BYTES), 0);
                file.force(false);
                nanos[round] = System.nanoTime() - startNanos;
            }
        } catch (IOException failure) {
            findings.add(new Finding(
                    true,
                    "Cannot write to " + directory + ": " + FileFailure.reason(failure) + ". Run as Redis's user."));
            return;
        }
        Arrays.sort(nanos);
        double millis = nanos[SYNCS / 2] / 1e6;
        long freeBytes = directory.toFile().getUsableSpace();
        fact("The disk of %s has %,.0f MB free. A sync takes %.2f ms.", directory, freeBytes / MEGABYTE, millis);
        if (millis >= SLOW_SYNC_MILLIS
                && !config.line("durability").map(Line::values).equals(Optional.of(List.of("relaxed")))) {
            findings.add(new Finding(
                    false,
                    "Every write waits for a sync, so one connection without pipelining makes about "
                            + Math.round(1_000 / millis)
                            + " a second. For the effect of 'appendfsync everysec', set 'durability relaxed'."));
        }
        // The load needs the data twice.
        if (freeBytes < 2 * sizes.totalBytes() + SettingType.bytes(Setting.DISK_RESERVE.defaultValue())) {
            findings.add(new Finding(
                    freeBytes < sizes.totalBytes(),
                    "The disk may be too small: the load needs twice the size of the keys, and DISK_RESERVE."));
        }
    }

    private Report report() {
        fact(
                "Applications would be interrupted for about %.0f s: %.0f s for Redis's last save, and the rest for the start and the load.",
                Math.ceil(sizes.keys() / KEYS_PER_SECOND) + START_SECONDS + Math.ceil(loadSeconds),
                Math.ceil(sizes.keys() / KEYS_PER_SECOND));
        long problems = findings.stream().filter(Finding::isProblem).count();
        String summary = (problems == 1 ? "1 problem" : problems + " problems") + ". Nothing was changed.";
        return new Report(
                Stream.of(facts.stream().map(Printable::of), findings.stream().map(Finding::line), Stream.of(summary))
                        .flatMap(lines -> lines)
                        .toList(),
                problems);
    }

    @SuppressWarnings("AnnotateFormatMethod")
    private void fact(String format, Object... arguments) {
        facts.add(String.format(Locale.ROOT, format, arguments));
    }
}
