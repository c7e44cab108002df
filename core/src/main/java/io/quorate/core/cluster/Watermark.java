package io.quorate.core.cluster;

/**
 * How far a worker's disk has advanced. Neither number ever decreases on one disk, so a disk that starts below a
 * watermark that it once reported is stale, such as a restored volume snapshot.
 *
 * <p>Both numbers advance only after a controller has registered the running process. Restarting a stale disk therefore
 * never makes it look newer.
 *
 * @param confirmed the last {@link Incarnation} whose registration a controller confirmed; 0 if there was none
 * @param sequence the sequence number of the last durable record of the shared log
 */
public record Watermark(long confirmed, long sequence) {
    /** The watermark of an empty disk, and of a worker whose release reports none. */
    public static final Watermark NONE = new Watermark(0, 0);

    public Watermark {
        if (confirmed < 0 || sequence < 0) {
            throw new IllegalArgumentException("negative watermark: " + confirmed + ", " + sequence);
        }
    }

    /** Whether either number is lower than in the other watermark. */
    public boolean isBehind(Watermark other) {
        return confirmed < other.confirmed || sequence < other.sequence;
    }

    public Watermark max(Watermark other) {
        return new Watermark(Math.max(confirmed, other.confirmed), Math.max(sequence, other.sequence));
    }
}
