package io.quorate.client.http;

/** The names of HTTP headers. */
public final class Header {
    public static final String ACCEPT = "Accept";
    public static final String CONTENT_TYPE = "Content-Type";
    static final String ETAG = "ETag";
    public static final String IF_MATCH = "If-Match";
    public static final String IF_NONE_MATCH = "If-None-Match";
    public static final String PREFER = "Prefer";
    public static final String RETRY_AFTER = "Retry-After";

    /** Makes a write safe to retry. */
    public static final String IDEMPOTENCY_KEY = "Idempotency-Key";

    /** Identifies a write by its sequence number in a session. */
    public static final String SESSION = "Quorate-Session";

    /** The partition for which the client opens a session. Only workers of release 0.6.0 require it. */
    public static final String PARTITION = "Quorate-Partition";

    /** The length of the longest chunked string that the client accepts. */
    public static final String MAX_BYTES = "Quorate-Max-Bytes";

    /** The method of a request whose target is in the body. */
    static final String METHOD = "Quorate-Method";

    /** The worker whose replica served a read. */
    public static final String SERVED_BY = "Quorate-Served-By";

    /** The role of that replica. */
    public static final String ROLE = "Quorate-Role";

    /** The consistency with which a read was served. */
    public static final String CONSISTENCY = "Quorate-Consistency";

    /** The last entry that the serving replica had applied. */
    public static final String APPLIED = "Quorate-Applied";

    /** The upper limit on the staleness of a read. */
    public static final String STALENESS = "Quorate-Staleness";

    /** The content type of a raw value. */
    public static final String STORED_TYPE = "Quorate-Content-Type";

    /** Whether a deleted key existed. */
    public static final String EXISTED = "Quorate-Existed";

    /** The revision that was read or written. */
    static final String REVISION = "Quorate-Revision";

    /** The remaining TTL of a key. */
    public static final String TTL = "Quorate-TTL";

    private Header() {}
}
