package io.quorate.core.access;

import io.quorate.api.Problem;

/**
 * The identity behind a request.
 *
 * @param user empty for an anonymous caller
 * @param credentialHash the stored hash of the password or token that was presented. The authentication is valid as
 *     long as the user has that credential. Empty if the user was identified by a certificate or by another node.
 * @param source the client's address
 */
public record Caller(String user, String credentialHash, String source) {
    public static final Caller ANONYMOUS = anonymous("");

    /** A node that writes a snapshot, and may read all keys. No user can have this name. */
    public static final Caller SNAPSHOT = delegated("(snapshot)", "");

    public static Caller anonymous(String source) {
        return new Caller("", "", source);
    }

    /** Returns a user on whose behalf another node forwards a request. */
    public static Caller delegated(String user, String node) {
        return new Caller(user, "", node);
    }

    /** Returns this caller with another source address. */
    public Caller at(String address) {
        return address.equals(source) ? this : new Caller(user, credentialHash, address);
    }

    public boolean isAnonymous() {
        return user.isEmpty();
    }

    /** Returns the error for a request that this caller is not authorized to make. */
    public Denial denial() {
        return isAnonymous()
                ? new Denial(
                        Problem.UNAUTHENTICATED,
                        "Authentication is required. Provide a user name and password, or a token.")
                : new Denial(Problem.FORBIDDEN, "The roles of " + user + " do not allow this.");
    }

    /** Keeps the hash out of logs. */
    @Override
    public String toString() {
        return isAnonymous() ? "nobody" : user;
    }
}
