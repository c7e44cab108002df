/** Browser tests of the web console and the lab. */
@NullMarked
package io.quorate.acceptance.browser;

import org.jspecify.annotations.NullMarked;
