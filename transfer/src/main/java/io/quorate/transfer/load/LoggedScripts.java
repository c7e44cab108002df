package io.quorate.transfer.load;

import static io.quorate.transfer.redis.Resp.arguments;

import io.quorate.api.Bytes;
import io.quorate.core.Checksums;
import io.quorate.core.collection.BytePacker;
import io.quorate.core.redis.Arguments;
import io.quorate.platform.files.Resources;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The scripts that Redis 6.2 and earlier can log instead of their effects. Not thread-safe. */
final class LoggedScripts {
    /** Beyond this, the least recently used are forgotten. */
    private static final long MAX_BYTES = Runtime.getRuntime().maxMemory() / 16;

    private static final int ENTRY_BYTES = 200;

    private static final String PRELUDE = Resources.text(LoggedScripts.class, "replay.lua");

    private static final Bytes AFTER = Bytes.utf8("\nend)");

    private final SequencedMap<String, Bytes> sources = new LinkedHashMap<>();
    private long bytes;

    void add(Bytes source) {
        if (sources.putLast(Checksums.sha1Hex(source), source) == null) {
            bytes += ENTRY_BYTES + source.length();
        }
        while (bytes > MAX_BYTES && sources.size() > 1) {
            bytes -= ENTRY_BYTES + sources.pollFirstEntry().getValue().length();
        }
    }

    /**
     * Returns the EVAL that replays an EVAL or EVALSHA; empty if its script is unknown.
     *
     * @param databases for each number in the script, the database into which its keys are loaded
     */
    Optional<Arguments> replay(Arguments call, List<Integer> databases) {
        Bytes source = call.keyword(0).equals("EVAL")
                ? call.at(1)
                : sources.get(call.keyword(1).toLowerCase(Locale.ROOT));
        if (source == null) {
            return Optional.empty();
        }
        add(source);
        String swapped = IntStream.range(0, databases.size())
                .filter(number -> databases.get(number) != number)
                .mapToObj(number -> "[" + number + "]=" + databases.get(number))
                .collect(Collectors.joining(",", "{", "}"));
        Bytes before = Bytes.utf8(PRELUDE + "return replayLogged(" + swapped + ", function() ");
        return Optional.of(arguments("EVAL", BytePacker.join(List.of(before, source, AFTER)), call.from(2)));
    }
}
