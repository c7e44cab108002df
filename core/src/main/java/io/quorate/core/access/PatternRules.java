package io.quorate.core.access;

import io.quorate.api.Bytes;
import io.quorate.core.key.Database;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The glob patterns of {@link RedisRules}, from feature level 8: {@code ~*:cache}, {@code %R~a?}, {@code %W~log} and {@code
 * &*.news}. Rules with {@code alldbs} or {@code db=1,16} are a <em>selector</em>, which allows its commands only on its own
 * keys and channels. The numbers are the codes of databases, and {@code alldbs} excludes the sharded database.
 */
public final class PatternRules {
    private static final Pattern KEY = Pattern.compile("(|%R|%W)~(\\S*)");
    private static final Pattern DATABASES = Pattern.compile("db=(\\d{1,3}(,\\d{1,3}){0,255})?");
    private static final Pattern NUMBER = Pattern.compile("\\d+");

    private final List<Bytes> readable = new ArrayList<>();
    private final List<Bytes> writable = new ArrayList<>();
    private final List<Bytes> channels = new ArrayList<>();
    private final BitSet databases = new BitSet();
    private boolean isSelector;

    PatternRules() {}

    /** Returns false if the word is no such rule. */
    boolean add(String word) {
        Matcher key = KEY.matcher(word);
        if (key.matches()) {
            if (!key.group(1).equals("%W")) {
                readable.add(Bytes.utf8(key.group(2)));
            }
            if (!key.group(1).equals("%R")) {
                writable.add(Bytes.utf8(key.group(2)));
            }
        } else if (word.matches("&\\S+")) {
            channels.add(Bytes.utf8(word.substring(1)));
        } else if (word.equals("alldbs")) {
            isSelector = true;
            databases.set(1, Database.COUNT);
        } else if (DATABASES.matcher(word).matches()) {
            isSelector = true;
            NUMBER.matcher(word).results().forEach(each -> databases.set(Integer.parseInt(each.group())));
        } else {
            return false;
        }
        return true;
    }

    /** Replaces the number of each database in valid rules. */
    static String renumbered(String rules, IntUnaryOperator mapping) {
        return Stream.of(rules.split(" ", -1))
                .map(word -> word.startsWith("db=")
                        ? NUMBER.matcher(word)
                                .replaceAll(each -> "" + mapping.applyAsInt(Integer.parseInt(each.group())))
                        : word)
                .collect(Collectors.joining(" "));
    }

    /** Patterns for keys need databases. */
    boolean isValid() {
        return isSelector ? databases.length() <= Database.COUNT : readable.isEmpty() && writable.isEmpty();
    }

    boolean isEmpty() {
        return !isSelector && channels.isEmpty();
    }

    public boolean isSelector() {
        return isSelector;
    }

    public boolean hasDatabase(Database database) {
        return databases.get(database.code());
    }

    /** Whether its commands may run in a database. With {@code alldbs}, a grant for keys can add the sharded one. */
    public boolean admits(Database database) {
        return hasDatabase(database) || databases.nextClearBit(1) == Database.COUNT;
    }

    public List<Bytes> readable() {
        return Collections.unmodifiableList(readable);
    }

    public List<Bytes> writable() {
        return Collections.unmodifiableList(writable);
    }

    /** The channels that are neither a name nor a prefix. */
    public List<Bytes> channels() {
        return Collections.unmodifiableList(channels);
    }
}
