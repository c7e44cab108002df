/** JSON forms that the server, the client and the command line share. Not part of the public API. */
@NullMarked
package io.quorate.api.json;

import org.jspecify.annotations.NullMarked;
