/**
 * The front end of a controller: the state and the settings of the cluster, heartbeats, and the web page.
 *
 * <p>{@code ControllerHttp.route} shows which path is answered by what. Through {@code ActiveControllerProxy.activeOnly} goes
 * what only the active controller knows; {@code WorkerProxy.ask} passes what the page asks of keys on to a worker.
 *
 * <p>Uses {@code exchange}, {@code outgoing}, {@code kv} and {@code watch}.
 */
@NullMarked
package io.quorate.server.http.controller;

import org.jspecify.annotations.NullMarked;
