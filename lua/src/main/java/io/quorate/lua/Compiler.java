package io.quorate.lua;

import static io.quorate.lua.Values.NIL;

import io.quorate.core.redis.Budget;
import io.quorate.core.redis.CommandException;
import io.quorate.lua.Lexer.Kind;
import io.quorate.lua.Lexer.Token;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.luaj.vm2.Lua;
import org.luaj.vm2.LuaValue;
import org.luaj.vm2.compiler.LuaC;

/**
 * Compiles a script with LuaJ's compiler, which reads it from this stream one token at a time.
 *
 * <p>LuaJ implements Lua 5.2, folds constants with its own arithmetic, and keeps them in hash tables whose keys a script
 * could make collide. So the {@link Lexer} reads the source, and LuaJ sees a numbered placeholder for each name and literal.
 * The stream also limits the constructs for which LuaJ needs quadratic time or unbounded recursion.
 */
final class Compiler extends InputStream {

    /**
     * The limits of a script.
     *
     * @param tokens each counts once more for each function around it, as name resolution does
     * @param branches the uses of {@code and}, {@code or}, {@code elseif} and {@code break}, each of which extends a list of jumps
     */
    record Bounds(int tokens, int branches) {
        static final Bounds ON_LOOP = new Bounds(50_000, 2_000);
        static final Bounds LONG_REQUEST = new Bounds(1_000_000, 20_000);
    }

    /** A script exceeds its {@link Bounds}, or the work for its numbers. */
    static final class OutOfBounds extends Exception {
        OutOfBounds(String message) {
            super(message, null, false, false);
        }

        CommandException error() {
            return CommandException.limit(String.valueOf(getMessage()));
        }
    }

    /** An instruction can address no more constants, and LuaJ does not check that. It adds nil and the booleans. */
    private static final int MAX_LITERALS = Lua.MAXARG_Bx - 8;

    /** The limit of the commas in unfinished lists other than table constructors. */
    private static final int MAX_COMMAS = 300;

    /** What a running script is charged for compiling a chunk, and for each of its tokens. */
    private static final int CHUNK_WORK = 1_500;

    private static final int TOKEN_WORK = 40;

    private static final String PLACEHOLDER = "v";

    /** Lua 5.1 gives a variadic function its extra arguments in this variable too. */
    private static final String ARG = "arg";

    private static final Pattern MENTIONS_ARG = Pattern.compile("\\barg\\b");

    private static final Builtin PACK_ARG = new Builtin(new Meter(new Budget(), 0), call -> {
        Table arg = new Table(call.meter, call.count(), 1);
        for (int position = 1; position <= call.count(); position++) {
            arg.putItem(position, call.at(position));
        }
        arg.put("n", (double) call.count());
        return arg;
    });

    /** The tokens after which a string literal would be read as the argument of a call. */
    private static final Set<String> PREFIX_ENDS = Set.of(")", "]", "}");

    /** An open bracket or block, and the counts outside it. */
    private record Scope(String opener, int commas, int functions) {}

    private final Lexer lexer;
    private final Bounds bounds;
    private final String chunk;
    private final boolean mentionsArg;
    private final List<Object> literals = new ArrayList<>();
    private final Map<Object, String> placeholders = new HashMap<>();
    private final Deque<Scope> scopes = new ArrayDeque<>(List.of(new Scope("", 0, 0)));
    private Token token = Lexer.END;
    private Token previous = Lexer.END;
    private String pending = "";
    private int pendingPosition;
    private int line = 1;
    private int tokens;
    private int branches;
    private int commas;
    private int functions;
    private boolean isInParameters;
    private boolean isTooLarge;
    private boolean isOutOfBounds;

    private Compiler(String source, String chunk, Meter meter, Bounds bounds) {
        this.bounds = bounds;
        this.lexer = new Lexer(source, chunk, meter);
        this.chunk = chunk;
        this.mentionsArg = MENTIONS_ARG.matcher(source).find();
    }

    static Bytecode compile(String source, Bounds bounds, Budget budget) throws CommandException, OutOfBounds {
        Compiler compiler = new Compiler(source, "user_script", new Meter(budget, 0), bounds);
        try {
            return compiler.compile();
        } catch (LuaError error) {
            String message = "ERR Error compiling script (new function): "
                    + Values.toLine(error.value().toString());
            if (compiler.isOutOfBounds) {
                throw new OutOfBounds(message);
            }
            throw compiler.isTooLarge ? CommandException.limit(message) : new CommandException(message);
        }
    }

    /** Compiles for a running script, at its expense. A syntax error is a {@link LuaError}. */
    static Bytecode compile(String source, String chunk, Meter meter) throws OutOfBounds {
        meter.charge(CHUNK_WORK + 2L * source.length());
        meter.allocateString(source.length());
        Compiler compiler = new Compiler(source, chunk, meter, Bounds.ON_LOOP);
        try {
            return compiler.compile();
        } catch (LuaError error) {
            if (compiler.isTooLarge) {
                throw new OutOfBounds(Values.toLine(error.value().toString()));
            }
            throw error;
        } finally {
            meter.charge((long) TOKEN_WORK * compiler.tokens + (long) compiler.branches * compiler.branches / 4);
            meter.allocate((long) Meter.OBJECT_BYTES * compiler.tokens);
        }
    }

