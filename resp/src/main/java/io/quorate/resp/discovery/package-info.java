/**
 * Tells Sentinel and cluster clients which worker to use. {@code Topology} derives that from the partition map, and
 * {@code Discovery} keeps it current. The answers only save a hop and avoid failed workers: every worker can serve every
 * key, so a stale answer never yields a wrong result.
 */
@NullMarked
package io.quorate.resp.discovery;

import org.jspecify.annotations.NullMarked;
