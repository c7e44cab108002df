/**
 * The worker's write-ahead log. {@link io.quorate.storage.log.SharedLog} explains the design, and {@link
 * io.quorate.storage.log.LogOpener} performs crash recovery. File access is in {@code disk}, the format in {@code
 * block}.
 */
@NullMarked
package io.quorate.storage.log;

import org.jspecify.annotations.NullMarked;
