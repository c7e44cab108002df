package io.quorate.simulation.history;

/**
 * One client call, from its start to its response.
 *
 * @param id unique within the history
 * @param startNanos when the client sent it; all clients of a history use the same clock
 * @param endNanos when the response arrived, not before the start; {@link #NEVER} if there was none
 */
public record Operation(long id, String client, String key, Call call, long startNanos, long endNanos, Result result) {
    /** The end time of a call without a response. */
    public static final long NEVER = Long.MAX_VALUE;

    public Operation {
        if (endNanos < startNanos) {
            throw new IllegalArgumentException("operation %d ends before it starts".formatted(id));
        }
        if (endNanos == NEVER && !(result instanceof Result.Unknown)) {
            throw new IllegalArgumentException("operation %d has a result but no end time".formatted(id));
        }
        if (!isValidFor(result, call)) {
            throw new IllegalArgumentException(
                    "operation %d: %s is not a valid result of %s".formatted(id, result, call));
        }
    }

    private static boolean isValidFor(Result result, Call call) {
        return switch (result) {
            case Result.ReadValue _ -> call instanceof Call.Read;
            case Result.Applied applied ->
                !(call instanceof Call.Read) && (applied.total().isEmpty() || call instanceof Call.Add);
            case Result.ConditionFailed _ -> call instanceof Call.PutIf || call instanceof Call.DeleteIf;
            case Result.NotApplied _, Result.Unknown _ -> true;
        };
    }

    /** Whether this is a write with an unknown outcome. */
    boolean isIndeterminateWrite() {
        return result instanceof Result.Unknown && !(call instanceof Call.Read);
    }

    /** Whether every linearization must contain this operation. */
    public boolean isCompleted() {
        return !(result instanceof Result.Unknown) && !(result instanceof Result.NotApplied);
    }

    /** Returns the same call with another end time and result. */
    public Operation withResult(long newEndNanos, Result newResult) {
        return new Operation(id, client, key, call, startNanos, newEndNanos, newResult);
    }

    String line() {
        String end = endNanos == NEVER ? "never" : Long.toString(endNanos);
        return "#%d %s [%d..%s] %s -> %s".formatted(id, client, startNanos, end, call, result);
    }
}