    private Bytecode compile() {
        try {
            return new Bytecode(LuaC.instance.compile(this, "="), this::literal, chunk);
        } catch (org.luaj.vm2.LuaError error) {
            throw lexer.error(reword(String.valueOf(error.getMessage())), token.text());
        } catch (Meter.Exceeded _) {
            throw outOfBounds("script has too many numbers");
        } catch (LuaError error) {
            throw error;
        } catch (IOException | RuntimeException _) {
            // LuaJ fails with a NullPointerException while it reports one of these limits.
            throw tooLarge("script has more than 200 local variables in scope or 255 upvalues");
        }
    }

    private LuaError tooLarge(String message) {
        isTooLarge = true;
        return lexer.error(message, token.text());
    }

    private LuaError outOfBounds(String message) {
        isOutOfBounds = true;
        return tooLarge(message);
    }

    private String reword(String message) {
        String problem = message.replaceFirst("^.*?:\\d+: ", "");
        if (problem.startsWith("unexpected symbol")
                || (problem.equals("syntax error") && previous.text().equals(")"))) {
            return "unexpected symbol";
        }
        if (problem.contains("'break' for <goto>")) {
            return "no loop to break";
        }
        return problem.equals("syntax error") ? "'=' expected" : problem.replace("<eos>", "<eof>");
    }

    private Object literal(LuaValue constant) {
        if (constant.isnil() || constant.isboolean()) {
            return constant.isnil() ? NIL : constant.toboolean();
        }
        String text = constant.tojstring();
        return text.startsWith(PLACEHOLDER) ? literals.get(Integer.parseInt(text, 1, text.length(), 10)) : text;
    }

    @Override
    public int read(byte[] target, int offset, int length) {
        throw new UnsupportedOperationException("LuaJ reads single bytes");
    }

    /** A space follows each token, so that LuaJ's lookahead of one character does not advance the lexer. */
    @Override
    public int read() {
        if (pendingPosition == pending.length()) {
            previous = token;
            token = lexer.next();
            if (token.kind() == Kind.END) {
                return -1;
            }
            count();
            pending = translate().concat(declareArg()).concat(" ");
            pendingPosition = 0;
        }
        if (line < lexer.line()) {
            line++;
            return '\n';
        }
        return pending.charAt(pendingPosition++);
    }

    private String translate() {
        return switch (token.kind()) {
            // The compiler itself declares the parameter "self".
            case NAME -> token.text().equals("self") ? "self" : placeholder(token.value());
            case STRING -> quotedPlaceholder();
            case NUMBER -> endsPrefix(previous) ? "0" : quotedPlaceholder();
            // LuaJ would skip a control character, and a first line that starts with "#".
            case SYMBOL, END ->
                token.text().startsWith("char(") || (tokens == 1 && token.text().equals("#")) ? "?" : token.text();
        };
    }

    /** Returns the statement that must follow the parameters of a variadic function, or nothing. */
    private String declareArg() {
        boolean endsParameters = isInParameters && token.text().equals(")");
        isInParameters = (isInParameters && !endsParameters) || token.text().equals("function");
        return endsParameters && mentionsArg && previous.text().equals("...")
                ? " local " + placeholder(ARG) + " = ('" + placeholder(PACK_ARG) + "')(...);"
                : "";
    }

    /** A number after such a token is a syntax error, and must remain one. */
    private static boolean endsPrefix(Token token) {
        return token.kind() == Kind.NAME || token.kind() == Kind.STRING || PREFIX_ENDS.contains(token.text());
    }

    private String quotedPlaceholder() {
        return "'".concat(placeholder(token.value())).concat("'");
    }

    private String placeholder(Object literal) {
        return placeholders.computeIfAbsent(literal, value -> {
            literals.add(value);
            return PLACEHOLDER.concat(Integer.toString(literals.size() - 1));
        });
    }

    private void count() {
        tokens += 1 + functions;
        Scope scope = scopes.getFirst();
        switch (token.kind() == Kind.SYMBOL ? token.text() : "") {
            case "and", "or", "elseif", "break" -> branches++;
            case "," -> commas += scope.opener().equals("{") ? 0 : 1;
            case "=", "local", "return" -> commas = scope.commas();
            case "(", "[", "{", "do", "if", "repeat", "function" -> {
                scopes.push(new Scope(token.text(), commas, functions));
                functions += token.text().equals("function") ? 1 : 0;
            }
            case ")", "]", "}", "end", "until" -> {
                commas = scope.commas();
                functions = scope.functions();
                if (scopes.size() > 1) {
                    scopes.pop();
                }
            }
            default -> {}
        }
        if (tokens > bounds.tokens()) {
            throw outOfBounds("script has more than " + bounds.tokens() + " tokens");
        }
        if (branches > bounds.branches()) {
            throw outOfBounds("script has more than " + bounds.branches() + " uses of and, or, elseif and break");
        }
        if (literals.size() > MAX_LITERALS) {
            throw tooLarge("script has more than " + MAX_LITERALS + " different names and literals");
        }
        if (commas > MAX_COMMAS) {
            throw tooLarge("function or expression too complex");
        }
    }
}
