/**
 * The key-value endpoints: {@code /kv/{key}}, {@code /collections}, {@code /batch}, {@code /sessions} and {@code
 * /replicate}. Handlers parse a request, call the {@code WorkerService} and map its outcome to a response. Start with
 * {@code KvHandler}.
 */
@NullMarked
package io.quorate.http.kv;

import org.jspecify.annotations.NullMarked;
