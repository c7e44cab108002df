/** What the commands that copy keys share: their record, and its reads and writes in a cluster. */
@NullMarked
package io.quorate.transfer.collection;

import org.jspecify.annotations.NullMarked;
