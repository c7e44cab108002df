/**
 * The state of connections. A command's {@code Preparation} validates its arguments against the {@code ClientState}, and
 * returns a {@code Prepared} command.
 */
@NullMarked
package io.quorate.resp.client;

import org.jspecify.annotations.NullMarked;
