/**
 * The controller's HTTP server: the admin API, heartbeats and the web console.
 *
 * <p>{@code ControllerHttp.routes} is one table of route, permission and handler. A handler turns a request into an
 * {@code AdminRequest}, which reaches the core through {@code ControllerService.submit}. {@code AdminRequests}
 * validates it and proposes a {@code MetadataRecord}, and the client gets its response when that record is committed.
 * The server and the command line share the JSON bodies as records in {@code AdminApi}. {@code ActiveControllerProxy}
 * forwards requests from a standby to the active controller.
 *
 * <p>The console is in {@code http/src/main/resources/ui}: Preact modules without a build step, starting with
 * {@code app.js}. It talks only to the controller that served it, whose {@code WorkerProxy} forwards key requests to a
 * worker. {@code core.activity} has the counters behind its charts.
 */
@NullMarked
package io.quorate.http.controller;

import org.jspecify.annotations.NullMarked;
