package io.quorate.simulation.lab;

import io.quorate.simulation.recording.RecordedWorker;
import io.quorate.simulation.recording.Recording;
import io.quorate.simulation.recording.RecordingBuilder;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Tracks the values that each disk has received, in order to tell when replacing a disk destroys a write's last copy. */
final class DiskContents {
    private static final class Disk {
        /** Each as {@code a=1}. */
        Set<String> values = new HashSet<>();

        Set<String> backup = Set.of();
        int scannedFrames;
    }

    private final RecordingBuilder recording;
    private final String key;
    private final Pattern pair;
    private final Map<String, Disk> disks = new TreeMap<>();

    DiskContents(RecordingBuilder recording, String key) {
        this.recording = recording;
        this.key = key;
        this.pair = Pattern.compile(key + "=\\d+");
    }

    /** Call while the worker is down, before its disk is backed up, lost or restored. */
    void change(Click.Kind kind, String worker) {
        Click.WORKERS.forEach(this::scan);
        List<String> current = currentValues();
        boolean wasStored = isStored(current);
        Disk disk = disk(worker);
        if (kind == Click.Kind.COPY_DISK) {
            disk.backup = Set.copyOf(disk.values);
        } else {
            disk.values = new HashSet<>(kind == Click.Kind.OLD_DISK ? disk.backup : Set.of());
        }
        if (wasStored && !isStored(current)) {
            recording.lost(
                    worker,
                    "%s was acknowledged, but %s lost the last disk with it before it could be copied."
                            .formatted(current.getFirst(), worker));
        }
    }

    private Disk disk(String worker) {
        return disks.computeIfAbsent(worker, _ -> new Disk());
    }

    private void scan(String worker) {
        Disk disk = disk(worker);
        List<Recording.Frame<RecordedWorker>> frames = recording.frames(worker);
        for (; disk.scannedFrames < frames.size(); disk.scannedFrames++) {
            RecordedWorker.ReplicaView replica =
                    frames.get(disk.scannedFrames).scene().copy();
            disk.values.add(key + "=" + replica.value());
            replica.log().stream()
                    .filter(RecordedWorker.EntryView::onDisk)
                    .flatMap(entry -> pair.matcher(entry.text()).results())
                    .forEach(found -> disk.values.add(found.group()));
        }
    }

    /** Returns the last acknowledged value, followed by those that may have replaced it; empty before the first. */
    private List<String> currentValues() {
        List<Recording.ClientCall> writes = recording.calls().stream()
                .filter(call -> !call.text().startsWith("read"))
                .toList();
        return writes.reversed().stream()
                .filter(call -> call.answer().kind() == Recording.Response.Kind.DONE)
                .limit(1)
                .flatMap(last ->
                        Stream.concat(Stream.of(last), writes.stream().filter(call -> call.until() >= last.at())))
                .flatMap(call ->
                        pair.matcher(call.text() + " " + call.answer().text()).results())
                .map(MatchResult::group)
                .toList();
    }

    private boolean isStored(List<String> values) {
        return disks.values().stream().anyMatch(disk -> !Collections.disjoint(disk.values, values));
    }
}
