package io.quorate.node.directory;

import io.quorate.platform.failure.StartupException;
import io.quorate.platform.files.StateFile;
import java.io.IOException;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What a node with both roles remembers between its starts: one {@link StateFile}, whose fields are named {@code
 * section.name}. A change is durable when it returns, and has no effect if it throws. Thread-safe.
 */
public final class NodeState {
    /** Each has one class that knows its fields. */
    public enum Section {
        /** Who the node is. */
        IDENTITY,
        /** The Redis parameters of its last start. */
        PARAMETERS,
        /** The users of its last start. */
        USERS,
        /** Present from the start of a load until Redis's files have been moved aside. */
        LOAD,
        /** The command of its last start, and the snapshot that it has written. */
        SNAPSHOT;

        String prefix() {
            return name().toLowerCase(Locale.ROOT) + ".";
        }
    }

    static final String REMEDY = "If the cluster has other nodes, move the data directory away and start with --join."
            + " Otherwise restore the directory or a backup.";

    /** Version 1 is the file {@code node} of the {@link LegacyLayout}. */
    private static final int VERSION = 2;

    private final DataDirectory directory;
    private SortedMap<String, String> fields;

    private NodeState(DataDirectory directory, SortedMap<String, String> fields) {
        this.directory = directory;
        this.fields = fields;
    }

    /** The state is empty if the directory has no node. Only the holder of the lock may change it. */
    public static NodeState read(DataDirectory directory) throws IOException, StartupException {
        try {
            return new NodeState(
                    directory,
                    directory.isLegacy()
                            ? LegacyLayout.readState(directory.root())
                            : file(directory)
                                    .read()
                                    .map(StateFile.Content::fields)
                                    .orElseGet(TreeMap::new));
        } catch (StateFile.UnreadableException unreadable) {
            throw new StartupException(String.valueOf(unreadable.getMessage()), unreadable);
        }
    }

    private static StateFile file(DataDirectory directory) {
        return new StateFile(directory.worker().resolve(DataDirectory.STATE), VERSION, REMEDY);
    }

    /** Returns empty if the section has no field. */
    public synchronized Optional<Map<String, String>> get(Section section) {
        return Optional.of(section(fields, section)).filter(found -> !found.isEmpty());
    }

    private static Map<String, String> section(Map<String, String> all, Section section) {
        Map<String, String> found = new TreeMap<>();
        all.forEach((name, value) -> {
            if (name.startsWith(section.prefix())) {
                found.put(name.substring(section.prefix().length()), value);
            }
        });
        return found;
    }

    /** Sets these fields of a section, and keeps its others. */
    public synchronized void put(Section section, Map<String, ?> values) throws IOException {
        SortedMap<String, String> changed = new TreeMap<>(fields);
        values.forEach((name, value) -> changed.put(section.prefix() + name, String.valueOf(value)));
        store(section, changed);
    }

    public synchronized void remove(Section section) throws IOException {
        SortedMap<String, String> changed = new TreeMap<>(fields);
        changed.keySet().removeIf(name -> name.startsWith(section.prefix()));
        store(section, changed);
    }

    private void store(Section section, SortedMap<String, String> changed) throws IOException {
        if (changed.equals(fields)) {
            return;
        }
        if (directory.isLegacy()) {
            LegacyLayout.writeState(directory.root(), section, section(changed, section));
        } else {
            file(directory).write(VERSION, changed);
        }
        fields = changed;
    }

    synchronized void copyTo(DataDirectory other) throws IOException {
        file(other).write(VERSION, fields);
    }
}
