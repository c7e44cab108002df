/**
 * Authentication, authorization and the audit log.
 *
 * <p>Users, roles and tokens are stored as {@code AccessRules} in the metadata log, and reach the workers in heartbeat
 * responses. Each node has one {@code Authenticator}, which authenticates and authorizes clients. {@code AuthFilter}
 * calls it before an HTTP request is routed, {@code CommandDispatcher} before a Redis command runs, and
 * {@code LocalWorkerService} for the keys of a request. A forwarded request carries its user, and the leader's worker
 * authorizes it again. Nodes authenticate each other with mTLS ({@code SecureLinks}).
 */
@NullMarked
package io.quorate.node.access;

import org.jspecify.annotations.NullMarked;
