/** Verbs about who may come and what they may do: certificates, users, roles and tokens. */
@NullMarked
package io.quorate.cli.command.access;

import org.jspecify.annotations.NullMarked;
