/**
 * What the operating system provides for all connections of a process: name lookups and file descriptors (ADR 101). Every
 * adapter may use this package.
 */
@NullMarked
package io.quorate.platform.net;

import org.jspecify.annotations.NullMarked;
