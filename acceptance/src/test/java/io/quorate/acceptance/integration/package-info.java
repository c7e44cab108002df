/** Quorate among other programs, in pods, and in more than one place. */
@NullMarked
package io.quorate.acceptance.integration;

import org.jspecify.annotations.NullMarked;
