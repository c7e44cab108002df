package io.quorate.http.message;

import io.vertx.core.http.HttpHeaders;

/** The names of Quorate's custom headers. */
public final class KvHeaders {
    /** The revision of what was read or written. */
    public static final CharSequence REVISION = HttpHeaders.createOptimized("Quorate-Revision");

    /** The worker whose replica served a read. */
    public static final CharSequence SERVED_BY = HttpHeaders.createOptimized("Quorate-Served-By");

    /** The role of that replica: leader, follower, learner or fenced. */
    public static final CharSequence ROLE = HttpHeaders.createOptimized("Quorate-Role");

    public static final CharSequence CONSISTENCY = HttpHeaders.createOptimized("Quorate-Consistency");

    /** The last entry applied to that replica. */
    public static final CharSequence APPLIED = HttpHeaders.createOptimized("Quorate-Applied");

    /** An upper bound on the staleness of a read. */
    public static final CharSequence STALENESS = HttpHeaders.createOptimized("Quorate-Staleness");

    /** The media type of a raw value. */
    public static final CharSequence CONTENT_TYPE = HttpHeaders.createOptimized("Quorate-Content-Type");

    /** The outcome of a write: applied, not_applied or unknown. */
    public static final CharSequence OUTCOME = HttpHeaders.createOptimized("Quorate-Outcome");

    /** Whether a deleted key existed. */
    public static final CharSequence EXISTED = HttpHeaders.createOptimized("Quorate-Existed");

    /** The length of the longest chunked string that the client accepts. */
    public static final CharSequence MAX_BYTES = HttpHeaders.createOptimized("Quorate-Max-Bytes");

    /** The TTL to set, or the remaining TTL. */
    public static final CharSequence TTL = HttpHeaders.createOptimized("Quorate-TTL");

    public static final CharSequence IDEMPOTENCY_KEY = HttpHeaders.createOptimized("Idempotency-Key");

    /** A write's session and sequence number. */
    public static final CharSequence SESSION = HttpHeaders.createOptimized("Quorate-Session");

    /** The method of a request whose target is in the body. */
    public static final String METHOD = "Quorate-Method";

    private KvHeaders() {}
}
