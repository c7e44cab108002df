/**
 * The block format of the log. A block is the unit of writing and checksumming: {@link
 * io.quorate.storage.log.block.BlockBuffer} assembles one, and {@link io.quorate.storage.log.block.BlockFormatV1} defines
 * and reads the layout.
 *
 * <p>docs/formats.md lists the versions of all formats.
 */
@NullMarked
package io.quorate.storage.log.block;

import org.jspecify.annotations.NullMarked;
