package io.quorate.core.port;

import io.quorate.core.access.Caller;
import io.quorate.core.access.Credentials;
import io.quorate.core.access.Denial;
import io.quorate.core.access.Permissions;
import java.util.function.Consumer;

/** What a process's front ends ask before they do anything for anybody. Calls and answers are made on its event loop. */
public interface AccessService {
    /** Without security. */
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

    /** Whether it matters who somebody is. */
    default boolean authenticates() {
        return false;
    }

    /** What the caller may do at this moment. */
    Permissions of(Caller caller);

    /**
     * Finds out whose credentials these are.
     *
     * @param source the address that they come from; where many are wrong, further ones are looked at more and more
     *     slowly
     */
    void authenticate(Credentials credentials, String source, Consumer<AuthResult> callback);

    /**
     * Notes what a caller did or was refused, for those who look into it later.
     *
     * @param event its kind in a word
     * @param what it was about, such as a path; never a value or a secret
     */
    default void audit(String event, Caller caller, String what, String outcome) {}

    /** Authenticates a connection as the user of its certificate, and notes that. */
    default Caller authenticateByCertificate(String user, String source) {
        Caller caller = Caller.delegated(user, source);
        audit("sign-in", caller, "certificate", "right");
        return caller;
    }

    /** Notes that a caller may not do what they asked for, and says why. */
    default Denial deny(Caller caller, String what) {
        return caller.denial();
    }

    /** Whether each read and write is to be noted. */
    default boolean auditsAllRequests() {
        return false;
    }

    /** What came of a sign-in. */
    sealed interface AuthResult {
        /** The credentials are right. While the cluster asks for none, any are, and the caller stays nobody. */
        record Authenticated(Caller caller) implements AuthResult {}

        /** They are wrong; nobody is told what is wrong with them. */
        record InvalidCredentials() implements AuthResult {}

        /** Too many wait to be looked at. */
        record Busy() implements AuthResult {}

        /** This process does not know the rules of the moment. */
        record NotReady() implements AuthResult {}
    }
}
