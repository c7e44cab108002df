/** Resumable import and export: input formats, output targets and progress files. */
@NullMarked
package io.quorate.cli.transfer;

import org.jspecify.annotations.NullMarked;
