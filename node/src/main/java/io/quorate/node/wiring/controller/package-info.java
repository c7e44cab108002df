/**
 * The wiring of a controller. {@link io.quorate.node.wiring.controller.ControllerNode} starts and stops its event
 * loop, metadata log and HTTP server; {@link io.quorate.node.wiring.controller.ControllerLoop} runs the core.
 */
@NullMarked
package io.quorate.node.wiring.controller;

import org.jspecify.annotations.NullMarked;
