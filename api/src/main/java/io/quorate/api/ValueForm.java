package io.quorate.api;

/** The form in which a value was written, and in which it is returned by default. */
public enum ValueForm {
    /** The value was the member {@code value} of a JSON object. */
    JSON,
    /** The value was the body itself, with its content type. */
    RAW
}
