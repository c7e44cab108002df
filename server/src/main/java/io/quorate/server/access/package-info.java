/**
 * Who somebody is: {@link io.quorate.server.access.Authenticator} looks at the passwords and tokens that callers show, and
 * answers what they may do.
 */
@NullMarked
package io.quorate.server.access;

import org.jspecify.annotations.NullMarked;
