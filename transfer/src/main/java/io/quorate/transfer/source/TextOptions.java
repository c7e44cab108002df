package io.quorate.transfer.source;

import java.util.function.Predicate;

/**
 * How an input is imported if it turns out to be CSV or JSON.
 *
 * @param ignores is given the name of each unknown column or member, which is an error unless it returns true
 */
public record TextOptions(Quotes quotes, Predicate<String> ignores) {
    public static final TextOptions DEFAULT = new TextOptions(Quotes.AUTO, _ -> false);
}
