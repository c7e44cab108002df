/**
 * The tools that move keys: import, export, mirror, both migrations, and the load of Redis's files (ADR 139).
 *
 * <p>A {@link io.quorate.transfer.key.KeySource} writes {@link io.quorate.transfer.key.Item}s to a {@link
 * io.quorate.transfer.key.KeyTarget}. An item is a key, the definitions of search indexes, libraries of functions, or the
 * reason why something cannot be moved. A key travels as a {@link io.quorate.transfer.key.WholeKey}: a record, and for a
 * collection or a chunked string its elements, which are spooled to disk. Only the package {@code key} looks inside one. Whatever
 * a transfer cannot keep goes to its {@link io.quorate.transfer.key.Warnings}, which decide its exit code.
 *
 * <ul>
 *   <li>The sources are an RDB file ({@code rdb}), text files ({@code format}), a Redis server and a backup ({@code importer}),
 *       and a snapshot of a cluster ({@code export}).
 *   <li>The targets are a cluster ({@code importer}), an RDB file, JSON lines and a directory ({@code export}), and a Redis port
 *       ({@code migrate}, {@code load}).
 *   <li>A mirror and a reverse migration follow changes. They read single keys in the same form, and the mirror writes them as an
 *       import does.
 * </ul>
 *
 * <p>{@code admin}, {@code redis} and {@code cluster} are the connections to controllers, to Redis ports and to a whole cluster.
 */
@NullMarked
package io.quorate.transfer;

import org.jspecify.annotations.NullMarked;
