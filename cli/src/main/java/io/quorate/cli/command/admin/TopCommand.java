package io.quorate.cli.command.admin;

import io.quorate.cli.command.AdminCommand;
import io.quorate.cli.command.DatabaseOption;
import io.quorate.cli.command.Output;
import io.quorate.cli.command.Table;
import io.quorate.cli.command.Terminal;
import io.quorate.core.activity.Refusal;
import io.quorate.http.monitor.Activity;
import io.quorate.http.scan.Largest;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.text.Printable;
import io.quorate.platform.text.Urls;
import io.quorate.transfer.admin.AdminClient;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code quorate top}. */
@Command(
        name = "top",
        description = "Shows the hottest keys, the slowest requests and the refused ones, or the largest keys.")
public final class TopCommand extends AdminCommand {
    private static final long REFRESH_MILLIS = 2_000;
    private static final int ROWS = 10;
    private static final Duration SCAN_TIMEOUT = Duration.ofMinutes(2);
    private static final int MAX_KEY_CHARS = 60;
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("HH:mm:ss").withZone(ZoneOffset.UTC);

    @Option(
            names = "--once",
            description = "Prints once and exits. This is the default unless the output is a terminal.")
    private boolean once;

    @Option(
            names = "--db",
            paramLabel = "N",
            converter = DatabaseOption.Parser.class,
            description = "Shows only the keys and requests of this database.")
    private @Nullable Integer database;

    @Option(names = "--largest", description = "Scans the keys, and shows the largest ones and the largest prefixes.")
    private boolean isLargest;

    @Option(
            names = "--prefix",
            paramLabel = "TEXT",
            description = "With --largest and --db: scans only the keys with this prefix.")
    private String prefix = "";

    @Override
    protected void run(AdminClient admin) throws CommandFailedException {
        if (!prefix.isEmpty() && (!isLargest || database == null)) {
            throw CommandFailedException.usage("--prefix requires --largest and --db.");
        }
        if (isLargest) {
            try (AdminClient patient = cluster.client(SCAN_TIMEOUT)) {
                Largest largest = patient.get(
                        "/ui/api/largest?db="
                                + (database == null ? "all" : database + "&prefix=" + Urls.encode(prefix)),
                        Largest.class);
                out.print(text(largest), largest);
            }
            return;
        }
        String path = "/admin/activity" + (database == null ? "" : "?db=" + database);
        Activity activity = admin.get(path, Activity.class);
        if (once || out.isJson() || !Terminal.isStdout()) {
            out.print(text(activity), activity);
        } else {
            watch(() -> admin.get(path, Activity.class), TopCommand::text, REFRESH_MILLIS);
        }
    }

    static String text(Activity activity) {
        List<String> sections = new ArrayList<>();
        if (!activity.unreported().isEmpty()) {
            sections.add("incomplete: no report from " + String.join(", ", activity.unreported()));
        }
        sections.add(activity.partitions().isEmpty() ? "no requests in the last 10 s" : hottest(activity));
        sections.add(activity.slowest().isEmpty() ? "no slow requests in the last minute" : slowest(activity));
        activity.refused()
                .filter(refused -> !refused.isEmpty())
                .map(TopCommand::refused)
                .ifPresent(sections::add);
        return String.join(System.lineSeparator().repeat(2), sections);
    }

    private static String refused(List<Refusal> refusals) {
        Table table = new Table("LAST (UTC)", "COUNT", "REFUSED", "REASON", "USER", "CLIENT", "DETAIL");
        refusals.stream()
                .limit(2 * ROWS)
                .forEach(each -> table.row(
                        Instant.ofEpochSecond(each.lastMillis() / 1_000),
                        each.count(),
                        each.command(),
                        each.reason(),
                        each.user(),
                        Printable.of(each.client()),
                        Printable.of(each.detail())));
        return table.toString();
    }

    static String text(Largest largest) {
        Table keys = new Table("SIZE", "TYPE", "DB", "KEY");
        largest.keys()
                .forEach(each -> keys.row(
                        size(each.bytes()), each.type().orElse(""), each.db(), name(each.key(), each.keyBase64())));
        Table prefixes = new Table("SIZE", "KEYS", "DB", "PREFIX");
        largest.prefixes()
                .forEach(each ->
                        prefixes.row(size(each.bytes()), each.keys(), each.db(), name(each.key(), each.keyBase64())));
        List<String> sections = new ArrayList<>();
        if (!largest.keys().isEmpty()) {
            sections.add(keys.toString());
        }
        if (!largest.prefixes().isEmpty()) {
            sections.add(prefixes.toString());
        }
        sections.add(String.format(
                        Locale.ROOT, "%,d keys of %s as stored", largest.scannedKeys(), size(largest.scannedBytes()))
                + (largest.complete() ? "" : "; incomplete: the time ran out, so choose keys with --db and --prefix"));
        return String.join(System.lineSeparator().repeat(2), sections);
    }

    private static String hottest(Activity activity) {
        Table table = new Table("PARTITION", "REQUESTS/S", "", "DB", "KEY", "REQUESTS/S", "PARTITION");
        for (int row = 0;
                row
                        < Math.min(
                                ROWS,
                                Math.max(
                                        activity.keys().size(),
                                        activity.partitions().size()));
                row++) {
            Optional<Activity.HotPartition> partition =
                    activity.partitions().stream().skip(row).findFirst();
            Optional<Activity.HotKey> key = activity.keys().stream().skip(row).findFirst();
            table.row(
                    partition.map(hot -> "" + hot.partition()).orElse(""),
                    partition.map(hot -> decimal(hot.perSecond())).orElse(""),
                    "|",
                    key.flatMap(Activity.HotKey::db).map(String::valueOf).orElse(""),
                    key.map(hot -> name(hot.key(), hot.keyBase64())).orElse(""),
                    key.map(hot -> decimal(hot.perSecond())).orElse(""),
                    key.map(hot -> "" + hot.partition()).orElse(""));
        }
        return table.toString();
    }

    private static String slowest(Activity activity) {
        Table table = new Table("UTC", "MS", "WAITING", "RETRIED", "AT LEADER", "PATH", "PARTITION", "DB", "REQUEST");
        activity.slowest().stream()
                .limit(ROWS)
                .forEach(slow -> table.row(
                        TIME.format(Instant.ofEpochMilli(slow.timeMillis())),
                        decimal(slow.micros() / 1e3),
                        decimal(slow.waitingMicros() / 1e3),
                        decimal(slow.retriedMicros() / 1e3),
                        decimal(slow.leaderMicros() / 1e3),
                        slow.gateway() + " > " + (slow.leader().isEmpty() ? "no leader" : slow.leader()),
                        slow.partition(),
                        slow.db().map(String::valueOf).orElse(""),
                        slow.operation() + " " + name(slow.key(), slow.keyBase64())
                                + (slow.commands() > 1 ? " (and " + (slow.commands() - 1) + " more)" : "")));
        return table.toString();
    }

    private static String decimal(double number) {
        return String.format(Locale.ROOT, "%.1f", number);
    }

    private static String name(Optional<String> key, Optional<String> base64) {
        String name =
                Printable.of(key.or(() -> base64.map(text -> "base64:" + text)).orElse(""));
        return name.codePointCount(0, name.length()) <= MAX_KEY_CHARS
                ? name
                : name.substring(0, name.offsetByCodePoints(0, MAX_KEY_CHARS - 1)) + "…";
    }

    private static String size(long bytes) {
        return bytes < 1 << 10 ? bytes + " B" : bytes < 1 << 20 ? (bytes >> 10) + " KiB" : Output.size(bytes);
    }
}
