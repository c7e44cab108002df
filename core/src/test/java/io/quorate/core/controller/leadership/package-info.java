/** Tests of leader election. */
@NullMarked
package io.quorate.core.controller.leadership;

import org.jspecify.annotations.NullMarked;
