package io.quorate.core.cluster;

/**
 * What a process runs.
 *
 * @param version its release, for people
 * @param level its {@link FeatureLevel}
 * @param certified whether it has a certificate that shows other processes who it is
 */
public record Software(String version, int level, boolean certified) {
    /** Software of a process without a certificate. */
    public Software(String version, int level) {
        this(version, level, false);
    }

    /** Stands for the software of a process that was not heard. */
    public static final Software UNKNOWN = new Software("", FeatureLevel.FIRST);

    /** The first release, which does not report what it is. */
    public static final Software FIRST_RELEASE = new Software("0.1.0", FeatureLevel.FIRST);
}
