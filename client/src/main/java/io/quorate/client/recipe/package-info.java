/** Transactions, locks and elections, built from reads, conditional writes and watches. Not part of the public API. */
@NullMarked
package io.quorate.client.recipe;

import org.jspecify.annotations.NullMarked;
