package io.quorate.client.protocol;

import io.quorate.api.Bytes;
import io.quorate.api.Problem;
import io.quorate.client.Refusal;
import io.quorate.client.WatchEvent;
import io.quorate.client.json.Json;
import io.quorate.client.json.JsonReader;
import io.quorate.client.json.RequiredMembers;
import io.quorate.client.json.RequiredMembers.MissingException;

/** Parses the lines of a watch. */
public final class WatchLineReader {
    private final Json json;
    private final RequiredMembers members;

    private WatchLineReader(Json json) {
        this.json = json;
        this.members = new RequiredMembers(json);
    }

    public static WatchLine read(Bytes line) {
        return JsonReader.read(line).map(WatchLineReader::read).orElseGet(WatchLine.Malformed::new);
    }

    private static WatchLine read(Json json) {
        try {
            return new WatchLineReader(json).line();
        } catch (MissingException malformed) {
            return new WatchLine.Malformed();
        }
    }

    private WatchLine line() throws MissingException {
        return switch (members.text("event")) {
            case "put" -> new WatchLine.Event(put());
            case "delete" ->
                new WatchLine.Event(new WatchEvent.Deleted(
                        members.key(), members.revision(), timeMillis(), partition(), position()));
            case "expire" ->
                new WatchLine.Event(new WatchEvent.Expired(
                        members.key(), members.revision(), timeMillis(), partition(), position()));
            case "heartbeat" -> new WatchLine.Event(new WatchEvent.Progress(position()));
            case "problem" ->
                new WatchLine.Problem(ProblemBody.of(json)
                        .map(ProblemBody::refusal)
                        .orElseGet(() -> new Refusal(Problem.INTERNAL.type(), true, "The worker gave no reason.")));
            default -> new WatchLine.Other();
        };
    }

    private WatchEvent put() throws MissingException {
        return new WatchEvent.Put(
                members.key(),
                members.value(),
                members.revision(),
                json.number("expiresMillis"),
                timeMillis(),
                partition(),
                position());
    }

    private long timeMillis() throws MissingException {
        return members.number("timeMillis");
    }

    private int partition() throws MissingException {
        return (int) members.number("partition");
    }

    private String position() throws MissingException {
        return members.text("position");
    }
}
