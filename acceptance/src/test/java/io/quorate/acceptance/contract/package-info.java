/** Validation of responses against the OpenAPI document that a node serves. */
@NullMarked
package io.quorate.acceptance.contract;

import org.jspecify.annotations.NullMarked;
