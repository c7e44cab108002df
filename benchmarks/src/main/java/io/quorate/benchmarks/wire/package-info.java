/** Minimal clients for RESP, HTTP and etcd's gRPC, which leave as much CPU as possible to the servers. */
@NullMarked
package io.quorate.benchmarks.wire;

import org.jspecify.annotations.NullMarked;
