package io.quorate.acceptance.integration;

import io.quorate.api.Value;
import io.quorate.redis.rdb.Payload;
import io.quorate.redis.rdb.ValueWriter;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Generates Redis commands, pipelines, transactions and scripts from a seed. A step is sent as one pipeline.
 *
 * <p>Commands come from {@link CommandTemplates}. No key expires during a run, so the replies do not depend on timing.
 */
final class RandomRedisSteps {

    private static final List<String> READS = lines("""
        GET|STRLEN|TYPE <key>
        MGET|EXISTS|TOUCH <key> ?<key> ?<key>
        GETRANGE|SUBSTR <key> <index> <index>
        TTL|PTTL|EXPIRETIME|PEXPIRETIME <key>
        GETBIT <key> <bit>
        BITFIELD_RO <key> ?GET+<type>+<field> ?GET+<type>+<field>|OVERFLOW+SAT|SET+u8+0+1
        PING ?<value>
        ECHO <value>
        DUMP {t}none
        LCS <key> <key> ?LEN|IDX|IDX ?IDX|MINMATCHLEN+2|MINMATCHLEN+<index> ?WITHMATCHLEN
        BITCOUNT <key> ?<index>+<index>|<index>+<index>+BIT|<index>+<index>+BYTE|<index>
        BITPOS <key> 0|1|0|1|2 ?<index>|<index>+<index>|<index>+<index>+BIT|<index>+<index>+BYTE
        """);

    private static final List<String> WRITES = lines("""
        SET|SETNX|GETSET|APPEND <key> <value>
        SET <key> <value>
        SET <key> <value> ?NX|XX ?GET ?EX+<seconds>|PX+<millis>|EXAT+<unix>|PXAT+<unixMillis>|KEEPTTL
        SET <key> <value> NX|XX|KEEPTTL|EX+0|PX+<bad>|EX+<seconds> NX|XX|KEEPTTL|EX+<seconds>|EX
        SETEX <key> <seconds>|0|<bad> <value>
        PSETEX <key> <millis>|-1 <value>
        MSET|MSETNX <key> <value> ?<key>+<value>|<key>+<value>|<key>
        GETDEL|PERSIST <key>
        SETRANGE <key> <index>|536870912 <value>
        INCR|DECR <key>
        INCRBY|DECRBY <key> <integer>
        INCRBYFLOAT <float> 0.5|-2.25|3|1e2|-0|.125|inf|nan|abc|1.5x
        DEL|UNLINK <key>|<float> ?<key>
        EXPIRE <key> <seconds>|<seconds>|-1|0|<bad> ?NX|XX|GT|LT ?XX|GT
        PEXPIRE <key> <millis>|<millis>|-5|9223372036854775807 ?NX|XX|GT|LT
        EXPIREAT <key> <unix>|<unix>|1|9223372036854775807 ?NX|XX|GT|LT|NO
        PEXPIREAT <key> <unixMillis>|<unixMillis>|-1 ?NX|XX|GT|LT
        RENAME|RENAMENX <key> <key>
        RESTORE <key> 0|0|<millis>|-1|x <payload> ?REPLACE ?IDLETIME+5|IDLETIME+-1|FREQ+255|FREQ+256 ?REPLACE|FREQ+x|IDLETIME
        RESTORE <key> 0|1|<unixMillis> <payload> ABSTTL ?REPLACE
        COPY <key> <key> ?REPLACE ?DB+<database>|DB+<database>|DB+999|DB+x|DB
        SETBIT <key> <bit> 0|1|0|1|2
        BITOP AND|OR|XOR|NOT|NAND <key> <key> ?<key> ?<key>
        BITFIELD <key> ?OVERFLOW+WRAP|OVERFLOW+SAT|OVERFLOW+FAIL SET+<type>+<field>+<i63>|INCRBY+<type>+<field>+<integer> ?GET+<type>+<field>
        BITFIELD <key> OVERFLOW SAT|FAIL|NO ?SET+<type>+<field>+<i63> ?INCRBY+<type>+<field>+<integer>
        PUBLISH|SPUBLISH <channel> <value>
        PFADD <counter> ?<value> &<integer>
        PFMERGE <counter> ?<counter> ?<counter>
        GETEX <key> ?PERSIST|EX+<seconds>|PX+<millis>|EXAT+<unix>|PXAT+1|EX+0|KEEPTTL ?PERSIST|EX+<seconds>
        SET <key> <value> IFEQ <value> ?GET|NX|EX+<seconds>
        DELIFEQ <key> <value>
        MSETEX 1+<key>+<value>|2+<key>+<value>+<key>+<value>|0+a+b|9+a+b ?NX|XX ?EX+<seconds>|PXAT+<unixMillis>|KEEPTTL|PX+0
        """);

