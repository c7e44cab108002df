/**
 * The types shared by all Quorate modules: bytes, keys, revisions, records, outcomes and errors.
 *
 * <p>They remain in one large package because applications import them by these names.
 */
@NullMarked
package io.quorate.api;

import org.jspecify.annotations.NullMarked;
