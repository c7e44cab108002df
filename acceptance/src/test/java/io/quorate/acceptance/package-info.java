/** End-to-end tests, and tests of the source code conventions. */
@NullMarked
package io.quorate.acceptance;

import org.jspecify.annotations.NullMarked;
