/**
 * The text files of imports and exports: JSON, CSV, the exports of etcd and Consul, and the progress of a transfer.
 *
 * <p>A JSON member that is null counts as absent, except for the value. The names of the prototype's files are decoded
 * as by Python's urllib, where a plus sign is a space. The directory of a worker with the JSON store lacks the writes
 * that are still in its log.
 */
@NullMarked
package io.quorate.transfer.format;

import org.jspecify.annotations.NullMarked;
