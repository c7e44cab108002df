package io.quorate.http.exchange;

/** Records HTTP request metrics. Called on the event loop, so it must not block. */
@FunctionalInterface
public interface RequestMeter {

    /**
     * @param route the endpoint, for example {@code /kv}; never a key
     * @param method the HTTP method, or {@code other}
     * @param nanos the time from the arrival of the headers to the response
     */
    void record(String route, String method, int status, long nanos);
}
