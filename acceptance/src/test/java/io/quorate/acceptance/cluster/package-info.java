/**
 * Clusters of real processes for tests.
 *
 * <p>{@link io.quorate.acceptance.cluster.ClusterUnderTest#up} starts one with its own ports and directory and returns
 * when it serves every key. Its nodes can be killed, paused and restarted. {@link
 * io.quorate.acceptance.cluster.Quorate} runs any other command of the distribution.
 */
@NullMarked
package io.quorate.acceptance.cluster;

import org.jspecify.annotations.NullMarked;
