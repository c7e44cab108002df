/**
 * The verbs that read and write keys, one by one, in batches, and all of them.
 *
 * <p>Most extend {@link io.quorate.cli.command.key.KeyClientCommand} and go through the Java client, so that they find the right
 * worker and repeat what may be repeated. {@link io.quorate.cli.command.key.KeyText} prints keys and values, which are bytes,
 * in a form that a terminal can show.
 */
@NullMarked
package io.quorate.cli.command.key;

import org.jspecify.annotations.NullMarked;
