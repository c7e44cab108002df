package io.quorate.platform.heap;

import io.quorate.api.Limits;

/** The sizes of requests and values that the heap of this process allows. */
public final class HeapLimits {
    /** The memory of all long requests in this process. */
    public static final long LONG_REQUEST_BYTES = Runtime.getRuntime().maxMemory() / 3;

    /**
     * The size of the largest value that this process can also replace, export and import. Each of those takes up to four
     * copies of it, and some pages (ADR 54).
     */
    public static final long AFFORDABLE_VALUE_BYTES =
            Math.min((LONG_REQUEST_BYTES - (16 << 20)) / 4, Limits.MAX_STRING_BYTES);

    /** A value of up to {@link Limits#MAX_LARGE_VALUE_BYTES} is accepted whenever its own request fits into memory. */
    public static final int MAX_ARGUMENT_BYTES = (int) Math.max(AFFORDABLE_VALUE_BYTES, Limits.MAX_LARGE_VALUE_BYTES);

    /** The memory for all cursors of searches, and for one vector graph. No request accounts for them. */
    public static final long SEARCH_BYTES =
            Math.min(MAX_ARGUMENT_BYTES, Runtime.getRuntime().maxMemory() / 8);

    private HeapLimits() {}
}
