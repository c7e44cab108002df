/**
 * The controller's HTTP server: the admin API, heartbeats and the web UI.
 *
 * <p>{@code ControllerHttp} has the route table, and {@code AdminApi} has the request and response records that the CLI
 * shares. {@code ActiveControllerProxy} forwards requests from a standby to the active controller, and {@code
 * WorkerProxy} forwards the UI's key requests to a worker.
 */
@NullMarked
package io.quorate.server.http.controller;

import org.jspecify.annotations.NullMarked;
