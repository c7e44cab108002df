/**
 * The worker's write-ahead log. {@link io.quorate.server.log.SharedLog} explains the design, and {@link
 * io.quorate.server.log.LogOpener} performs crash recovery. File access is in {@code disk}, the format in {@code
 * block}.
 */
@NullMarked
package io.quorate.server.log;

import org.jspecify.annotations.NullMarked;
