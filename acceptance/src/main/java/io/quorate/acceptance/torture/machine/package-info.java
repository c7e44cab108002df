/** Machine resources of a torture run: network namespaces, a small disk, and cleanup after earlier runs. */
@NullMarked
package io.quorate.acceptance.torture.machine;

import org.jspecify.annotations.NullMarked;
