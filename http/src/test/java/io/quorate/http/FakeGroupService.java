package io.quorate.http;

import io.quorate.api.Problem;
import io.quorate.http.controller.GroupService;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** A controller group in which every change fails. */
final class FakeGroupService implements GroupService {
    final List<Controller> others = new CopyOnWriteArrayList<>();

    @Override
    public Controller self() {
        return new Controller("c1", "http://127.0.0.1:8000", "127.0.0.1:9000");
    }

    @Override
    public List<Controller> members() {
        return Stream.concat(Stream.of(self()), others.stream()).toList();
    }

    @Override
    public void add(String address, Consumer<Optional<Failure>> callback) {
        callback.accept(Optional.of(new Failure(Problem.DEADLINE, "not seen through")));
    }

    @Override
    public void remove(String id, Consumer<Optional<Failure>> callback) {
        callback.accept(Optional.of(new Failure(Problem.BAD_REQUEST, "the last one")));
    }
}
