package io.quorate.client;

/**
 * The result of one item of a batch: a {@link WriteResult} for a {@link BatchItem.Write}, or a {@link ReadResult} for a
 * {@link BatchItem.Read}.
 *
 * <pre>{@code
 * switch (client.batch(items).getFirst()) {
 *     case WriteResult.Applied applied -> count(applied.sum().orElseThrow());
 *     case WriteResult other -> report(other);
 *     case ReadResult read -> throw new IllegalStateException("expected a write");
 * }
 * }</pre>
 *
 * <p>Immutable and thread-safe.
 */
public sealed interface BatchItemResult permits ReadResult, WriteResult {}
