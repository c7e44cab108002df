/**
 * The block format of the log. A block is the unit of writing and checksumming: {@link
 * io.quorate.server.log.block.BlockBuffer} assembles one, and {@link io.quorate.server.log.block.BlockFormatV1} defines
 * and reads the layout.
 *
 * <p>docs/formats.md lists the versions of all formats.
 */
@NullMarked
package io.quorate.server.log.block;

import org.jspecify.annotations.NullMarked;
