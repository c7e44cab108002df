/** Redis libraries and programs, unchanged, against a real cluster. */
@NullMarked
package io.quorate.acceptance.redis;

import org.jspecify.annotations.NullMarked;
