package io.quorate.lua;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.core.Checksums;
import io.quorate.core.redis.CommandException;
import io.quorate.core.redis.Reply;
import io.quorate.core.redis.ScriptEngine.Program;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LuaEngineTest {

    private final LuaEngine engine = new LuaEngine();

    private Program load(String source) throws CommandException {
        return engine.load(Bytes.utf8(source));
    }

    @Test
    void aScriptIsCompiledOnceAndFoundByItsDigestUntilAFlush() throws CommandException {
        Program program = load("return 1");
        assertThat(program.sha1()).isEqualTo(Bytes.utf8("e0e1f9fabfc9d4800c877a703b823ac0578ff8db"));
        assertThat(load("return 1")).isSameAs(program);
        assertThat(engine.find(program.sha1())).containsSame(program);
        engine.flush();
        assertThat(engine.find(program.sha1())).isEmpty();
        assertThat(program.run(List.of(), List.of(), new FakeHost())).isEqualTo(Reply.ONE);
    }

    @Test
    void stringsWithTheSameHashCodeStayDistinct() {
        assertThat(new FakeHost().eval("""
                redis.call('SET', 'Aa', 'BB')
                redis.call('SET', 'BB', 'Aa')
                return redis.call('MGET', 'Aa', 'BB')
                """)).isEqualTo("['BB' 'Aa']");
    }

    @Test
    void aCallSeesNoRegistersOfAnEarlierCallAndChangesNoneThatWereCaptured() {
        assertThat(new FakeHost().eval("""
                local function keep(x) return function() return x end end
                local function second(a, b) return b end
                local one, two = keep(1), keep(2)
                return {second(3, 4), second(5) or 0, one(), two()}
                """)).isEqualTo("[4 0 1 2]");
    }

    @Test
    void aScriptThatDoesNotCompileIsNotCached() {
        assertThatThrownBy(() -> load("return +")).isInstanceOf(CommandException.class);
        assertThat(engine.find(Bytes.utf8(Checksums.sha1Hex(Bytes.utf8("return +")))))
                .isEmpty();
    }

    @Test
    void theLeastRecentlyUsedScriptIsEvicted() throws CommandException {
        Program loadedAgain = load("return 'a'");
        Program found = load("return 'b'");
        Program unused = load("return 'c'");
        for (int count = 3; count < LuaEngine.MAX_CACHED_SCRIPTS; count++) {
            load("return " + count);
        }
        load("return 'a'");
        assertThat(engine.find(found.sha1())).isPresent();
        load("return 'd'");
        assertThat(engine.find(unused.sha1())).isEmpty();
        assertThat(engine.find(loadedAgain.sha1())).isPresent();
        assertThat(engine.find(found.sha1())).isPresent();
    }

    @Test
    void generatedScriptsDoNotEvictOneThatIsKept() throws CommandException {
        Program kept = load("return 'a'");
        engine.keep(kept);
        for (int count = 0; count <= LuaEngine.MAX_CACHED_SCRIPTS; count++) {
            load("return " + count);
        }
        assertThat(engine.find(kept.sha1())).isPresent();
        engine.flush();
        assertThat(engine.find(kept.sha1())).isEmpty();
    }

    @Test
    void theCachedSourcesAreLimitedInSize() throws CommandException {
        List<Program> programs = new ArrayList<>();
        for (int count = 0; count <= LuaEngine.MAX_CACHED_BYTES / Script.MAX_SOURCE_BYTES; count++) {
            String statement = "return " + count;
            programs.add(load(statement + " ".repeat(Script.MAX_SOURCE_BYTES - statement.length())));
        }
        assertThat(programs)
                .filteredOn(program -> engine.find(program.sha1()).isEmpty())
                .containsExactly(programs.getFirst());
    }
}