    /** Commands that are not generated in transactions and scripts. */
    private static final List<String> OTHERS = lines("""
        DBSIZE
        KEYS <key>
        EXEC|DISCARD|UNWATCH
        MOVE <key> 0|1|2|3|999|x
        COPY <key> <key> DB 0|1|2|3 ?REPLACE
        NOSUCH ?<channel> ?<integer>
        OBJECT|MEMORY|CLIENT|CONFIG|COMMAND|SCRIPT|SLOWLOG|PUBSUB|ACL nosuch ?<key>
        OBJECT ENCODING ?{t}none ?{t}none
        MEMORY USAGE ?{t}none ?SAMPLES+5|SAMPLES+-1|SAMPLES+x|SAMPLES
        SLOWLOG GET+-2|GET+x|LEN+1|RESET
        WAIT x+0|0+x|0+-1
        COMMAND GETKEYS GET+<key>|GET+a+b|PING+a|NOSUCH+a|MSET+a+1+b+2|BITOP+OR+a+b|COPY+a+b|EVAL+s+1+a+b|EVAL+s+0
        COMMAND INFO nosuch
        CLIENT GETNAME|SETNAME+one|SETNAME+two|SETNAME|NO-EVICT+maybe
        HELLO 4|x
        EVAL|EVAL_RO return 0|-1|x|2+<key>
        EVALSHA ffffffffffffffffffffffffffffffffffffffff|short 0
        SCRIPT EXISTS ?ffffffffffffffffffffffffffffffffffffffff
        FUNCTION DELETE+library|STATS|LIST|LIST+WITHCODE|LIST+LIBRARYNAME+L*|LIST+LIBRARYNAME+x|LIST+x|FLUSH|KILL|RESTORE+x
        FCALL|FCALL_RO none 0
        """);

    /** What a script returns; {@code r} holds the replies to its calls. */
    private static final List<String> RESULTS = lines("""
        r
        r
        r[1]
        {type(r[1]), type(r[2]), #KEYS, #ARGV}
        {KEYS[1], ARGV[1], tonumber(ARGV[2]), tostring(tonumber(ARGV[2]))}
        {1.9, -1.9, true, false, 'x', nil, 2}
        {ok = 'fine'}
        {{err = 'MINE went wrong'}, redis.status_reply('a b'), redis.error_reply('no')}
        redis.error_reply('MINE ' .. #r)
        {{double = 1.5}, {map = {a = 1}}, {set = {a = true}}, {big_number = '12'}}
        {redis.sha1hex(ARGV[1]), ARGV[1]:upper(), ARGV[1]:reverse(), ARGV[1]:find('%d+'), ARGV[1]:byte(1, 3)}
        string.format('%5.2f %s %q', (tonumber(ARGV[2]) or 0) / 7, (tonumber(ARGV[2]) or 0) / 3, ARGV[1])
        {cjson.encode({ARGV[1], tonumber(ARGV[2])}), cmsgpack.pack(ARGV, #r, 0.5)}
        {bit.tohex(bit.bxor(#ARGV[1], -77)), struct.pack('>I2s', #ARGV[1], 'x')}
        redis.call('INCRBY', KEYS[1], #ARGV[1] * 1000)
        redis.call('NOSUCH')
        redis.pcall('GET')
        redis.pcall('GET', {})
        {pcall(redis.call, 'INCRBY', KEYS[1], ARGV[1])}
        cjson.decode(cjson.encode({ARGV, #r, {}}))
        {cmsgpack.unpack(cmsgpack.pack(ARGV[1], {#r, -300, 70000}))}
        redis.pcall('WATCH', KEYS[1])
        error('stop')
        error({err = 'MINE raised'})
        undefined
        {(function(c) return c.encode_sparse_array(true, 1, #r), c.encode({[3] = 1}) end)(cjson.new())}
        {(function(c) return c.encode_number_precision(#r + 1), c.encode(#ARGV[1] * 70 / 3) end)(cjson.new())}
        {(function(c) return c.encode_invalid_numbers('null'), c.encode({1 / #r}) end)(cjson.new())}
        {(function(c) return c.encode_max_depth(#r), c.decode_max_depth(2), c.decode(c.encode({{{}}})) end)(cjson.new())}
        {redis.pcall('SET', KEYS[1], #ARGV[1] / 3), redis.pcall('GET', KEYS[1])}
        server.call('EXISTS', KEYS[1])
        """);

