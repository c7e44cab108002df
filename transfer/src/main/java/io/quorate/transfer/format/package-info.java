/** The text files of imports and exports: JSON, CSV, the exports of etcd and Consul, and the progress of a transfer. */
@NullMarked
package io.quorate.transfer.format;

import org.jspecify.annotations.NullMarked;
