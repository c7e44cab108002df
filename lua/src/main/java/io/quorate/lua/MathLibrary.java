package io.quorate.lua;

import static io.quorate.lua.Values.NONE;
import static io.quorate.lua.Values.multipleValues;

import io.quorate.lua.Builtin.Call;
import java.util.function.DoubleUnaryOperator;

/** The table {@code math}. It uses {@link StrictMath}, whose results are the same on every machine. */
final class MathLibrary {

    private static final int TRANSCENDENTAL_WORK = 32;

    private MathLibrary() {}

    static Table create(Meter meter) {
        Table math = new Table(meter);
        math.put("pi", Math.PI);
        math.put("huge", Double.POSITIVE_INFINITY);
        math.define("abs", call -> Math.abs(call.number(1)));
        math.define("ceil", call -> Math.ceil(call.number(1)));
        math.define("floor", call -> Math.floor(call.number(1)));
        math.define("sqrt", call -> Math.sqrt(call.number(1)));
        math.define("deg", call -> call.number(1) / (Math.PI / 180));
        math.define("rad", call -> call.number(1) * (Math.PI / 180));
        math.define("min", call -> extreme(call, -1));
        math.define("max", call -> extreme(call, 1));
        math.define("pow", call -> call.machine.operators.power(call.number(1), call.number(2)));
        math.define("ldexp", call -> Math.scalb(call.number(1), (int) call.integer(2)));
        math.define("frexp", MathLibrary::splitExponent);
        math.define("modf", MathLibrary::splitFraction);
        math.define("fmod", MathLibrary::remainder);
        math.put("mod", math.get("fmod"));
        math.define("random", MathLibrary::random);
        math.define("randomseed", call -> {
            call.machine.seedRandom((int) call.integer(1));
            return NONE;
        });
        math.define("atan2", call -> {
            call.meter.charge(TRANSCENDENTAL_WORK);
            return StrictMath.atan2(call.number(1), call.number(2));
        });
        math.define("exp", transcendental(StrictMath::exp));
        math.define("log", transcendental(StrictMath::log));
        math.define("log10", transcendental(StrictMath::log10));
        math.define("sin", transcendental(StrictMath::sin));
        math.define("cos", transcendental(StrictMath::cos));
        math.define("tan", transcendental(StrictMath::tan));
        math.define("asin", transcendental(StrictMath::asin));
        math.define("acos", transcendental(StrictMath::acos));
        math.define("atan", transcendental(StrictMath::atan));
        math.define("sinh", transcendental(StrictMath::sinh));
        math.define("cosh", transcendental(StrictMath::cosh));
        math.define("tanh", transcendental(StrictMath::tanh));
        return math;
    }

    private static Builtin.Body transcendental(DoubleUnaryOperator function) {
        return call -> {
            call.meter.charge(TRANSCENDENTAL_WORK);
            return function.applyAsDouble(call.number(1));
        };
    }

    private static Object remainder(Call call) {
        double dividend = call.number(1);
        double divisor = call.number(2);
        call.meter.charge(4 + Math.max(0, Math.getExponent(dividend) - Math.getExponent(divisor)) / 4);
        return dividend % divisor;
    }

    private static Object extreme(Call call, int sign) {
        double extreme = call.number(1);
        for (int position = 2; position <= call.count(); position++) {
            double number = call.number(position);
            extreme = sign * number > sign * extreme ? number : extreme;
        }
        return extreme;
    }

    private static Object splitExponent(Call call) {
        double number = call.number(1);
        if (number == 0 || !Double.isFinite(number)) {
            return multipleValues(number, 0.0);
        }
        int exponent = 1
                + (Math.abs(number) < Double.MIN_NORMAL
                        ? Math.getExponent(number * 0x1p54) - 54
                        : Math.getExponent(number));
        return multipleValues(Math.scalb(number, -exponent), (double) exponent);
    }

    private static Object splitFraction(Call call) {
        double number = call.number(1);
        double integer = number < 0 ? Math.ceil(number) : Math.floor(number);
        return multipleValues(integer, Math.copySign(Double.isInfinite(number) ? 0 : number - integer, number));
    }

    private static Object random(Call call) {
        double fraction = (double) (call.machine.nextRandom() % Integer.MAX_VALUE) / Integer.MAX_VALUE;
        if (call.count() == 0) {
            return fraction;
        }
        if (call.count() > 2) {
            throw call.error("wrong number of arguments");
        }
        int low = call.count() == 1 ? 1 : (int) call.integer(1);
        int high = (int) call.integer(call.count());
        call.check(low <= high, call.count(), "interval is empty");
        return Math.floor(fraction * (high - (double) low + 1)) + low;
    }
}
