/**
 * What a node is told. {@link io.quorate.node.config.Setting} declares the flags and variables, {@link
 * io.quorate.node.config.Settings} collects and checks their text, and {@link io.quorate.node.config.NodeConfig} is the
 * result, from which a node starts.
 */
@NullMarked
package io.quorate.node.config;

import org.jspecify.annotations.NullMarked;
