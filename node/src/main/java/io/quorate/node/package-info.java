/** The lifecycle of a controller or worker in this process: options, startup, shutdown and automatic restart. */
@NullMarked
package io.quorate.node;

import org.jspecify.annotations.NullMarked;
