/**
 * The files of a controller's metadata directory, and their repair after a crash. docs/formats.md lists the versions
 * of all formats.
 */
@NullMarked
package io.quorate.node.metadata.disk;

import org.jspecify.annotations.NullMarked;
