package io.quorate.platform.files;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.function.Executable;

/** Records calls of {@code FileChannel.force}, the only JDK call that flushes the drive cache on macOS. */
public final class FsyncRecorder {
    private FsyncRecorder() {}

    /** Returns the files and directories that the action syncs, in order. */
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
