/** Tests of replica placement. */
@NullMarked
package io.quorate.core.controller.placement;

import org.jspecify.annotations.NullMarked;
