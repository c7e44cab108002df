package io.quorate.simulation.client;

import io.quorate.api.Record;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * A model of the Redis commands that the simulation and the torture test send, independent of the core. A collection of
 * any type is a plain list of elements, and a reply has the form of {@link RedisCall#normalize}.
 */
public final class RedisModel {

    /** Distinguishes elements from other arguments. */
    public static final String ELEMENT_PREFIX = "element:";

    static final List<String> NIL = List.of("nil");

    private static final List<String> OK = List.of("OK");
    private static final List<String> WRONG_TYPE = List.of("WRONGTYPE");

    /**
     * A value and its expiry in log time.
     *
     * @param type as TYPE returns it
     * @param values the hash value, score or stream ID that each element was given. A string has its text under the empty name
     */
    public record Stored(
            String type,
            List<String> elements,
            Map<String, String> values,
            long expiresMillis,
            Map<String, Long> fieldExpiries) {
        String text() {
            return values.getOrDefault("", "");
        }

        Stored withoutFieldsDueBy(long millis) {
            return fieldExpiries.isEmpty()
                    ? this
                    : new Stored(
                            type,
                            elements.stream()
                                    .filter(field -> fieldExpiries.getOrDefault(field, Record.NEVER) > millis)
                                    .toList(),
                            values,
                            expiresMillis,
                            fieldExpiries);
        }
    }

    public final Map<String, Stored> keys;
    private final long nowMillis;

    public RedisModel(Map<String, Stored> before, long logTimeMillis) {
        this.keys = new HashMap<>(before);
        this.nowMillis = logTimeMillis;
        keys.values().removeIf(stored -> stored.expiresMillis() <= logTimeMillis);
        keys.replaceAll((_, stored) -> stored.withoutFieldsDueBy(logTimeMillis));
    }

    public List<String> run(List<String> command) {
        String key = command.get(1);
        return switch (command.getFirst()) {
            case "DEL" -> number(keys.remove(key) == null ? 0 : 1);
            case "PUBLISH" -> number(0);
            case "KEYS" -> keys.keySet().stream().sorted().toList();
            case "GET", "JSON.GET" -> get(key);
            case "SET" -> set(command, command.get(2));
            case "JSON.SET" -> set(command, command.get(3));
            case "INCR" -> List.of(edit(key, text -> Integer.toString(Integer.parseInt(text) + 1)));
            case "JSON.ARRAPPEND" ->
                number(edit(key, text -> text.replace("]", "," + command.getLast() + "]"))
                        .split(",", -1)
                        .length);
            case "PEXPIRE", "PEXPIREAT" -> {
                long expiresMillis =
                        (command.getFirst().equals("PEXPIRE") ? nowMillis : 0) + Long.parseLong(command.getLast());
                keys.computeIfPresent(
                        key,
                        (_, old) -> new Stored(
                                old.type(), old.elements(), old.values(), expiresMillis, old.fieldExpiries()));
                yield number(keys.containsKey(key) ? 1 : 0);
            }
            case "RENAME" -> store(command.get(2), Optional.ofNullable(keys.remove(key))) ? OK : List.of("ERR");
            case "COPY" -> number(store(command.get(2), Optional.ofNullable(keys.get(key))) ? 1 : 0);
            case "LMOVE" -> move(key, command.get(2));
            default -> runOnCollection(command, key);
        };
    }

    static boolean isElement(String argument) {
        return argument.startsWith(ELEMENT_PREFIX);
    }

    List<String> get(String key) {
        return keys.containsKey(key) ? List.of(keys.get(key).text()) : NIL;
    }

    private List<String> set(List<String> command, String text) {
        String key = command.get(1);
        if (command.contains("NX") && keys.containsKey(key)) {
            return NIL;
        }
        List<String> reply = command.contains("GET") ? get(key) : OK;
        keys.put(key, string(text, command.contains("PX") ? nowMillis + lastNumber(command) : Record.NEVER));
        return reply;
    }

    /** Changes an existing string, and returns its new text. */
    private String edit(String key, UnaryOperator<String> change) {
        Stored before = Objects.requireNonNull(keys.get(key));
        keys.put(key, string(change.apply(before.text()), before.expiresMillis()));
        return get(key).getFirst();
    }

    private static Stored string(String text, long expiresMillis) {
        return new Stored("string", List.of(), Map.of("", text), expiresMillis, Map.of());
    }

    private boolean store(String key, Optional<Stored> value) {
        value.ifPresent(stored -> keys.put(key, stored));
        return value.isPresent();
    }

    private List<String> move(String source, String destination) {
        if (keys.containsKey(source) && !accepts(destination, "list")) {
            return WRONG_TYPE;
        }
        List<String> popped = run(List.of("RPOP", source, "1"));
        if (popped.stream().anyMatch(RedisModel::isElement)) {
            run(List.of("LPUSH", destination, popped.getFirst()));
        }
        return popped;
    }

    private boolean accepts(String key, String type) {
        Stored stored = keys.get(key);
        return stored == null || stored.type().equals(type);
    }

    private List<String> runOnCollection(List<String> command, String key) {
        String type = switch (command.getFirst().charAt(0)) {
            case 'H' -> "hash";
            case 'S' -> "set";
            case 'Z' -> "zset";
            case 'X' -> "stream";
            default -> "list";
        };
        if (!accepts(key, type)) {
            return WRONG_TYPE;
        }
        Stored before = keys.getOrDefault(key, new Stored(type, List.of(), Map.of(), Record.NEVER, Map.of()));
        List<String> elements = new ArrayList<>(before.elements());
        Map<String, String> values = new HashMap<>(before.values());
        Map<String, Long> expiries = new HashMap<>(before.fieldExpiries());
        List<String> reply;
        if (command.contains("FIELDS")) {
            reply = retime(command, elements, expiries);
        } else {
            reply = change(command, elements, values);
            command.forEach(expiries::remove);
        }
        expiries.keySet().retainAll(elements);
        values.keySet().retainAll(new HashSet<>(elements));
        if (elements.isEmpty() && !(type.equals("stream") && keys.containsKey(key))) {
            keys.remove(key);
        } else {
            keys.put(key, new Stored(type, elements, values, before.expiresMillis(), expiries));
        }
        return reply;
    }

    private List<String> retime(List<String> command, List<String> fields, Map<String, Long> expiries) {
        List<String> reply = new ArrayList<>();
        for (String field : command.subList(command.indexOf("FIELDS") + 2, command.size())) {
            if (!fields.contains(field)) {
                reply.add("-2");
            } else if (command.getFirst().equals("HPERSIST")) {
                reply.add(expiries.remove(field) == null ? "-1" : "1");
            } else {
                expiries.put(field, nowMillis + Long.parseLong(command.get(2)));
                reply.add("1");
            }
        }
        return reply;
    }

    private static List<String> change(List<String> command, List<String> elements, Map<String, String> values) {
        List<String> given = command.stream().filter(RedisModel::isElement).toList();
        int size = elements.size();
        for (String element : given) {
            switch (command.getFirst()) {
                case "HSET" -> values.put(element, command.get(command.indexOf(element) + 1));
                case "ZADD" -> values.put(element, command.get(command.indexOf(element) - 1));
                case "XADD" -> values.put(element, command.get(2));
                default -> {}
            }
        }
        return switch (command.getFirst()) {
            case "LPUSH" -> {
                elements.addAll(0, given.reversed());
                yield number(elements.size());
            }
            case "RPUSH", "XADD" -> {
                elements.addAll(given);
                yield command.getFirst().equals("XADD") ? List.of() : number(elements.size());
            }
            case "HSET", "SADD", "ZADD" -> {
                elements.removeAll(given);
                elements.addAll(given);
                elements.sort(null);
                yield number(elements.size() - size);
            }
            case "HDEL", "SREM", "ZREM" -> {
                elements.removeAll(given);
                yield number(size - elements.size());
            }
            case "XDEL" -> number(elements.removeIf(each -> command.getLast().equals(values.get(each))) ? 1 : 0);
            case "LPOP", "ZPOPMIN" -> removeFirst(elements, command.size() > 2 ? lastNumber(command) : 1);
            case "RPOP" -> removeFirst(elements.reversed(), lastNumber(command));
            case "LTRIM" -> {
                removeFirst(elements.reversed(), size - lastNumber(command) - 1);
                yield OK;
            }
            case "XTRIM" ->
                number(removeFirst(elements, size - lastNumber(command)).size());
            case "HLEN" -> number(size);
            case "LRANGE", "HKEYS", "SMEMBERS", "ZRANGE", "XRANGE" -> List.copyOf(elements);
            default -> throw new IllegalArgumentException("the model lacks " + command.getFirst());
        };
    }

    private static List<String> removeFirst(List<String> elements, int count) {
        List<String> removed = new ArrayList<>();
        while (removed.size() < count && !elements.isEmpty()) {
            removed.add(elements.removeFirst());
        }
        return removed;
    }

    private static int lastNumber(List<String> command) {
        return Integer.parseInt(command.getLast());
    }

    private static List<String> number(int number) {
        return List.of(Integer.toString(number));
    }
}
