package io.quorate.platform.text;

/** Punctuates a message so that another sentence can follow it. */
public final class Sentence {
    private Sentence() {}

    /** Appends a period unless the text already ends a sentence. */
    public static String terminated(String text) {
        String stripped = text.stripTrailing();
        boolean hasEnd = stripped.endsWith(".") || stripped.endsWith("!") || stripped.endsWith("?");
        return stripped.isEmpty() || hasEnd ? stripped : stripped + ".";
    }
}
