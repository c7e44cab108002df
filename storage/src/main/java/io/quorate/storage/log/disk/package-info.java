/**
 * File access for the log: the ports {@link io.quorate.storage.log.disk.LogFiles} and {@link
 * io.quorate.storage.log.disk.SegmentFile}, and their implementation, which uses direct I/O where supported.
 */
@NullMarked
package io.quorate.storage.log.disk;

import org.jspecify.annotations.NullMarked;
