/**
 * Base classes, options and output formatting shared by all commands.
 *
 * <p>The commands are in subpackages: {@code key} (reading, writing and transferring keys), {@code backup}, {@code
 * admin} (inspecting and reconfiguring a cluster), {@code run} (running nodes, real or simulated) and {@code access}
 * (access control and certificates).
 */
@NullMarked
package io.quorate.cli.command;

import org.jspecify.annotations.NullMarked;
