package io.quorate.core.key;

/** Stored keys as text, for the tests of the layers below the databases. */
public final class StoredText {
    private StoredText() {}

    /** Returns a text after the prefix of the database with this code. Nothing is escaped. */
    public static String inDatabase(int code, String text) {
        return new Database(code).prefix() + text;
    }

    public static String prefixOf(int code) {
        return inDatabase(code, "");
    }
}
