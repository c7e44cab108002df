package io.quorate.core.port;

import io.quorate.core.access.AccessRules;
import io.quorate.core.access.Caller;
import io.quorate.core.access.Credentials;
import io.quorate.core.access.Denial;
import io.quorate.core.access.Permissions;
import java.util.function.Consumer;

/** Authentication, authorization and audit logging for a node's servers. Calls and callbacks run on its event loop. */
public interface AccessService {
    /** Allows everything. */
    AccessService OPEN = new AccessService() {
        @Override
        public Permissions of(Caller caller) {
            return Permissions.ALL;
        }

        @Override
        public void authenticate(Credentials credentials, String source, Consumer<AuthResult> callback) {
            callback.accept(new AuthResult.Authenticated(Caller.anonymous(source)));
        }
    };

    /** Whether callers have to be identified. */
    default boolean authenticates() {
        return false;
    }

    /** Whether the node is in protected mode, and requires no authentication. */
    default boolean refusesOtherMachines() {
        return false;
    }

    default Gate gate() {
        return Gate.OPEN;
    }

    /** Returns this node's copy of the rules. A worker has no users while security is off. */
    default AccessRules rules() {
        return AccessRules.NONE;
    }

    /** Returns the caller's current permissions. */
    Permissions of(Caller caller);

    /** Whether the caller has to authenticate, for the first time or because its credential is no longer valid. */
    default boolean needsAuthentication(Caller caller) {
        return false;
    }

    /** Whether the users that this node declares are in effect. Until then, no client is let in. */
    default boolean isSettled() {
        return true;
    }

    /** Runs the listener after each change of the rules. */
    default void onRulesChanged(Runnable listener) {}

    /** Whether this is the secret of a token. Nothing is audited. */
    default boolean isToken(String secret) {
        return true;
    }

    /**
     * Verifies credentials.
     *
     * @param source the client's address; repeated failures from one address are throttled
     */
    void authenticate(Credentials credentials, String source, Consumer<AuthResult> callback);

    /**
     * Writes an entry to the audit log.
     *
     * @param event the event type, in one word
     * @param what the subject, such as a path; never a value or a secret
     */
    default void audit(String event, Caller caller, String what, String outcome) {}

    /** Authenticates a connection as the user in its client certificate, and audits the login. */
    default Caller authenticateByCertificate(String user, String source) {
        if (user.equals(Caller.SNAPSHOT.user())) {
            return Caller.anonymous(source);
        }
        Caller caller = Caller.delegated(user, source);
        audit("sign-in", caller, "certificate", "right");
        return caller;
    }

    /** Audits a denied request and returns the error for the caller. */
    default Denial deny(Caller caller, String what) {
        return caller.denial();
    }

    /** Whether every read and write is audited. */
    default boolean auditsAllRequests() {
        return false;
    }

    /** The result of an authentication. */
    sealed interface AuthResult {
        /** The credentials are valid. With security off, all credentials are, and the caller remains anonymous. */
        record Authenticated(Caller caller) implements AuthResult {}

        /** The credentials are invalid. The reason is not disclosed. */
        record InvalidCredentials() implements AuthResult {}

        /** Too many password checks are pending. */
        record Busy() implements AuthResult {}

        /** This node does not have the current access rules. */
        record NotReady() implements AuthResult {}
    }
}
