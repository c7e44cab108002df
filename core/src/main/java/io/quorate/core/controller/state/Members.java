package io.quorate.core.controller.state;

import io.quorate.core.cluster.Member;
import java.util.Comparator;

/** A deterministic order of members. */
public final class Members {
    public static final Comparator<Member> ORDER =
            Comparator.comparing(Member::worker).thenComparing(Member::disk);

    private Members() {}
}
