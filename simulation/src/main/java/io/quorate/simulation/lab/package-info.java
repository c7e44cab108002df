/**
 * Interactive runs. An {@link io.quorate.simulation.lab.Experiment} applies the user's clicks to a model at their
 * virtual times and records the result. The model is Quorate's production core, that core with an injected bug, or the
 * prototype that preceded Quorate. The lab is stateless: a {@link io.quorate.simulation.lab.LabLink} describes a run
 * completely, and {@link io.quorate.simulation.lab.Playback#of} produces its recordings. A lesson is a script that
 * generates clicks by waiting for conditions.
 */
@NullMarked
package io.quorate.simulation.lab;

import org.jspecify.annotations.NullMarked;
