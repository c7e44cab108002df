package io.quorate.simulation.cluster;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;

/**
 * An optional part of a run. Each seed switches on its own subset, as in Groce et al., "Swarm Testing" (ISSTA 2012): a run
 * with few features exercises them deeply, and every combination occurs in some run.
 *
 * <p>Code asks {@link SimulatedCluster#has} whether a feature is on, and calls {@link Coverage#used} when the feature has
 * had an effect.
 */
public enum Feature {
    SIZE_LIMITS(0.3),
    REDELIVERY(0.3),
    LONG_REQUESTS(0.35),
    BACKUPS(0.5),
    EXPORT_SNAPSHOTS(0.3),
    READ_ONLY_DATABASES(0.3),
    /** Transactions across partitions. */
    TRANSACTIONS(0.5),
    /** One worker has two loops. */
    LOOPS(0.3),
    /** Redis pipelines, transactions, scripts and subscribers. */
    PIPELINES(0.25),
    /** Redis collections of every type, and blocking pops. */
    COLLECTIONS(0.25),
    /** Keys of more than 4 KiB. */
    LONG_KEYS(0.3),

    /** A database whose replies do not wait for disks. */
    RELAXED(0.3),

    /** JSON documents. */
    DOCUMENTS(0.3),
    /** Search indexes. Without it, the workers have no search engine. */
    SEARCH(0.2),
    /** A slow disk makes its store fall behind. Otherwise writes keep piling up in the log. */
    WRITE_THROTTLE(0.5),
    /** The workers are in two regions. */
    REGIONS(0.25),
    /** The partitioner of Redis Cluster. */
    CRC16(0.25),
    /** The cluster starts on the previous release. */
    UPGRADE(0.35);

    private final double shareOfSeeds;

    Feature(double shareOfSeeds) {
        this.shareOfSeeds = shareOfSeeds;
    }

    /** Depends only on the seed and on this feature, so that adding a feature changes no other. */
    public boolean isOn(long seed) {
        return new SplittableRandom(new SplittableRandom(seed).nextLong() ^ name().hashCode()).nextDouble()
                < shareOfSeeds;
    }

    public static List<Feature> of(long seed) {
        return Arrays.stream(values()).filter(feature -> feature.isOn(seed)).toList();
    }

    public String cliName() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
