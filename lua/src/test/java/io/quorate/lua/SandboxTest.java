package io.quorate.lua;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.core.redis.Reply;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SandboxTest {

    /** Half of a thread's default stack. */
    private static final long STACK_BYTES = 512 << 10;

    /** Far more than any script needs, even under load; work that is not charged takes longer still. */
    private static final long MAX_CPU_NANOS = TimeUnit.SECONDS.toNanos(2);

    private static String eval(String script) {
        return new FakeHost().eval(script);
    }

    private static String evalOnSmallStack(String script, FakeHost host) throws Exception {
        FutureTask<String> run = new FutureTask<>(() -> {
            String reply = host.eval(script);
            assertThat(ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime())
                    .as(script)
                    .isLessThan(MAX_CPU_NANOS);
            return reply;
        });
        Thread.ofPlatform().daemon().stackSize(STACK_BYTES).start(run);
        return run.get(1, TimeUnit.MINUTES);
    }

    private static String numbered(int count, IntFunction<String> part) {
        return IntStream.range(0, count).mapToObj(part).collect(Collectors.joining());
    }

    @Test
    void everyRunawayScriptExceedsItsBudget() throws Exception {
        List<String> scripts = ScriptFiles.lines("runaway-scripts.txt");
        assertThat(scripts).isNotEmpty();
        for (String script : scripts) {
            FakeHost host = new FakeHost();
            assertThat(evalOnSmallStack(script, host)).as(script).endsWith("; nothing was changed");
            assertThat(host.budget().isExceeded()).as(script).isTrue();
        }
    }

    @Test
    void noCommandRunsAfterTheBudgetIsExceeded() {
        FakeHost host = new FakeHost();
        host.eval("pcall(string.rep, 'x', 1e9) redis.call('set', 'k', 1)");
        assertThat(host.data).isEmpty();
    }

    @Test
    void pcallDoesNotCatchAnExceptionOfTheHost() {
        // The fake host throws when an argument is missing.
        assertThatThrownBy(() -> eval("pcall(redis.pcall, 'get')")).isInstanceOf(IndexOutOfBoundsException.class);
    }

    @Test
    void heavyScriptsFitIntoTheBudget() {
        assertThat(eval("for i = 1, 10000 do redis.call('set', 'key:' .. i, i) end return 1"))
                .isEqualTo("1");
        assertThat(
                        eval(
                                "local t = {} for i = 1, 10000 do t[i] = i * 7919 % 10007 end table.sort(t, function(a, b) return a > b end) return t[1]"))
                .isEqualTo("10006");
        String record =
                "{\"id\":12345,\"name\":\"some name here\",\"email\":\"someone@example.com\",\"tags\":[\"a\",\"b\"],\"ok\":true,\"n\":1.5},";
        String json = "local json = '[' .. ('" + record + "'):rep(10000) .. '1]' ";
        assertThat(eval(json + "return {#json, #cjson.decode(json)}")).isEqualTo("[1020003 10001]");
        assertThat(eval("local r, t = cjson.decode(('" + record
                        + "'):sub(1, -2)), {} for i = 1, 10000 do t[i] = r end return #cjson.encode(t)"))
                .isEqualTo("1020001");
    }

    @Test
    void theDeepestReplyFitsIntoATransaction() {
        String nested = "local t = 1 for i = 1, %d do t = {t} end return t";
        assertThat(Replies.MAX_DEPTH).isLessThan(Reply.MAX_DEPTH - 2);
        assertThat(eval(nested.formatted(Replies.MAX_DEPTH)))
                .isEqualTo("[".repeat(Replies.MAX_DEPTH) + 1 + "]".repeat(Replies.MAX_DEPTH));
        assertThat(eval(nested.formatted(Replies.MAX_DEPTH + 1))).contains("reply nests more than");
    }

    @Test
    void jsonNestsToALimit() {
        assertThat(eval("return #cjson.encode(cjson.decode(('['):rep(250) .. (']'):rep(250)))"))
                .isEqualTo("500");
        assertThat(eval("cjson.decode(('['):rep(251))")).contains("decoded more than 250 nested tables");
        assertThat(eval("local t = {} t[1] = t cjson.encode(t)")).contains("encoded more than 250 nested tables");
    }

    @Test
    void theGlobalsAreOnlyTheseAndAllTheirTablesAreReadOnly() {
        assertThat(
                        eval(
                                "local r = {} for name in pairs(_G) do r[#r + 1] = name end table.sort(r) return table.concat(r, ' ')"))
                .isEqualTo(
                        "'ARGV KEYS _G _VERSION assert bit cjson cmsgpack collectgarbage coroutine error gcinfo getmetatable ipairs"
                                + " load loadstring math next os pairs pcall rawequal rawget rawset redis select server setmetatable string struct table tonumber tostring"
                                + " type unpack xpcall'");
        assertThat(eval("""
                local seen, shared, changed = {[KEYS] = true, [ARGV] = true}, 0, 0
                local function visit(t)
                  if type(t) ~= 'table' or seen[t] then return end
                  seen[t], shared = true, shared + 1
                  for _, change in ipairs{
                      function() t[next(t)] = nil end, function() rawset(t, 1, 1) end,
                      function() table.insert(t, 1) end, function() setmetatable(t, nil) end} do
                    changed = changed + (pcall(change) and 1 or 0)
                  end
                  for _, value in pairs(t) do visit(value) end
                  visit(getmetatable(t))
                end
                visit(_G) visit(getmetatable(''))
                return {shared, changed}""")).isEqualTo("[13 0]");
    }

    @Test
    void aRunDoesNotDependOnEarlierRuns() {
        String script = """
                local t, order = {}, {}
                for i = 1, 20 do t[{}] = i t[function() end] = -i end
                for _, i in pairs(t) do order[#order + 1] = i end
                return {order, tostring(t), tostring(type), math.random(1e9), KEYS, redis.call('get', 'k') == false}""";
        FakeHost first = new FakeHost();
        String reply = first.eval(script);
        assertThat(eval("math.randomseed(7) redis.setresp(3) KEYS[1] = 'changed' return 1"))
                .isEqualTo("1");
        FakeHost second = new FakeHost();
        assertThat(second.eval(script)).startsWith("[[").isEqualTo(reply);
        assertThat(second.budget().work()).isEqualTo(first.budget().work());
    }

    @Test
    void theHostSeedsRandomNumbers() {
        FakeHost host = new FakeHost();
        host.randomSeed = 42;
        assertThat(host.eval("return math.random(1e9)"))
                .isEqualTo(eval("math.randomseed(42) return math.random(1e9)"))
                .isNotEqualTo(eval("return math.random(1e9)"));
    }

    @Test
    void compilationIsBounded() throws Exception {
        Map<String, String> problems = Map.of(
                " ".repeat(LargeScript.MAX_SOURCE_BYTES + 1),
                "the script has more than",
                ";".repeat(Compiler.Bounds.ON_LOOP.tokens() + 1),
                "too large",
                "return " + "x or ".repeat(Compiler.Bounds.ON_LOOP.branches() + 1) + "x",
                "too large",
                "local a " + "a,".repeat(10_000) + "a = 1",
                "too complex",
                "return " + "(".repeat(10_000),
                "too many syntax levels",
                numbered(201, index -> "local a" + index + " "),
                "200 local variables",
                "return {" + "5e-324,".repeat(10_000) + "}",
                "too large",
                "\033Lua",
                "unexpected symbol near 'char(27)'");
        for (var problem : problems.entrySet()) {
            assertThat(evalOnSmallStack(problem.getKey(), new FakeHost()))
                    .startsWith("-ERR ")
                    .contains(problem.getValue());
        }
    }

    @Test
    void aFunctionMayHaveMoreConstantsThanAnOperandCanName() {
        String constants = "local t = {" + numbered(300, index -> "k" + index + "=" + index + ",") + "} ";
        assertThat(
                        eval(
                                constants
                                        + "local o, z = {m = function(_, x) return x end} return {t.k299 == 299, t.k5 + 1000, o:m(7777), z == nil, z == true or 5, type(t)}"))
                .isEqualTo("[1 1005 7777 1 5 'table']");
    }
}
