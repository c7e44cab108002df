package io.quorate.http.kv;

import io.quorate.api.Bytes;
import io.quorate.api.Consistency;
import io.quorate.api.ReadRequest;
import io.quorate.api.Revision;
import io.quorate.http.message.ProblemException;
import io.quorate.http.message.Query;
import io.quorate.http.message.RequestKeys;
import java.util.List;
import java.util.Optional;

/** Parses the parameters of a read: consistency level, maximum staleness and minimum revision. */
final class ReadParameters {
    private static final String CONSISTENCY = "consistency";
    private static final String MAX_STALENESS = "maxStaleness";
    private static final String MIN_REVISION = "minRevision";

    static final String PATH = "path";
    static final List<String> PARAMETERS =
            RequestKeys.parametersWith(CONSISTENCY, MAX_STALENESS, MIN_REVISION, PATH, WriteParameters.EXPLAIN);

    private ReadParameters() {}

    static ReadRequest of(Bytes key, Query query) {
        Consistency consistency = consistency(query);
        return new ReadRequest(key, consistency, stalenessMillis(query, consistency), minRevision(query));
    }

    private static Consistency consistency(Query query) {
        String level = query.text(CONSISTENCY).orElse("linearizable");
        return switch (level) {
            case "linearizable" -> Consistency.LINEARIZABLE;
            case "bounded" -> Consistency.BOUNDED;
            case "local" -> Consistency.LOCAL;
            default ->
                throw ProblemException.badRequest("Unknown consistency level '" + ProblemException.abbreviate(level)
                        + "'. Supported levels: linearizable, bounded, local.");
        };
    }

    private static long stalenessMillis(Query query, Consistency consistency) {
        if (consistency == Consistency.BOUNDED) {
            String units = "ms, s (default), m or h, from 1ms to 1h";
            return query.millis(
                    MAX_STALENESS, ReadRequest.MAX_STALENESS_MILLIS, units, ReadRequest.DEFAULT_STALENESS_MILLIS);
        }
        if (query.text(MAX_STALENESS).isPresent()) {
            throw ProblemException.badRequest("maxStaleness requires consistency=bounded.");
        }
        return 0;
    }

    private static Revision minRevision(Query query) {
        Optional<String> text = query.text(MIN_REVISION);
        if (text.isEmpty()) {
            return Revision.NONE;
        }
        return Revision.parse(text.get())
                .orElseThrow(() -> ProblemException.badRequest("minRevision must be a revision such as 7-41, not '"
                        + ProblemException.abbreviate(text.get()) + "'."));
    }
}
