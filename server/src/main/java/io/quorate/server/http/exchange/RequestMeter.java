package io.quorate.server.http.exchange;

/** Is told of every answer. It is called on the event loop, so it must not block. */
@FunctionalInterface
public interface RequestMeter {
    /** Measures nothing. */
    RequestMeter NONE = (route, method, status, nanos) -> {};

    /**
     * A request was answered.
     *
     * @param route the endpoint, for example {@code /kv}; never a key
     * @param method the HTTP method, or {@code other}
     * @param status the HTTP status
     * @param nanos from the request's headers to the answer
     */
    void record(String route, String method, int status, long nanos);
}
