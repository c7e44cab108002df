package io.quorate.server.http.kv;

import io.vertx.core.http.HttpHeaders;

/** The names of Quorate's custom headers. */
final class KvHeaders {
    /** The revision of what was read or written. */
    static final CharSequence REVISION = HttpHeaders.createOptimized("Quorate-Revision");

    /** The worker whose replica served a read. */
    static final CharSequence SERVED_BY = HttpHeaders.createOptimized("Quorate-Served-By");

    /** The role of that replica: leader, follower, learner or fenced. */
    static final CharSequence ROLE = HttpHeaders.createOptimized("Quorate-Role");

    static final CharSequence CONSISTENCY = HttpHeaders.createOptimized("Quorate-Consistency");

    /** The last entry applied to that replica. */
    static final CharSequence APPLIED = HttpHeaders.createOptimized("Quorate-Applied");

    /** An upper bound on the staleness of a read. */
    static final CharSequence STALENESS = HttpHeaders.createOptimized("Quorate-Staleness");

    /** The media type of a raw value. */
    static final CharSequence CONTENT_TYPE = HttpHeaders.createOptimized("Quorate-Content-Type");

    /** The outcome of a write: applied, not_applied or unknown. */
    static final CharSequence OUTCOME = HttpHeaders.createOptimized("Quorate-Outcome");

    /** Whether a deleted key existed. */
    static final CharSequence EXISTED = HttpHeaders.createOptimized("Quorate-Existed");

    /** The TTL to set, or the remaining TTL. */
    static final CharSequence MAX_BYTES = HttpHeaders.createOptimized("Quorate-Max-Bytes");

    static final CharSequence TTL = HttpHeaders.createOptimized("Quorate-TTL");

    static final CharSequence IDEMPOTENCY_KEY = HttpHeaders.createOptimized("Idempotency-Key");

    /** A write's session and sequence number. */
    static final CharSequence SESSION = HttpHeaders.createOptimized("Quorate-Session");

    private KvHeaders() {}
}
