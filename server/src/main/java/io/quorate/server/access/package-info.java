/** Authentication, authorization and the audit log. Start with {@link io.quorate.server.access.Authenticator}. */
@NullMarked
package io.quorate.server.access;

import org.jspecify.annotations.NullMarked;
