/** Commands for TLS certificates and role-based access control: users, roles and tokens. */
@NullMarked
package io.quorate.cli.command.access;

import org.jspecify.annotations.NullMarked;
