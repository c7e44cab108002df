/** Holds whole Redis collections between a source and a destination, in bounded memory. */
@NullMarked
package io.quorate.cli.collection;

import org.jspecify.annotations.NullMarked;
