package io.quorate.acceptance.torture.fault;

import java.util.Map;

/**
 * The effect of an injected fault.
 *
 * @param kind the fault type, or {@link #TWO_AT_ONCE}
 * @param what the description
 * @param lastedMillis the duration of the fault
 * @param wholeAfterMillis the recovery time: from the end of the fault until every partition was fully replicated
 * @param unavailableMillis per affected partition, the longest time without a successful write between the start of the
 *     fault and recovery
 */
public record FaultReport(
        String kind, String what, long lastedMillis, long wholeAfterMillis, Map<Integer, Long> unavailableMillis) {
    static final String TWO_AT_ONCE = "two at once";
}
