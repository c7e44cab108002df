/**
 * The command line's access to a running cluster: HTTP requests to controllers, key operations, credentials and errors.
 */
@NullMarked
package io.quorate.transfer.admin;

import org.jspecify.annotations.NullMarked;
