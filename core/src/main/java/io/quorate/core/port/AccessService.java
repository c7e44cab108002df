package io.quorate.core.port;

import io.quorate.core.access.Caller;
import io.quorate.core.access.Credentials;
import io.quorate.core.access.Refusal;
import io.quorate.core.access.Rights;
import java.util.function.Consumer;

/** What a process's front ends ask before they do anything for anybody. Calls and answers are made on its event loop. */
public interface AccessService {
    /** Without security. */
    AccessService OPEN = new AccessService() {
        @Override
        public Rights of(Caller caller) {
            return Rights.ALL;
        }

        @Override
        public void signIn(Credentials credentials, String source, Consumer<SignIn> whenKnown) {
            whenKnown.accept(new SignIn.Known(Caller.nobody(source)));
        }
    };

    /** Whether it matters who somebody is. */
    default boolean asks() {
        return false;
    }

    /** What the caller may do at this moment. */
    Rights of(Caller caller);

    /**
     * Finds out whose credentials these are.
     *
     * @param source the address that they come from; where many are wrong, further ones are looked at more and more
     *     slowly
     */
    void signIn(Credentials credentials, String source, Consumer<SignIn> whenKnown);

    /**
     * Notes what a caller did or was refused, for those who look into it later.
     *
     * @param event its kind in a word
     * @param what it was about, such as a path; never a value or a secret
     */
    default void note(String event, Caller caller, String what, String outcome) {}

    /** Authenticates a connection as the user of its certificate, and notes that. */
    default Caller certified(String user, String source) {
        Caller caller = Caller.vouchedFor(user, source);
        note("sign-in", caller, "certificate", "right");
        return caller;
    }

    /** Notes that a caller may not do what they asked for, and says why. */
    default Refusal refuse(Caller caller, String what) {
        return caller.refusal();
    }

    /** Whether each read and write is to be noted. */
    default boolean notesEverything() {
        return false;
    }

    /** What came of a sign-in. */
    sealed interface SignIn {
        /** The credentials are right. While the cluster asks for none, any are, and the caller stays nobody. */
        record Known(Caller caller) implements SignIn {}

        /** They are wrong; nobody is told what is wrong with them. */
        record Wrong() implements SignIn {}

        /** Too many wait to be looked at. */
        record Busy() implements SignIn {}

        /** This process does not know the rules of the moment. */
        record NotReady() implements SignIn {}
    }
}
