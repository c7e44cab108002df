package io.quorate.node.wiring;

import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.cluster.Software;
import java.util.Optional;

/** The running release, from the jar manifest. */
public final class Release {
    /** The version is {@code development} when the classes are not in a jar. */
    public static final Software SOFTWARE = new Software(
            Optional.ofNullable(Release.class.getPackage().getImplementationVersion())
                    .orElse("development"),
            FeatureLevel.CURRENT);

    private Release() {}
}
