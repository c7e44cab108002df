package io.quorate.server.files;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.function.Executable;

/** Observes {@code FileChannel.force}, the only call of the JDK that flushes the drive's cache on macOS. */
public final class FsyncRecorder {
    private FsyncRecorder() {}

    /** The files and folders that are forced while the action runs, in order. */
    public static List<Path> during(Executable action) throws Throwable {
        Path events = Files.createTempFile("forces", ".jfr");
        try (Recording recording = new Recording()) {
            recording.enable("jdk.FileForce").withoutThreshold().withoutStackTrace();
            recording.start();
            action.execute();
            recording.stop();
            recording.dump(events);
            return RecordingFile.readAllEvents(events).stream()
                    .map(event -> Path.of(event.getString("path")).normalize())
                    .toList();
        } finally {
            Files.delete(events);
        }
    }
}
