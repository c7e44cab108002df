/**
 * Keys read, written, listed and deleted: {@code /kv}, {@code /batch}, {@code /sessions}, {@code /replicate} and
 * {@code /keys}.
 *
 * <p>{@code KvHandler} reads a {@code PUT}: {@code WriteParameters.of} takes the terms off headers and parameters,
 * {@code ValueForms.value} the value off the body. The command goes to {@code WorkerService.write}, and
 * {@code WriteResponses} tells the client what became of it.
 *
 * <p>Uses {@code exchange}.
 */
@NullMarked
package io.quorate.server.http.kv;

import org.jspecify.annotations.NullMarked;
