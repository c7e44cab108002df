/** Tests of the Redis protocol together with the access control of a node. */
@NullMarked
package io.quorate.resp;

import org.jspecify.annotations.NullMarked;
