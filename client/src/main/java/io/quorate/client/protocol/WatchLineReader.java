package io.quorate.client.protocol;

import io.quorate.api.Bytes;
import io.quorate.api.Problem;
import io.quorate.api.Revision;
import io.quorate.client.Refusal;
import io.quorate.client.WatchEvent;
import io.quorate.client.json.JsonReader;
import io.quorate.client.json.RequiredMembers;

/** Parses the lines of a watch. */
public final class WatchLineReader {
    private WatchLineReader() {}

    public static WatchLine read(Scope scope, Bytes line) {
        return JsonReader.read(line)
                .flatMap(json -> RequiredMembers.parse(json, members -> line(scope, members)))
                .orElseGet(WatchLine.Malformed::new);
    }

    private static WatchLine line(Scope scope, RequiredMembers members) {
        return switch (members.text("event")) {
            case "put", "delete", "expire" -> new WatchLine.Event(change(scope.key(members), members));
            case "heartbeat" -> new WatchLine.Event(new WatchEvent.Progress(members.text("position")));
            case "problem" ->
                new WatchLine.Problem(ProblemBody.of(members.json())
                        .map(ProblemBody::refusal)
                        .orElseGet(() -> new Refusal(Problem.INTERNAL.type(), true, "The worker gave no reason.")));
            default -> new WatchLine.Other();
        };
    }

    private static WatchEvent change(Bytes key, RequiredMembers members) {
        Revision revision = members.revision();
        long timeMillis = members.number("timeMillis");
        int partition = (int) members.number("partition");
        String position = members.text("position");
        return switch (members.text("event")) {
            case "delete" -> new WatchEvent.Deleted(key, revision, timeMillis, partition, position);
            case "expire" -> new WatchEvent.Expired(key, revision, timeMillis, partition, position);
            default ->
                new WatchEvent.Put(
                        key,
                        members.value(),
                        revision,
                        members.json().number("expiresMillis"),
                        timeMillis,
                        partition,
                        position);
        };
    }
}
