package io.quorate.resp.execution;

import io.quorate.core.redis.Reply;
import java.util.List;
import java.util.function.Consumer;

/** Changes the cluster's users. Each method calls back once the change is durable and in effect on every running worker. */
public interface UserChanges {
    void set(String name, List<String> rules, Consumer<Reply> callback);

    void delete(List<String> names, Consumer<Reply> callback);

    void load(Consumer<Reply> callback);

    void save(Consumer<Reply> callback);
}
