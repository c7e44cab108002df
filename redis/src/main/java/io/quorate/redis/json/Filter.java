package io.quorate.redis.json;

import io.quorate.core.redis.CommandException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The condition in {@code [?(…)]}. It belongs to one command, because its terms keep results. */
interface Filter {

    Filter ALWAYS = (_, _) -> true;

    /** One side of a comparison, which may have any number of values. */
    interface Term {
        List<Node> values(Node current, Node root) throws CommandException;
    }

    /** A path from {@code $}, which is evaluated once for a document. */
    final class AbsolutePath implements Term {
        private final Path path;
        private @Nullable Node evaluatedFor;
        private List<Node> values = List.of();

        AbsolutePath(Path path) {
            this.path = path;
        }

        @Override
        @SuppressWarnings("ReferenceEquality") // Comparing the texts would cost more than the path.
        public List<Node> values(Node current, Node root) throws CommandException {
            if (evaluatedFor != root) {
                values = path.select(root);
                evaluatedFor = root;
            }
            return values;
        }
    }

    interface Relation {
        boolean holds(Node left, Node right) throws CommandException;
    }

    boolean test(Node current, Node root) throws CommandException;

    /** Combines filters with {@code ||}, or else with {@code &&}. */
    static Filter combine(List<Filter> filters, boolean isAny) {
        return (current, root) -> {
            for (Filter filter : filters) {
                current.meter().charge(1);
                if (filter.test(current, root) == isAny) {
                    return isAny;
                }
            }
            return !isAny;
        };
    }

    static Filter exists(Term term) {
        return (current, root) -> !term.values(current, root).isEmpty();
    }

    /** A comparison holds if any two values satisfy it. So {@code !=}, its negation, holds for a missing value. */
    static Filter compare(Term left, String operator, Term right) {
        if (operator.equals("!=")) {
            Filter equal = compare(left, "==", right);
            return (current, root) -> !equal.test(current, root);
        }
        Relation relation = switch (operator) {
            case "==" -> (first, second) -> first.isEqualTo(second, false);
            case "=~" -> new Regex();
            default -> (first, second) -> isOrdered(first, operator, second);
        };
        return (current, root) -> {
            List<Node> others = right.values(current, root);
            for (Node first : others.isEmpty() ? others : left.values(current, root)) {
                for (Node second : others) {
                    current.meter().charge(1);
                    if (relation.holds(first, second)) {
                        return true;
                    }
                }
            }
            return false;
        };
    }

    private static boolean isOrdered(Node first, String operator, Node second) throws CommandException {
        if (first.type() != second.type() || first.isContainer()) {
            return false;
        }
        int order = first.compareTo(second);
        return order == 0 ? operator.endsWith("=") : order < 0 == operator.startsWith("<");
    }
}
