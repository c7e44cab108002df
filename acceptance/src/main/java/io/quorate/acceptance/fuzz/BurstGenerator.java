package io.quorate.acceptance.fuzz;

import io.quorate.acceptance.fuzz.Burst.Ending;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Generates bursts deterministically from a seed and a burst number.
 *
 * @param targets the number of nodes
 */
record BurstGenerator(long seed, RequestDictionary vocabulary, int targets) {
    private static final int MAX_REQUESTS = 16;
    private static final String CLOSING = "GET /livez HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n";
    private static final List<RequestKind> KINDS = List.of(
            RequestKind.MIXED,
            RequestKind.MIXED,
            RequestKind.MIXED,
            RequestKind.MIXED,
            RequestKind.JSON,
            RequestKind.JSON,
            RequestKind.CODED,
            RequestKind.CODED,
            RequestKind.DAMAGED,
            RequestKind.CUT,
            RequestKind.CHUNKED,
            RequestKind.LENGTHS,
            RequestKind.OVERSIZE);

    Burst burst(long number) {
        RandomChoices dice = new RandomChoices(new SplittableRandom(mixed(seed, number)));
        RequestKind kind = dice.any(KINDS);
        int target = dice.below(targets);
        int requests = 1 + dice.below(kind == RequestKind.OVERSIZE ? 2 : MAX_REQUESTS);
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < requests; i++) {
            text.append(request(kind, dice));
        }
        Ending ending = switch (kind) {
            case MIXED, JSON, CODED -> Ending.ASKED;
            case DAMAGED, CHUNKED, LENGTHS, OVERSIZE -> Ending.SILENCE;
            case CUT -> Ending.RESET;
        };
        switch (kind) {
            case DAMAGED -> damage(text, dice);
            case CUT -> text.setLength(1 + dice.below(text.length()));
            default -> text.append(CLOSING);
        }
        return new Burst(number, kind, target, requests, RequestText.bytes(text), ending);
    }

    /** Decorrelates consecutive burst numbers with the MurmurHash3 finalizer. */
    private static long mixed(long seed, long number) {
        long bits = seed * 0x9E3779B97F4A7C15L + number;
        bits = (bits ^ (bits >>> 33)) * 0xFF51AFD7ED558CCDL;
        bits = (bits ^ (bits >>> 33)) * 0xC4CEB9FE1A85EC53L;
        return bits ^ (bits >>> 33);
    }

    private RequestText request(RequestKind kind, RandomChoices dice) {
        return switch (kind) {
            case MIXED, DAMAGED, CUT -> mixed(vocabulary.line(dice), dice);
            case CODED ->
                mixed(
                        dice.onceIn(4)
                                ? dice.any(RequestDictionary.METHODS) + " " + dice.any(MalformedRequests.TARGETS)
                                : MalformedRequests.coded(vocabulary.line(dice), dice),
                        dice);
            case JSON ->
                new RequestText(vocabulary.line(dice))
                        .header("Content-Type: application/json")
                        .body(JsonMutation.of(dice.any(vocabulary.bodies()), dice));
            case CHUNKED -> MalformedRequests.chunked(vocabulary.line(dice), dice);
            case LENGTHS -> MalformedRequests.lengths(vocabulary.line(dice), dice);
            case OVERSIZE -> MalformedRequests.oversize(vocabulary.line(dice), dice);
        };
    }

    private static RequestText mixed(String line, RandomChoices dice) {
        RequestText request = new RequestText(line).headers(dice);
        return dice.onceIn(3) ? request : request.body(dice.any(RequestDictionary.BODIES));
    }

    private static void damage(StringBuilder text, RandomChoices dice) {
        for (int mutations = 1 + dice.below(6); mutations > 0; mutations--) {
            int at = dice.below(text.length());
            switch (dice.below(4)) {
                case 0 -> text.setCharAt(at, dice.anyByte());
                case 1 -> text.insert(at, dice.anyByte());
                case 2 -> text.deleteCharAt(at).append(' ');
                default -> text.setLength(Math.max(text.length() / 2, at) + 1 > text.length() ? text.length() : at + 1);
            }
        }
    }
}
