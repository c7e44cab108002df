package io.quorate.lua;

import io.quorate.core.redis.Budget;

/**
 * Charges the work and the memory of one run to its {@link Budget}. Memory is counted when it is allocated and is never
 * credited, so the result does not depend on the garbage collector.
 */
final class Meter {

    private static final long MAX_OBJECT_BYTES = 512L << 20;

    /** The size of a string or another small object, without its contents. */
    static final int OBJECT_BYTES = 48;

    private static final int ALLOCATED_BYTES_PER_WORK = 32;
    private static final int SCANNED_BYTES_PER_WORK = 4;
    private static final int COMPARED_BYTES_PER_WORK = 128;
    private static final int UNWIND_WORK = 300;

    /** Ends a run whose budget is exceeded. It is not a {@link LuaError}, so a script cannot catch it. */
    static final class Exceeded extends RuntimeException {
        private Exceeded() {
            super(null, null, false, false);
        }
    }

    private final Budget budget;
    private final int firstAddress;
    private long allocatedBytes;

    Meter(Budget budget, int firstAddress) {
        this.budget = budget;
        this.firstAddress = firstAddress;
    }

    void charge(long work) {
        if (!budget.charge(work)) {
            throw new Exceeded();
        }
    }

    /** Charges for a loop over the bytes of a string. */
    void scan(long bytes) {
        charge(1 + bytes / SCANNED_BYTES_PER_WORK);
    }

    /** Charges for a vectorized comparison of two strings. */
    void compare(long bytes) {
        charge(bytes / COMPARED_BYTES_PER_WORK);
    }

    /** Charges for memory before it is allocated, and returns a deterministic substitute for its address. */
    int allocate(long bytes) {
        allocatedBytes += bytes;
        if (budget.admit(Budget.Usage.SCRIPT_BYTES, allocatedBytes) && bytes > MAX_OBJECT_BYTES) {
            throw exceed("the script created a string or table of more than " + MAX_OBJECT_BYTES + " bytes");
        }
        budget.retain(bytes);
        charge(bytes / ALLOCATED_BYTES_PER_WORK);
        return firstAddress + (int) allocatedBytes;
    }

    void allocateString(long length) {
        allocate(OBJECT_BYTES + length);
    }

    String substring(String text, int from, int to) {
        allocateString(to - from);
        return text.substring(from, to);
    }

    /** Charges for an error that leaves levels of recursion, each of a few Java frames. */
    void unwind(int levels) {
        charge((long) UNWIND_WORK * levels);
    }

    /**
     * Returns the error for a limit that Redis does not have, and that a script may catch.
     *
     * @param levels of recursion in Java, which the error leaves
     */
    LuaError refuse(String reason, int levels) {
        unwind(levels);
        budget.refused("ERR " + reason);
        return new LuaError(reason);
    }

    /** Ends the run at a limit that a long request has too. */
    Exceeded exceed(String reason) {
        budget.stop("ERR " + reason);
        return new Exceeded();
    }
}
