package io.quorate.cli.command.backup;

import io.quorate.cli.command.BackupText;
import io.quorate.core.backup.RestorePoint;
import io.quorate.core.controller.backup.BackupScheduler;
import io.quorate.http.controller.AdminApi;
import io.quorate.http.controller.AdminApi.Backup;
import io.quorate.http.controller.AdminApi.BackupStatus;
import io.quorate.http.controller.AdminApi.StartRestore;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.text.Sentence;
import io.quorate.platform.threads.Pause;
import io.quorate.transfer.admin.AdminClient;
import io.quorate.transfer.admin.RequestFailedException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/** Starts and stops backups and restores through the admin API, and waits for them to complete. */
public final class BackupOperations {
    private static final String BACKUP = "/admin/backup";
    private static final long POLL_MILLIS = 100;
    private static final int POLLS_PER_PROGRESS_LINE = 20;

    /** How long a problem may persist without progress before it is reported. */
    private static final int SHORT_WAIT_POLLS = 80;

    /** How long the controllers may be unavailable. */
    private static final int LONG_WAIT_POLLS = 600;

    private static final Duration CATCH_UP_TIMEOUT = Duration.ofSeconds(8);
    private static final Duration ELECTION_TIMEOUT = Duration.ofMinutes(1);

    /** An older restore point is already in the target, even if the clocks differ by minutes. */
    private static final Duration DEFERRAL_WINDOW = Duration.ofMinutes(5);

    private final AdminClient admin;
    private final Consumer<String> messages;

    /** Reports progress and warnings to {@code messages}. */
    public BackupOperations(AdminClient admin, Consumer<String> messages) {
        this.admin = admin;
        this.messages = messages;
    }

    /** Starts a backup, and returns its status once it has a restore point later than its start. */
    public BackupStatus start(AdminApi.StartBackup request) throws CommandFailedException {
        Instant started =
                time(admin.post(BACKUP, request, BackupStatus.class).backup().map(Backup::started));
        return await(
                status -> copiesDue(status) == 0 && covers(status, started),
                status -> copiesDue(status) + " partitions to copy",
                "The backup keeps retrying; stop it with 'quorate backup stop'.");
    }

    /** Waits a few seconds for the backup to catch up, stops it, and returns its last status. */
    public BackupStatus stop() throws RequestFailedException {
        Optional<Backup> first = admin.backup().backup();
        Instant now = time(first.flatMap(Backup::newest))
                .plusMillis(first.map(Backup::lagMillis).orElse(0L) + BackupScheduler.ROUND_MILLIS);
        BackupStatus last = AdminClient.poll(
                () -> retrying(admin::backup), status -> covers(status, now), POLL_MILLIS, CATCH_UP_TIMEOUT);
        admin.delete(BACKUP);
        if (!covers(last, now)) {
            messages.accept("The backup had not caught up. It does not include writes after its last restore point.");
        }
        return last;
    }

    /** Whether the backup has a restore point after this time, or is no longer running. */
    private static boolean covers(BackupStatus status, Instant time) {
        return status.backup()
                .map(backup -> time(backup.newest()).isAfter(time))
                .orElse(true);
    }

    private static int copiesDue(BackupStatus status) {
        return status.backup().map(Backup::copiesDue).orElse(0);
    }

    private static Instant time(Optional<String> text) {
        return text.map(Instant::parse).orElse(Instant.EPOCH);
    }

    /** An idle cluster defers its latest restore points, and writes them when the backup status is requested. */
    void flushFor(Instant time) {
        if (Duration.between(time, Instant.now()).compareTo(DEFERRAL_WINDOW) < 0) {
            try {
                admin.backup();
            } catch (RequestFailedException unavailable) {
                // The restore uses what is in the target, and rejects a later time.
            }
        }
    }

    /** Restores the cluster to a restore point, and returns once it serves the restored data. */
    public void restore(String target, RestorePoint.Location point) throws CommandFailedException {
        StartRestore request =
                new StartRestore(target, Optional.of(point.page()), Optional.of(point.number()), Optional.empty());
        Optional<Long> term = admin.post("/admin/restore", request, BackupStatus.class)
                .restore()
                .map(AdminApi.Restore::term);
        AdminApi.Restore restore = await(
                        status -> status.restore()
                                .filter(AdminApi.Restore::finished)
                                .isPresent(),
                        status -> status.restore().map(BackupText::stage).orElse(""),
                        "The cluster keeps retrying and is unavailable meanwhile. Starting another restore replaces this one.")
                .restore()
                .orElseThrow();
        if (!term.equals(Optional.of(restore.term()))) {
            throw new CommandFailedException("Another restore has replaced this one.");
        }
        if (!restore.refusal().isEmpty()) {
            throw new CommandFailedException("Not restored: " + Sentence.terminated(restore.refusal()));
        }
        AdminClient.poll(
                () -> retrying(admin::partitions),
                all -> all.summary().leaderless() == 0,
                POLL_MILLIS,
                ELECTION_TIMEOUT);
    }

    void restoreUsers(String target) throws RequestFailedException {
        admin.post(
                "/admin/restore",
                new StartRestore(target, Optional.empty(), Optional.empty(), Optional.of(true)),
                BackupStatus.class);
    }

    private BackupStatus await(Predicate<BackupStatus> done, Function<BackupStatus, String> progress, String advice)
            throws CommandFailedException {
        String printed = "";
        String reached = "";
        int failedPolls = 0;
        for (long poll = 1; Pause.millis(POLL_MILLIS); poll++) {
            BackupStatus status = retrying(admin::backup);
            if (done.test(status)) {
                return status;
            }
            if (!progress.apply(status).equals(reached)) {
                reached = progress.apply(status);
                failedPolls = 0;
            }
            // A problem is cleared during each retry, so a poll without one does not reset the count.
            failedPolls += status.problems().isEmpty() ? 0 : 1;
            if (failedPolls > SHORT_WAIT_POLLS) {
                throw new CommandFailedException(
                        "Blocked: " + Sentence.terminated(status.problems().getFirst()) + " " + advice);
            }
            if (poll % POLLS_PER_PROGRESS_LINE == 0 && !reached.equals(printed)) {
                printed = reached;
                messages.accept(printed);
            }
        }
        throw new CommandFailedException("Interrupted. The operation continues in the background.");
    }

    /** Retries across a controller failover. */
    private static <T> T retrying(AdminClient.Call<T> call) throws RequestFailedException {
        for (int poll = 0; ; poll++) {
            try {
                return call.run();
            } catch (RequestFailedException failed) {
                if (poll == LONG_WAIT_POLLS || !failed.isRetryable() || !Pause.millis(POLL_MILLIS)) {
                    throw failed;
                }
            }
        }
    }
}
