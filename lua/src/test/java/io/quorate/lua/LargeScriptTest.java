package io.quorate.lua;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.core.redis.Budget;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.ScriptEngine.Program;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LargeScriptTest {
    private static FakeHost inLongRequest() {
        FakeHost host = new FakeHost();
        host.budget = new Budget(new Budget.Allowance() {
            @Override
            public long maxWork() {
                return 500_000_000;
            }

            @Override
            public boolean reserve(long bytes) {
                return true;
            }

            @Override
            public boolean isCancelled() {
                return false;
            }
        });
        return host;
    }

    private static FakeHost onLoop(boolean mayBecomeLong) {
        FakeHost host = new FakeHost();
        host.budget.mayBecomeLong(mayBecomeLong);
        return host;
    }

    private static String repeated(int count, IntFunction<String> part) {
        return IntStream.range(0, count).mapToObj(part).collect(Collectors.joining());
    }

    @Test
    void aLongRequestRunsScriptsWithMuchDataOrManyStatementsOrBranches() {
        assertThat(inLongRequest().eval("return #'" + "x".repeat(1 << 20) + "'"))
                .isEqualTo("1048576");
        assertThat(inLongRequest().eval("local t = {" + repeated(100_000, n -> n + ",") + "} return {#t, t[99999]}"))
                .isEqualTo("[100000 99998]");
        assertThat(inLongRequest()
                        .eval(repeated(10_000, n -> "redis.call('SET', 'k" + n + "', 'v" + n + "') ")
                                + "return redis.call('GET', 'k9999')"))
                .isEqualTo("'v9999'");
        assertThat(inLongRequest()
                        .eval("local n = 4321 if false then "
                                + repeated(5_000, n -> "elseif n == " + n + " then return " + 2 * n + " ") + "end"))
                .isEqualTo("8642");
    }

    @Test
    void itsErrorsAndLimitsAreReportedByItsRun() {
        assertThat(inLongRequest().eval(" ".repeat(1 << 20) + "return +")).startsWith("-ERR Error compiling script");
        assertThat(inLongRequest().eval(";".repeat(1_000_001))).contains("more than 1000000 tokens");
        assertThat(inLongRequest().eval("return " + "x or ".repeat(20_001) + "x"))
                .contains("more than 20000 uses");
        assertThat(inLongRequest().eval("return {" + repeated(270_000, n -> n + ",") + "}"))
                .contains("different names and literals");
        assertThat(inLongRequest().eval("#!lua name=large\n" + " ".repeat(1 << 20)))
                .contains("the library has more than");
    }

    @Test
    void theEventLoopNeverCompilesItButRunsItOnceItIsCompiled() throws CommandException {
        Program program = new LuaEngine().load(Bytes.utf8(" ".repeat(1 << 20) + "return 1"));
        FakeHost first = onLoop(true);
        program.run(List.of(), List.of(), first);
        assertThat(first.budget.isSpent()).isTrue();

        for (FakeHost host : List.of(inLongRequest(), onLoop(true))) {
            assertThat(FakeHost.describe(program.run(List.of(), List.of(), host)))
                    .isEqualTo("1");
        }
        assertThat(FakeHost.describe(program.run(List.of(), List.of(), onLoop(false))))
                .contains("span partitions");
    }
}
