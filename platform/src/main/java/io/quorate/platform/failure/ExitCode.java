package io.quorate.platform.failure;

/** Exit codes other than those defined by {@link io.quorate.api.Problem}. */
public final class ExitCode {
    public static final int OK = 0;

    /** The request was rejected or failed. */
    public static final int FAILED = 1;

    /** The command line or a setting is invalid. */
    public static final int USAGE = 2;

    /** A simulation violated a guarantee. */
    public static final int VIOLATION = 3;

    /** No node could serve the request; nothing was changed. */
    public static final int UNREACHABLE = 6;

    /** The outcome is unknown. */
    public static final int UNKNOWN = 7;

    private ExitCode() {}
}
