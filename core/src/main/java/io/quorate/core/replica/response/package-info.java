/** Where the response to a request goes, and the requests and logged writes that still await theirs. */
@NullMarked
package io.quorate.core.replica.response;

import org.jspecify.annotations.NullMarked;
