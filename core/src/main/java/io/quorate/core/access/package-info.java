/**
 * Role-based access control. Administrators define {@link io.quorate.core.access.AccessRules}, from which the {@link
 * io.quorate.core.access.Authorizer} derives the permissions of a {@link io.quorate.core.access.Caller}.
 */
@NullMarked
package io.quorate.core.access;

import org.jspecify.annotations.NullMarked;
