package io.quorate.platform.text;

/** Makes a message that quotes untrusted input safe for a terminal or a log. */
public final class Printable {
    /** A longer message is cut in the middle, where the quoted input is. */
    private static final int MAX_CHARS = 1_000;

    private Printable() {}

    /** Returns the text on one line, with control and formatting characters escaped as in JSON. */
    public static String of(String text) {
        String shortened = text.length() <= MAX_CHARS
                ? text
                : text.substring(0, MAX_CHARS / 2) + "…" + text.substring(text.length() - MAX_CHARS / 2);
        StringBuilder printable = new StringBuilder();
        for (int i = 0; i < shortened.length(); i++) {
            char each = shortened.charAt(i);
            if (Character.isISOControl(each) || Character.getType(each) == Character.FORMAT) {
                printable.append("\\u%04x".formatted((int) each));
            } else {
                printable.append(each);
            }
        }
        return printable.toString();
    }
}
