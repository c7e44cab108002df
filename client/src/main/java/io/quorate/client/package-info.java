/**
 * The Java client for Quorate: reads, writes, batches, listings and watches, with typed results and safe retries.
 *
 * <pre>{@code
 * import io.quorate.api.Bytes;
 * import io.quorate.api.Command;
 * import io.quorate.api.Condition;
 * import io.quorate.api.Lifetime;
 * import io.quorate.api.Value;
 * import io.quorate.client.QuorateClient;
 * import io.quorate.client.ReadResult;
 * import io.quorate.client.Refusal;
 * import io.quorate.client.WriteResult;
 *
 * class Lock {
 *     private static final Bytes LOCK = Bytes.utf8("lock");
 *
 *     static String acquire(QuorateClient client, String name) {
 *         Command put = new Command.Put(LOCK, Value.json(name), new Condition.Absent(), new Lifetime.For(30_000));
 *         return switch (client.write(put)) {
 *             case WriteResult.Applied applied -> "acquired for 30 s at revision " + applied.revision();
 *             case WriteResult.ConditionFailed held -> "held by " + owner(client.get(LOCK));
 *             case WriteResult.NotApplied(Refusal why) -> "not acquired: " + why.detail();
 *             case WriteResult.Unknown unknown -> "unknown; retry with " + unknown.idempotencyKey();
 *         };
 *     }
 *
 *     private static String owner(ReadResult read) {
 *         return switch (read) {
 *             case ReadResult.Found found -> found.value().bytes().toString();
 *             case ReadResult.Missing released -> "no one";
 *             case ReadResult.NotServed(Refusal why) -> why.detail();
 *         };
 *     }
 * }
 * }</pre>
 *
 * <p>The client runs on Java 17. The examples use pattern matching in {@code switch}, which requires Java 21; use
 * {@code instanceof} on earlier versions.
 *
 * <p>All types are thread-safe, except for the builder and the iterators of {@link Watch} and {@link Listing}.
 */
@NullMarked
package io.quorate.client;

import org.jspecify.annotations.NullMarked;