    private static final Map<String, List<String>> ARGUMENTS = Map.of(
            "<key>",
            List.of("{t}a", "{t}b", "{t}c", "{t}d", "{t}e", "{t}\u00ff\0"),
            "<payload>",
            List.of(payload("7"), payload("text"), payload("text").replace("text", "next"), "x"),
            "<counter>",
            List.of("{t}h1", "{t}h2", "{t}h3"),
            "<float>",
            List.of("{t}float"),
            "<channel>",
            List.of("{t}news", "{t}other"),
            "<bad>",
            List.of("", "x", "1.5", "+1", "01", " 1", "-0", "9223372036854775808"),
            "<value>",
            List.of(
                    "",
                    "0",
                    "7",
                    "-12",
                    "007",
                    "9223372036854775807",
                    "-9223372036854775808",
                    "text",
                    "a\r\nb",
                    "\0\0\0",
                    "\u00ff".repeat(9),
                    "a value that is too long to be embedded ".repeat(4)));

    private final Random random;
    private final CommandTemplates templates;
    private final int database;
    private long times;

    RandomRedisSteps(long seed, int database) {
        this.random = new Random(seed);
        this.templates = new CommandTemplates(random, this::argument);
        this.database = database;
    }

    private static String payload(String value) {
        return new String(Payload.encode(ValueWriter.of(Value.json(value))).toArray(), StandardCharsets.ISO_8859_1);
    }

    private static List<String> lines(String text) {
        return text.lines().toList();
    }

    List<List<String>> next() {
        return switch (random.nextInt(10)) {
            case 0 -> List.of(expand(pick(OTHERS)));
            case 1, 2 -> List.of(command());
            case 3, 4 ->
                IntStream.range(0, 2 + random.nextInt(30))
                        .mapToObj(_ -> command())
                        .toList();
            case 5, 6 -> transaction();
            case 7 ->
                List.of(
                        expand("SET {t}a <value>"),
                        expand("OBJECT ENCODING {t}a"),
                        expand("PFCOUNT <counter> ?<counter> ?<counter>|<key>"));
            case 8 -> random.nextBoolean() ? List.of(script()) : function();
            default -> loadedScript();
        };
    }

    private List<List<String>> transaction() {
        List<List<String>> step = new ArrayList<>();
        if (random.nextBoolean()) {
            step.add(expand("WATCH <key> ?<key>"));
            List<String> command = command();
            // A failed BITFIELD may still extend the value, which is a known difference for WATCH.
            step.add(random.nextInt(8) == 0 || command.contains("FAIL") ? List.of("UNWATCH") : command);
        }
        if (!step.isEmpty() && random.nextInt(4) == 0) {
            step.add(List.of("DEL", step.getFirst().get(1)));
        }
        step.add(List.of("MULTI"));
        for (int count = random.nextInt(6); count > 0; count--) {
            step.add(
                    switch (random.nextInt(20)) {
                        // Unlike Redis and Quorate, Valkey aborts a transaction that contains MULTI or WATCH.
                        case 0 -> expand("UNWATCH|NOSUCH|GET");
                        case 1, 2 -> script();
                        default -> command();
                    });
        }
        step.add(List.of(random.nextInt(10) == 0 ? "DISCARD" : "EXEC"));
        return step;
    }

