/** The web page in a real browser, on a cluster of real processes. */
@NullMarked
package io.quorate.acceptance.browser;

import org.jspecify.annotations.NullMarked;
