/**
 * The controllers' replicated state machine: metadata records, the state they produce, and the encoding of both.
 *
 * <p>docs/formats.md lists the versions of all formats.
 */
@NullMarked
package io.quorate.core.controller.state;

import org.jspecify.annotations.NullMarked;
