/** The clients of a torture run, their operation history, and the checks of that history. */
@NullMarked
package io.quorate.acceptance.torture.client;

import org.jspecify.annotations.NullMarked;
