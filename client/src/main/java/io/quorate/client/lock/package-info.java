/** The public types of distributed locks and leader elections. */
@NullMarked
package io.quorate.client.lock;

import org.jspecify.annotations.NullMarked;
