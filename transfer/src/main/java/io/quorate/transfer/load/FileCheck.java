package io.quorate.transfer.load;

import io.quorate.core.key.Key;
import io.quorate.core.key.Numbering;
import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.Errors;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.transfer.index.IndexCopier;
import io.quorate.transfer.key.Item;
import io.quorate.transfer.key.WholeKey;
import io.quorate.transfer.migrate.Compatibility.Finding;
import io.quorate.transfer.migrate.SourceCheck;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Reads Redis's files as a load would, and writes nothing but temporary files. Redis may still be running. Not thread-safe. */
public final class FileCheck {
    /** Findings beyond these would say the same of further keys. */
    private static final int MAX_FINDINGS = 50;

    /** The commands of a log that the load handles itself. */
    private static final Set<String> CONTROL = Set.of("MULTI", "EXEC", "SELECT", "SWAPDB");

    /**
     * @param sizes those of the snapshot, as a size limit counts them
     * @param commands those that follow the snapshot
     */
    public record Result(String files, SourceCheck.KeySizes sizes, long commands, long fileBytes, Duration readTime) {}

    private static final String ACCEPT = " To do without it, add --accept-loss yes.";

    private final Set<Finding> findings;
    private final Predicate<String> isSupported;
    private final Map<Integer, Long> bytes = new TreeMap<>();
    private long keys;
    private long commands;

    /** @param isSupported whether Quorate has the command with this name */
    public FileCheck(Set<Finding> findings, Predicate<String> isSupported) {
        this.findings = findings;
        this.isSupported = isSupported;
    }

    public Result run(FoundFiles found) throws IOException, CommandFailedException {
        long startNanos = System.nanoTime();
        Dataset dataset = found.dataset(text -> report(false, text));
        // A running server may be in the middle of a command.
        ReplayPlan plan = ReplayPlan.of(dataset, true, _ -> {});
        for (ReplayPlan.Part part : plan.parts()) {
            if (part.start() > 0) {
                try (InputStream in = Files.newInputStream(part.file())) {
                    ReplayPlan.open(part.file(), in, Path.of(System.getProperty("java.io.tmpdir")))
                            .copyTo(this::add);
                }
            }
            part.forEachCommand((command, _) -> add(command));
        }
        return new Result(
                dataset.toString(),
                new SourceCheck.KeySizes(keys, bytes),
                commands,
                plan.bytes(),
                Duration.ofNanos(System.nanoTime() - startNanos));
    }

    private void add(Item item) {
        switch (item) {
            case Item.Key(int database, WholeKey whole) -> {
                keys++;
                bytes.merge(database, whole.compactBytes(), Long::sum);
                if (!Numbering.isValid(database)) {
                    report(true, "Database " + database + " has keys, but the last one of Quorate is 255.");
                }
                item.discard();
            }
            case Item.Rejected rejected ->
                report(
                        true,
                        (rejected.key().isEmpty()
                                        ? "The snapshot"
                                        : "The key " + Key.printable(rejected.key()) + " of database "
                                                + rejected.database())
                                + " cannot be loaded: " + rejected.reason() + ".");
            case Item.Indexes indexes -> {
                indexes.warnings().forEach(loss -> report(true, loss.replaceFirst("^Warning: t", "T") + ACCEPT));
                indexes.catalog()
                        .definitions()
                        .forEach((name, create) -> IndexCopier.obstacle(create)
                                .ifPresent(reason -> report(
                                        true,
                                        "The search index '" + name + "' cannot be loaded: "
                                                + reason.replaceFirst("^ERR ", "") + "." + ACCEPT)));
            }
            case Item.Libraries _ -> {}
        }
    }

    private void add(Arguments command) {
        commands++;
        String name = Errors.abbreviate(command.at(0)).toUpperCase(Locale.ROOT);
        if (!CONTROL.contains(name) && !isSupported.test(name) && !name.matches("_?FT\\..*")) {
            report(true, "The append-only file has " + name + ", which Quorate does not support.");
        }
    }

    private void report(boolean isProblem, String text) {
        if (findings.size() < MAX_FINDINGS) {
            findings.add(new Finding(isProblem, text));
        }
    }
}
