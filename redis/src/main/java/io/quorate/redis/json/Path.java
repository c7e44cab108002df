package io.quorate.redis.json;

import io.quorate.api.Bytes;
import io.quorate.core.redis.CommandException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A JSONPath, as Redis evaluates it.
 *
 * @param isLegacy whether it was written without {@code $}. A command then replies with one result instead of a list
 */
record Path(List<Segment> segments, boolean isLegacy) {

    /** The path of a command that is given none. */
    static final Path DEFAULT = new Path(List.of(), true);

    /** @param isRecursive whether the selector also applies to all descendants, as after {@code ..} */
    record Segment(Selector selector, boolean isRecursive) {

        private void select(Node node, Node root, List<Node> found) throws CommandException {
            selector.select(node, root, found);
            for (Node child = isRecursive ? node.first() : null; child != null; child = node.after(child)) {
                if (child.isContainer()) {
                    select(child, root, found);
                }
            }
        }
    }

    /** Chooses among the children of a node. */
    sealed interface Selector {
        void select(Node parent, Node root, List<Node> found) throws CommandException;
    }

    record Names(List<Bytes> quoted) implements Selector {
        @Override
        public void select(Node parent, Node root, List<Node> found) throws CommandException {
            for (Bytes name : quoted) {
                parent.meter().pass(name.length());
                addIfPresent(parent.member(name), found);
            }
        }
    }

    record Indexes(List<Long> indexes) implements Selector {
        @Override
        public void select(Node parent, Node root, List<Node> found) throws CommandException {
            if (parent.type() != Node.Type.ARRAY) {
                return;
            }
            if (indexes.size() == 1) {
                addIfPresent(parent.element(position(indexes.getFirst(), parent)), found);
                return;
            }
            parent.meter().charge(indexes.size());
            List<Node> elements = parent.children();
            for (long index : indexes) {
                long position = index < 0 ? Math.max(0, elements.size() + index) : index;
                addIfPresent(position < elements.size() ? elements.get((int) position) : null, found);
            }
        }
    }

    record Slice(long from, long to, long step) implements Selector {
        @Override
        public void select(Node parent, Node root, List<Node> found) throws CommandException {
            long start = position(from, parent);
            long end = position(to, parent);
            Node child = parent.element(start);
            for (long index = start; child != null && index < end; child = parent.after(child), index++) {
                addIfPresent((index - start) % step == 0 ? child : null, found);
            }
        }
    }

    /** The children that pass a filter; the wildcard has one that all pass. */
    record Matching(Filter filter) implements Selector {
        @Override
        public void select(Node parent, Node root, List<Node> found) throws CommandException {
            Meter meter = parent.meter();
            for (Node child = parent.first(); child != null; child = parent.after(child)) {
                long heldBytes = meter.heldBytes();
                boolean passes = filter.test(child, root);
                meter.releaseTo(heldBytes);
                addIfPresent(passes ? child : null, found);
            }
        }
    }

    /** A negative index counts from the end. As in Redis, one before the start stands for the first element. */
    static long position(long index, Node array) throws CommandException {
        return index < 0 ? Math.max(0, array.size() + index) : index;
    }

    private static void addIfPresent(@Nullable Node node, List<Node> found) throws CommandException {
        if (node != null) {
            node.addTo(found);
        }
    }

    boolean isRoot() {
        return segments.isEmpty();
    }

    /** Whether each segment has one name or index. */
    boolean isDefinite() {
        return segments.stream()
                .allMatch(segment -> !segment.isRecursive
                        && switch (segment.selector) {
                            case Names(List<Bytes> quoted) -> quoted.size() == 1;
                            case Indexes(List<Long> indexes) -> indexes.size() == 1;
                            case Slice _, Matching _ -> false;
                        });
    }

    Path parent() {
        return new Path(segments.subList(0, segments.size() - 1), isLegacy);
    }

    List<Node> select(Node root) throws CommandException {
        return select(root, root);
    }

    List<Node> select(Node start, Node root) throws CommandException {
        List<Node> nodes = List.of(start);
        for (int index = 0; index < segments.size() && !nodes.isEmpty(); index++) {
            List<Node> found = new ArrayList<>();
            for (Node node : nodes) {
                segments.get(index).select(node, root, found);
            }
            nodes = found;
        }
        return nodes;
    }
}
