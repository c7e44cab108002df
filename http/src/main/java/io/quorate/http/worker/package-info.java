/** The worker's HTTP server; {@code WorkerHttp} has the table of its routes. */
@NullMarked
package io.quorate.http.worker;

import org.jspecify.annotations.NullMarked;
