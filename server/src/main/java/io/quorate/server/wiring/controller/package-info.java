/**
 * The wiring of a controller. {@link io.quorate.server.wiring.controller.ControllerNode} starts and stops its event
 * loop, metadata log and HTTP server; {@link io.quorate.server.wiring.controller.ControllerLoop} runs the core.
 */
@NullMarked
package io.quorate.server.wiring.controller;

import org.jspecify.annotations.NullMarked;
