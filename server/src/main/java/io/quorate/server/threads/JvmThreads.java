package io.quorate.server.threads;

/** Schedules the JVM's own threads (ADR 91). Those that they start later are scheduled in the same way. */
public final class JvmThreads {

    private JvmThreads() {}

    /** Requests wait for the threads of a garbage collection's pause, but not for compilers or concurrent marking. */
    public static void schedule() {
        LinuxScheduler.threads().forEach((thread, name) -> {
            if (name.equals("VM Thread") || name.startsWith("GC Thread#")) {
                LinuxScheduler.set(thread, LinuxScheduler.Role.PREEMPTS);
            } else if (name.contains(" CompilerThre") || name.startsWith("G1 Conc#")) {
                LinuxScheduler.set(thread, LinuxScheduler.Role.YIELDS);
            }
        });
    }
}
