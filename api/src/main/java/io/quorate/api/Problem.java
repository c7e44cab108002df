package io.quorate.api;

import java.util.Locale;

/** The error codes of Quorate, each with its HTTP status, exit code and Redis error prefix. */
public enum Problem {
    /** The request is malformed or has an invalid parameter value. */
    BAD_REQUEST(400, 2, "ERR", false),
    /** The credentials are missing or invalid. */
    UNAUTHENTICATED(401, 9, "NOAUTH", false),
    /** The user's roles do not permit the request. */
    FORBIDDEN(403, 9, "NOPERM", false),
    /** The key does not exist. */
    KEY_NOT_FOUND(404, 4, "ERR", false),
    /** The path does not exist. */
    NO_SUCH_PATH(404, 2, "ERR", false),
    /** The path does not support the method. */
    METHOD_NOT_ALLOWED(405, 2, "ERR", false),
    /** Another worker with the same id is alive. */
    DUPLICATE_WORKER(409, 1, "ERR", false),
    /** The key's value is not a 64-bit integer, or the increment would overflow. */
    NOT_AN_INTEGER(409, 2, "ERR", false),
    /** The position from which a watch would resume is no longer retained. */
    POSITION_GONE(410, 4, "ERR", false),
    /** The session has expired or has discarded the write's outcome. */
    SESSION_ENDED(410, 4, "ERR", false),
    /** The condition failed. */
    CONDITION_FAILED(412, 5, "ERR", false),
    /** The value is larger than MAX_VALUE_BYTES. */
    VALUE_TOO_LARGE(413, 2, "ERR", false),
    /** The key is longer than {@link Limits#MAX_KEY_BYTES}. */
    KEY_TOO_LARGE(414, 2, "ERR", false),
    /** This node cannot serve the request; the response identifies a node that can. */
    MISDIRECTED(421, 6, "TRYAGAIN", true),
    /** The idempotency key was already used for a different write. */
    IDEMPOTENCY_REUSED(422, 2, "ERR", false),
    /** The partition has reached its limit of idempotency records. */
    IDEMPOTENCY_FULL(503, 6, "TRYAGAIN", true),
    /** The write quorum cannot be reached. */
    NO_QUORUM(503, 6, "NOREPLICAS", true),
    /** The key's partition has no leader. */
    NO_LEADER(503, 6, "NOREPLICAS", true),
    /** The cluster has too few workers for its initial configuration. */
    NOT_READY(503, 6, "LOADING", true),
    /** The request was rejected by admission control. */
    OVERLOADED(503, 6, "TRYAGAIN", true),
    /** The deadline was exceeded. The outcome of a write is unknown. */
    DEADLINE(504, 7, "UNKNOWN", true),
    /** The write was applied, but fewer replicas than requested have acknowledged it. */
    TOO_FEW_ACKS(504, 7, "ERR", false),
    /** The disk is nearly full. */
    DISK_FULL(507, 8, "MISCONF", true),
    /** An unexpected internal error occurred. */
    INTERNAL(500, 1, "ERR", false);

    private final int httpStatus;
    private final int exitCode;
    private final String redisError;
    private final boolean retryable;

    Problem(int httpStatus, int exitCode, String redisError, boolean retryable) {
        this.httpStatus = httpStatus;
        this.exitCode = exitCode;
        this.redisError = redisError;
        this.retryable = retryable;
    }

    /** The stable last part of the problem's type, for example {@code key-not-found}. */
    public String type() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** The HTTP status code. */
    public int httpStatus() {
        return httpStatus;
    }

    /** The exit code of the command-line tool. */
    public int exitCode() {
        return exitCode;
    }

    /** The error prefix in the Redis protocol. */
    public String redisError() {
        return redisError;
    }

    /** Whether the same request may succeed later. */
    public boolean retryable() {
        return retryable;
    }
}
