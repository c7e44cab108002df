package io.quorate.redis.json;

import io.quorate.core.redis.Budget;
import io.quorate.core.redis.CommandException;
import org.jspecify.annotations.Nullable;

/**
 * Counts the work and the memory of one command. Its {@link Budget} moves a large command off the event loop. The limit
 * here ends one whose work is out of proportion to its input.
 */
public final class Meter {

    /** A step takes about as long as an instruction of a script. */
    private static final int BYTES_PER_STEP = 16;

    private static final long MIN_STEPS = 10_000_000;

    /** What each byte of a document or an argument adds to the limit. */
    private static final int STEPS_PER_INPUT_BYTE = 16;

    private final @Nullable Budget budget;
    private long maxSteps = MIN_STEPS;
    private long steps;
    private long possibleSteps;
    private long heldBytes;

    public Meter(Budget budget) {
        this.budget = budget;
    }

    /** Creates a meter for a caller that has limited the size of the input, and that runs no command. */
    public Meter() {
        this.budget = null;
    }

    void allowFor(long inputBytes) {
        maxSteps += STEPS_PER_INPUT_BYTE * inputBytes;
    }

    void charge(long more) throws CommandException {
        steps += more;
        if (steps > maxSteps) {
            throw CommandException.limit("ERR the command needs more than " + maxSteps
                    + " steps: use a path that selects less, or a simpler filter");
        }
        if (budget != null && !budget.charge(more)) {
            throw new CommandException(budget.failure().text());
        }
    }

    /** Leaves the event loop if a regular expression may take this many steps. */
    void expectAtMost(long more) throws CommandException {
        possibleSteps += more;
        if (budget != null && !budget.admit(Budget.Usage.PATTERN_STEPS, possibleSteps)) {
            throw new CommandException(budget.failure().text());
        }
    }

    /** Charges for reading, comparing or copying bytes. */
    void pass(long bytes) throws CommandException {
        charge(1 + bytes / BYTES_PER_STEP);
    }

    /** Counts heap memory until the command ends, or until it is {@linkplain #releaseTo released}. */
    void hold(long bytes) throws CommandException {
        heldBytes += bytes;
        if (budget != null && !budget.borrow(bytes)) {
            throw new CommandException(budget.failure().text());
        }
    }

    long heldBytes() {
        return heldBytes;
    }

    void releaseTo(long earlierHeldBytes) throws CommandException {
        hold(earlierHeldBytes - heldBytes);
    }
}
