package io.quorate.cli.command.admin;

import io.quorate.cli.command.AdminCommand;
import io.quorate.cli.command.DatabaseOption;
import io.quorate.cli.command.Table;
import io.quorate.cli.command.Terminal;
import io.quorate.http.monitor.Activity;
import io.quorate.platform.text.Printable;
import io.quorate.transfer.admin.AdminClient;
import io.quorate.transfer.admin.RequestFailedException;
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
@Command(name = "top", description = "Shows the hottest keys and partitions, and the slowest recent requests.")
public final class TopCommand extends AdminCommand {
    private static final long REFRESH_MILLIS = 2_000;
    private static final int ROWS = 10;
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

    @Override
    protected void run(AdminClient admin) throws RequestFailedException {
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
}
