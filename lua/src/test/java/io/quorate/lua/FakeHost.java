package io.quorate.lua;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.api.Bytes;
import io.quorate.core.redis.Budget;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Reply;
import io.quorate.core.redis.ScriptEngine;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** A host with a few commands whose replies are those of Redis. */
final class FakeHost implements ScriptEngine.Host {

    /** What the real host charges for a short command. */
    private static final int CALL_WORK = 42;

    final Map<Bytes, Bytes> data = new HashMap<>();
    int randomSeed;
    Budget budget = new Budget();
    private boolean mayWrite = true;

    /** Runs a script with the key {@code k} and the arguments {@code a} and {@code 12}, and describes its reply. */
    String eval(String source) {
        try {
            return describe(new LuaEngine()
                    .load(Bytes.utf8(source))
                    .run(List.of(Bytes.utf8("k")), List.of(Bytes.utf8("a"), Bytes.utf8("12")), this));
        } catch (CommandException rejected) {
            return describe(rejected.reply());
        }
    }

    /** Describes a reply on one line, with RESP3's type markers. */
    static String describe(Reply reply) {
        return switch (reply) {
            case Reply.Bulk(Bytes bytes) -> quote(bytes.toArray());
            case Reply.Int(long number) -> Long.toString(number);
            case Reply.Simple(String text) -> "+" + text;
            case Reply.ErrorReply(String text) -> "-" + text.replaceAll("script: [0-9a-f]{40}", "script: SHA");
            case Reply.Null _, Reply.NullArray _ -> "nil";
            case Reply.Bool(boolean value) -> value ? "#t" : "#f";
            case Reply.DoubleReply(String text) -> "," + text;
            case Reply.BigNumber(String digits) -> "(" + digits;
            case Reply.Verbatim(String text) -> "=" + quote(text.getBytes(UTF_8));
            case Reply.Array(List<Reply> items) -> describe(items);
            case Reply.SetReply(List<Reply> items) -> "~" + describe(items);
            case Reply.Push(List<Reply> items) -> ">" + describe(items);
            case Reply.MapReply(var pairs) -> "%" + describe(Reply.flattened(pairs));
            case Reply.NestedMap(var pairs) -> "%" + describe(Reply.flattened(pairs));
            case Reply.PairArray(var pairs) -> describe(Reply.nested(pairs));
            case Reply.Versioned both -> describe(both.resp3());
        };
    }

    private static String describe(List<Reply> items) {
        return items.stream().map(FakeHost::describe).collect(Collectors.joining(" ", "[", "]"));
    }

    private static String quote(byte[] bytes) {
        StringBuilder text = new StringBuilder("'");
        for (byte each : bytes) {
            text.append(
                    each >= ' ' && each < 0x7f
                            ? Character.toString(each)
                            : "\\x" + HexFormat.of().toHexDigits(each));
        }
        return text.append("'").toString();
    }

    @Override
    public Reply call(List<Bytes> argv) {
        budget.charge(CALL_WORK);
        return switch (argv.getFirst().toString().toUpperCase(Locale.ROOT)) {
            case "ECHO" -> new Reply.Bulk(argv.get(1));
            case "GET" -> value(argv.get(1));
            case "MGET" ->
                new Reply.Array(argv.stream().skip(1).map(this::value).toList());
            case "EXISTS" -> Reply.flag(data.containsKey(argv.get(1)));
            case "SET" -> store(argv.get(1), argv.get(2));
            // As if the hash were {f: v}, the set {m}, and the score 1.5.
            case "HGETALL" -> new Reply.MapReply(List.of(Map.entry(Reply.bulk("f"), Reply.bulk("v"))));
            case "SMEMBERS" -> new Reply.SetReply(List.of(Reply.bulk("m")));
            case "ZSCORE" -> new Reply.DoubleReply("1.5");
            default -> new Reply.ErrorReply("ERR Unknown Redis command called from script");
        };
    }

    private Reply value(Bytes key) {
        Bytes value = data.get(key);
        return value == null ? Reply.NULL : new Reply.Bulk(value);
    }

    private Reply store(Bytes key, Bytes value) {
        if (!mayWrite) {
            return new Reply.ErrorReply("ERR Write commands are not allowed from read-only scripts.");
        }
        data.put(key, value);
        return Reply.OK;
    }

    @Override
    public Optional<Boolean> isAllowed(List<Bytes> argv) {
        return argv.getFirst().toString().equals("get") ? Optional.of(true) : Optional.empty();
    }

    @Override
    public void forbidWrites() {
        mayWrite = false;
    }

    @Override
    public int randomSeed() {
        return randomSeed;
    }

    @Override
    public Budget budget() {
        return budget;
    }
}
