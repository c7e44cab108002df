/** Tests of multi-process clusters, started from the distribution as an operator would. */
@NullMarked
package io.quorate.acceptance.process;

import org.jspecify.annotations.NullMarked;
