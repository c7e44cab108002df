package io.quorate.resp;

import io.quorate.core.redis.Reply;
import io.quorate.resp.execution.UserChanges;
import java.util.List;
import java.util.function.Consumer;

/** Replies to each change of users with what it was asked. */
final class FakeUsers implements UserChanges {
    @Override
    public void set(String name, List<String> rules, Consumer<Reply> callback) {
        callback.accept(new Reply.Simple("set " + name + " " + rules));
    }

    @Override
    public void delete(List<String> names, Consumer<Reply> callback) {
        callback.accept(new Reply.Simple("delete " + names));
    }

    @Override
    public void load(Consumer<Reply> callback) {
        callback.accept(new Reply.Simple("load"));
    }

    @Override
    public void save(Consumer<Reply> callback) {
        callback.accept(new Reply.Simple("save"));
    }
}
