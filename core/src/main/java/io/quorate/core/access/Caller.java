package io.quorate.core.access;

import io.quorate.api.Problem;

/**
 * Who asks for something.
 *
 * @param user empty for somebody who has not signed in
 * @param credentialHash the stored hash of the password or token that was shown. The sign-in counts as long as the user has it.
 *     Empty if a certificate or another process vouches for the user.
 * @param source the address that it comes from
 */
public record Caller(String user, String credentialHash, String source) {
    /** Somebody who has not signed in, from anywhere. */
    public static final Caller ANONYMOUS = anonymous("");

    /** Somebody at this address who has not signed in. */
    public static Caller anonymous(String source) {
        return new Caller("", "", source);
    }

    /** The user for whom another process asks. */
    public static Caller delegated(String user, String process) {
        return new Caller(user, "", process);
    }

    /** The same at another address. */
    public Caller at(String address) {
        return address.equals(source) ? this : new Caller(user, credentialHash, address);
    }

    public boolean isAnonymous() {
        return user.isEmpty();
    }

    /** What they are told when they ask for what they have no right to. */
    public Denial denial() {
        return isAnonymous()
                ? new Denial(Problem.UNAUTHENTICATED, "Sign in first, with a name and a password or with a token.")
                : new Denial(Problem.FORBIDDEN, "The roles of " + user + " do not allow this.");
    }

    /** Keeps the proof out of logs. */
    @Override
    public String toString() {
        return isAnonymous() ? "nobody" : user;
    }
}
