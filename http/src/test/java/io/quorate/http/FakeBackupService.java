package io.quorate.http;

import io.quorate.core.backup.RestorePoint;
import io.quorate.core.port.BackupService;
import java.util.Optional;
import java.util.function.Consumer;

/** Accepts every request and does nothing. */
final class FakeBackupService implements BackupService {
    @Override
    public Status status() {
        return Status.NONE;
    }

    @Override
    public void start(String target, long everyMillis, long bytesPerSecond, Consumer<Optional<String>> callback) {
        stop(callback);
    }

    @Override
    public void stop(Consumer<Optional<String>> callback) {
        callback.accept(Optional.empty());
    }

    @Override
    public void restore(String target, RestorePoint.Location restorePoint, Consumer<Optional<String>> callback) {
        stop(callback);
    }

    @Override
    public void restoreUsers(String target, Consumer<Optional<String>> callback) {
        stop(callback);
    }
}
