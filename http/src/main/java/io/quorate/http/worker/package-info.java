/** The worker's HTTP server; {@code WorkerHttp.route} maps paths to handlers. */
@NullMarked
package io.quorate.http.worker;

import org.jspecify.annotations.NullMarked;
