package io.quorate.server.http;

import io.quorate.core.backup.Mark;
import io.quorate.core.port.BackupService;
import java.util.Optional;
import java.util.function.Consumer;

/** Agrees to everything, and does nothing. */
final class FakeBackupService implements BackupService {
    @Override
    public Standing standing() {
        return Standing.NONE;
    }

    @Override
    public void start(String target, long everyMillis, long bytesPerSecond, Consumer<Optional<String>> whenDone) {
        stop(whenDone);
    }

    @Override
    public void stop(Consumer<Optional<String>> whenDone) {
        whenDone.accept(Optional.empty());
    }

    @Override
    public void restore(String target, Mark.Place mark, Consumer<Optional<String>> whenDone) {
        stop(whenDone);
    }

    @Override
    public void restoreUsers(String target, Consumer<Optional<String>> whenDone) {
        stop(whenDone);
    }
}
