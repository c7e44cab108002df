/**
 * The commands that read and write keys: single keys, batches, scans, watches, import, export and mirror.
 *
 * <p>They use the Java client for routing and retries. {@link io.quorate.cli.command.key.KeyText} formats keys and
 * values, which are arbitrary bytes, for a terminal.
 */
@NullMarked
package io.quorate.cli.command.key;

import org.jspecify.annotations.NullMarked;
