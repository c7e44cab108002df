package io.quorate.acceptance.fuzz;

import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * Generates bursts deterministically from a seed and a burst number.
 *
 * @param targets the number of nodes
 */
record BurstGenerator(long seed, RequestDictionary dictionary, int targets) {
    private static final int MAX_REQUESTS = 16;
    private static final String CLOSING_REQUEST = "GET /livez HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n";
    private static final List<RequestKind> KINDS = Stream.of(RequestKind.values())
            .flatMap(kind -> Collections.nCopies(kind.weight, kind).stream())
            .toList();

    Burst burst(long number) {
        RandomChoices random = new RandomChoices(new SplittableRandom(mix(seed, number)));
        RequestKind kind = random.any(KINDS);
        int target = random.below(targets);
        int requests = 1 + random.below(kind == RequestKind.OVERSIZE ? 2 : MAX_REQUESTS);
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < requests; i++) {
            text.append(request(kind, random));
        }
        switch (kind) {
            case DAMAGED -> mutateBytes(text, random);
            case CUT -> text.setLength(1 + random.below(text.length()));
            default -> text.append(CLOSING_REQUEST);
        }
        return new Burst(number, kind, target, requests, text.toString());
    }

    /** Decorrelates consecutive burst numbers with the MurmurHash3 finalizer. */
    private static long mix(long seed, long number) {
        long bits = seed * 0x9E3779B97F4A7C15L + number;
        bits = (bits ^ (bits >>> 33)) * 0xFF51AFD7ED558CCDL;
        bits = (bits ^ (bits >>> 33)) * 0xC4CEB9FE1A85EC53L;
        return bits ^ (bits >>> 33);
    }

    private String request(RequestKind kind, RandomChoices random) {
        return switch (kind) {
            case MIXED, DAMAGED, CUT -> mixed(dictionary.line(random), random);
            case CODED ->
                mixed(
                        random.oneIn(4)
                                ? random.any(RequestDictionary.METHODS) + " " + random.any(MalformedRequests.TARGETS)
                                : MalformedRequests.mutateTarget(dictionary.line(random), random),
                        random);
            case JSON ->
                new RequestText(dictionary.line(random))
                        .header("Content-Type: application/json")
                        .body(JsonMutation.of(random.any(dictionary.bodies()), random));
            case CHUNKED -> MalformedRequests.chunked(dictionary.line(random), random);
            case LENGTHS -> MalformedRequests.lengths(dictionary.line(random), random);
            case OVERSIZE -> MalformedRequests.oversize(dictionary.line(random), random);
        };
    }

    private static String mixed(String line, RandomChoices random) {
        RequestText request = new RequestText(line).headers(random);
        return random.oneIn(3) ? request.withoutBody() : request.body(random.any(RequestDictionary.BODIES));
    }

    private static void mutateBytes(StringBuilder text, RandomChoices random) {
        for (int mutations = 1 + random.below(6); mutations > 0; mutations--) {
            int at = random.below(text.length());
            switch (random.below(4)) {
                case 0 -> text.setCharAt(at, random.anyByte());
                case 1 -> text.insert(at, random.anyByte());
                case 2 -> text.deleteCharAt(at).append(' ');
                default -> text.setLength(at + 1);
            }
        }
    }
}