    private List<String> script() {
        StringBuilder source = new StringBuilder(random.nextInt(4) == 0 ? "redis.setresp(3) " : "");
        source.append("local r = {}\n");
        for (int count = random.nextInt(4); count > 0; count--) {
            String call = command().stream().map(RandomRedisSteps::literal).collect(Collectors.joining(", "));
            source.append("r[#r + 1] = redis." + (random.nextInt(3) == 0 ? "call(" : "pcall(") + call + ")\n");
        }
        List<String> words = expand("EVAL|EVAL|EVAL|EVAL_RO 1 <key> <value> <integer>");
        words.add(1, source + "return " + pick(RESULTS));
        return words;
    }

    private List<List<String>> loadedScript() {
        List<String> call = script();
        String source = call.get(1);
        call.set(0, call.getFirst().replace("EVAL", "EVALSHA"));
        call.set(1, sha1(source));
        return List.of(
                List.of("SCRIPT", "LOAD", source),
                List.of("SCRIPT", random.nextBoolean() ? "SHOW" : "EXISTS", call.get(1)),
                call);
    }

    private List<List<String>> function() {
        List<String> call = script();
        String source =
                "#!lua name=library\nredis.register_function{function_name = 'run', flags = {%s}, callback = function(KEYS, ARGV) %s end}"
                        .formatted(random.nextInt(3) == 0 ? "'no-writes'" : "", call.get(1));
        call.set(0, call.getFirst().replace("EVAL", "FCALL"));
        call.set(1, "run");
        return List.of(List.of("FUNCTION", "LOAD", "REPLACE", source), call);
    }

    private static String sha1(String source) {
        try {
            return HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-1").digest(source.getBytes(StandardCharsets.ISO_8859_1)));
        } catch (NoSuchAlgorithmException missing) {
            throw new IllegalStateException(missing);
        }
    }

    private static String literal(String word) {
        return word.chars()
                .mapToObj(each -> each >= ' ' && each <= '~' ? Character.toString(each) : "\\%03d".formatted(each))
                .collect(Collectors.joining("", "'", "'"));
    }

    /** A few commands are in lower case, or have an argument too few or too many. */
    private List<String> command() {
        if (database > 0 && random.nextInt(30) == 0) {
            return expand("DBSIZE|KEYS+<key>|KEYS+*[a]|SCAN+0+MATCH+*b+COUNT+100");
        }
        return templates.expandWithMistakes(pick(random.nextInt(3) == 0 ? READS : WRITES));
    }

    private List<String> expand(String template) {
        return templates.expand(template);
    }

    private String argument(String word) {
        if (List.of("<index>", "<bit>", "<integer>", "<field>").contains(word) && random.nextInt(30) == 0) {
            return argument("<bad>");
        }
        return switch (word) {
            case "<index>" ->
                Integer.toString(random.nextBoolean() ? random.nextInt(-12, 12) : random.nextInt(-150, 150));
            case "<bit>" -> Integer.toString(random.nextInt(-2, 200));
            case "<field>" ->
                random.nextBoolean() ? "#" + random.nextInt(4) : Integer.toString(random.nextInt(-1, 100));
            case "<type>" ->
                pick(List.of("i", "u")) + pick(List.of(1, 8, 63, 64, random.nextInt(66), random.nextInt(66)));
            case "<integer>" -> Long.toString(random.nextLong() >> pick(List.of(0, 1, 30, 55, 60, 62)));
            case "<i63>" -> Long.toString(random.nextLong() >> pick(List.of(1, 30, 55, 60, 62)));
            case "<database>" -> Integer.toString(database);
            case "<seconds>" -> Long.toString(seconds());
            case "<millis>" -> Long.toString(seconds() * 1_000);
            case "<unix>" -> Long.toString(4_000_000_000L + seconds());
            case "<unixMillis>" -> Long.toString((4_000_000_000L + seconds()) * 1_000 + random.nextInt(1_000));
            default -> ARGUMENTS.containsKey(word) ? pick(ARGUMENTS.get(word)) : word;
        };
    }

    /** Returns TTLs that are days apart, so that GT and LT do not depend on when a command arrives. */
    private long seconds() {
        return (++times * 7_919 % 100_003 + 5) * 200_000;
    }

    private <T> T pick(List<T> choices) {
        return templates.pick(choices);
    }
}
