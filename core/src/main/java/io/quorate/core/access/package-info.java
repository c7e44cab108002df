/**
 * Who may do what.
 *
 * <p>{@link io.quorate.core.access.AccessRules} are what people decide. {@link io.quorate.core.access.Authorizer} answers by
 * them what a {@link io.quorate.core.access.Caller} may do.
 */
@NullMarked
package io.quorate.core.access;

import org.jspecify.annotations.NullMarked;
