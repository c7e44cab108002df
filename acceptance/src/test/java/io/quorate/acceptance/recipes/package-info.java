/** Transactions, locks and elections of the Java client and the command line, and the examples of the manual. */
@NullMarked
package io.quorate.acceptance.recipes;

import org.jspecify.annotations.NullMarked;
