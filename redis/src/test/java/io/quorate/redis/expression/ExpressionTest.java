package io.quorate.redis.expression;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.core.redis.CommandException;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExpressionTest {
    private static final Map<Bytes, Value> ROW = Map.of(
            Bytes.utf8("n"), new Value.Numeric(7),
            Bytes.utf8("s"), new Value.Text(Bytes.utf8("Hello")),
            Bytes.utf8("a.b"), new Value.Text(Bytes.utf8("12")),
            Bytes.utf8("nothing"), Value.NULL,
            Bytes.utf8("large"), new Value.Text(Bytes.utf8("a".repeat(1 << 20))));

    @ParameterizedTest
    @CsvSource(delimiterString = " => ", quoteCharacter = '`', textBlock = """
            1 + 2 * 3 => 7
            10 - 4 - 3 => 3
            2 ^ 3 ^ 2 => 512
            -2 ^ 2 => 4
            @n-1 => 6
            @n % 4 => 3
            @a\\.b / 8 => 1.5
            @n / 0 => nan
            (-1) ^ inf => 1
            2 / 3 => 0.666666666667
            1e-5 => 1e-05
            1e19 => 1e+19
            1234567890123.5 => 1.23456789012e+12
            637387878524969984 * 10 => 6373878785249699840
            ceil(-0.5) => 0
            1 || 0 && 0 => 1
            !@n == 8 => 1
            !0 && 0 => 0
            '10' < '9' => 1
            '10' < 9 => 0
            @s == 1 => 0
            @nothing == NULL => 1
            NULL < -inf => 1
            exists(@missing) && @missing > 1 => 0
            !exists(@nothing) => 1
            case(exists(@missing), @missing, 'none') => none
            """)
    void operatorsHaveTheirPrecedence(String expression, String expected) throws CommandException {
        assertThat(print(evaluate(expression))).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " => ", quoteCharacter = '`', textBlock = """
            log2(2 ^ 29) == 29 => 1
            log(0) => -inf
            sqrt(@s) => nan
            UPPER('aé{z') => Aé{Z
            lower(@s) => hello
            lower(@n) => null
            startswith(@s, 'He') => 1
            contains('aabaabaab', 'aabaab') => 2
            contains(@s, '') => 6
            contains(@large, format('%sb', substr(@large, 0, 500000))) => 0
            strlen('é\\'') => 3
            substr(@s, 1, -1) => ell
            substr(@s, -2, 100) => lo
            strlen(substr(@s, -6, 2)) => 0
            format('%s%% of %s', @n, NULL) => 7% of (null)
            split(' a, b ,,c') => [a|b|c]
            split('xay-b', '-', 'xy') => [a|b]
            to_number('1e3') + strlen(to_str(1.5)) => 1003
            timefmt(1709210096) => 2024-02-29T12:34:56Z
            timefmt(1707182096, '%a %B %e %y, %I:%M %p %j %z %s') => Tue February  6 24, 01:14 AM 037 +0000 1707182096
            timefmt(@s) => null
            parsetime('2024-02-29T12:34:56Z', '%FT%TZ') => 1709210096
            parsetime('20240229', '%Y%m%d') => 1709164800
            parsetime('6 february 24 1:14 pm +01:00', '%d %b %y %I:%M %p %z') => 1707225240
            parsetime('2024-13-01', '%F') => null
            minute(1709210096) => 1709210040
            hour(1709210096) => 1709208000
            day(1709210096) => 1709164800
            month(1709210096) => 1706745600
            year(1709210096) => 2024
            dayofweek(1709424000) => 0
            dayofmonth(1709210096) => 29
            dayofyear(1709210096) => 59
            monthofyear(1709210096) => 1
            day(-1) => null
            geodistance('13.361389,38.115556', 15.087269, 37.502669) => 166274.26
            geodistance(@s, '1,2') => nan
            """)
    void aFunctionHasItsValue(String expression, String expected) throws CommandException {
        assertThat(print(evaluate(expression))).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " => ", quoteCharacter = '`', textBlock = """
            1 + => Syntax error at offset 3
            1 2 => Syntax error at offset 2 near '2'
            'open => Syntax error
            -@n => Syntax error
            price => Unknown symbol 'price'
            round(1) => Unknown function name 'round'
            substr(@s) => Function 'substr' expects 3 arguments, but got 1
            matched_terms() => 'matched_terms' is not supported
            @missing + 1 => consider using EXISTS if applicable for missing
            @s * 2 => Could not convert value to a number
            @s < 2 => Error converting string 'Hello' to number
            strlen(@n) => Invalid type for argument 0 in function 'strlen'
            format('%s') => Not enough arguments for format
            format('%d', 1) => Unknown format specifier
            timefmt(0, '%Q') => '%Q' is not supported
            """)
    void anInvalidExpressionIsRejected(String expression, String error) {
        assertRejected(expression, error);
    }

    @Test
    void theSizeOfAnExpressionAndOfItsResultsIsLimited() throws CommandException {
        assertThat(print(evaluate("1" + "+1".repeat(2_047)))).isEqualTo("2048");
        assertRejected("1" + "+1".repeat(2_048), "more than 2048 operands");
        for (String opening : List.of("(", "!", "abs(", "2^")) {
            assertRejected(opening.repeat(100_000), "nested more than 128");
        }
        assertRejected(" ".repeat(1 << 20) + "1", "longer than");
        assertRejected("format('" + "%s".repeat(17) + "'" + ",@large".repeat(17) + ")", "computes more than");
        assertRejected("0" + "+strlen(upper(@large))".repeat(17), "computes more than");
    }

    @Test
    void aRandomExpressionHasAValueOrIsRejected() {
        Random random = new Random(Long.getLong("quorate.seed", 0));
        int evaluated = 0;
        int rounds = 30_000;
        for (int round = 0; round < rounds; round++) {
            StringBuilder text = new StringBuilder(randomExpression(random, random.nextInt(4)));
            if (random.nextInt(5) == 0) {
                text.setCharAt(random.nextInt(text.length()), (char) random.nextInt(256));
                text.setLength(1 + random.nextInt(text.length()));
            }
            try {
                assertThat(evaluate(text.toString()).toReply()).isNotNull();
                evaluated++;
            } catch (CommandException rejected) {
                assertThat(rejected.getMessage()).doesNotContain("\n", "\r");
            } catch (RuntimeException bug) {
                throw new AssertionError(text.toString(), bug);
            }
        }
        assertThat(evaluated).isBetween(rounds / 4, rounds - rounds / 10);
    }

    private static String randomExpression(Random random, int depth) {
        if (depth == 0) {
            String[] leaves =
                    ("0 1 -1 -3 0.5 1e16 -1e16 1e308 -inf 2147483648 -2147483649 5e-324 NULL @n @s @nothing @missing"
                                    + " '' '1,2' '%s%' '99999999999999999999' '2024-02-31' '%F' '%s%Y%e%z'")
                            .split(" ", -1);
            return random.nextInt(6) == 0
                    ? "'%" + (char) random.nextInt('A', 'z') + "%" + (char) random.nextInt('A', 'z') + "'"
                    : pick(random, leaves);
        }
        if (random.nextInt(3) == 0) {
            return randomExpression(random, depth - 1)
                    + pick(random, Operator.values()).symbol
                    + randomExpression(random, depth - 1);
        }
        Builtin function = pick(random, Builtin.values());
        return IntStream.range(0, random.nextInt(function.minArguments, Math.min(4, function.maxArguments) + 1))
                .mapToObj(_ -> randomExpression(random, random.nextInt(depth)))
                .collect(Collectors.joining(",", function + "(", ")"));
    }

    private static <T> T pick(Random random, T[] choices) {
        return choices[random.nextInt(choices.length)];
    }

    private static void assertRejected(String expression, String error) {
        assertThatThrownBy(() -> evaluate(expression))
                .isInstanceOf(CommandException.class)
                .hasMessageContaining(error);
    }

    private static Value evaluate(String expression) throws CommandException {
        return Expression.parse(Bytes.utf8(expression)).evaluate(ROW::get);
    }

    private static String print(Value value) {
        return switch (value) {
            case Value.Null _ -> "null";
            case Value.Array(List<Value> items) ->
                items.stream().map(ExpressionTest::print).collect(Collectors.joining("|", "[", "]"));
            case Value.Numeric _, Value.Text _ -> value.toText().toString();
        };
    }
}
