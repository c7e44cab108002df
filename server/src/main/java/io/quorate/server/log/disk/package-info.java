/**
 * File access for the log: the ports {@link io.quorate.server.log.disk.LogFiles} and {@link
 * io.quorate.server.log.disk.SegmentFile}, and their implementation, which uses direct I/O where supported.
 */
@NullMarked
package io.quorate.server.log.disk;

import org.jspecify.annotations.NullMarked;
