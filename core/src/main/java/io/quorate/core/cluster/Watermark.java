package io.quorate.core.cluster;

/**
 * How far a worker's disk has advanced. Neither number ever decreases on one disk, so a disk that starts below a
 * watermark that it once reported is an old copy, such as a restored volume snapshot.
 *
 * <p>Both numbers advance only after a controller has registered the running process. Restarting a copy therefore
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
            throw new IllegalArgumentException("a watermark is not negative: " + confirmed + ", " + sequence);
        }
    }

    /** Whether a disk with this watermark lacks something that the other one covers. */
    public boolean isBehind(Watermark other) {
        return confirmed < other.confirmed || sequence < other.sequence;
    }

    /** The lowest watermark that covers both. */
    public Watermark max(Watermark other) {
        return new Watermark(Math.max(confirmed, other.confirmed), Math.max(sequence, other.sequence));
    }
}
