/**
 * Redis's configuration, for {@code quorate redis-server}.
 *
 * <p>{@link io.quorate.node.redisconf.ConfigReader} turns files, the environment and arguments into lines, of which
 * {@link io.quorate.node.redisconf.RedisConf} keeps those that count. {@link io.quorate.node.redisconf.NodeSettings}
 * translates them to the configuration of a node, and {@link io.quorate.node.redisconf.ServiceProcess} does what they
 * ask of the process itself.
 */
@NullMarked
package io.quorate.node.redisconf;

import org.jspecify.annotations.NullMarked;
