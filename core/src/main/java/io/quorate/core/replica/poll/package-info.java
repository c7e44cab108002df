/** A leader's long polls: the watches of clients, and the pub/sub feeds of workers. Both follow the committed entries. */
@NullMarked
package io.quorate.core.replica.poll;

import org.jspecify.annotations.NullMarked;
