package io.quorate.platform.threads;

/** Sleeps without throwing {@link InterruptedException}. */
public final class Pause {
    private Pause() {}

    /** Returns false if the thread was interrupted; its interrupt flag stays set. */
    public static boolean millis(long millis) {
        try {
            Thread.sleep(millis);
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
