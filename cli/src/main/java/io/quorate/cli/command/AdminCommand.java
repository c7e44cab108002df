package io.quorate.cli.command;

import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.threads.Pause;
import io.quorate.transfer.admin.AdminClient;
import io.quorate.transfer.admin.RequestFailedException;
import java.util.function.Function;

/** A command that uses the admin API of a running cluster. */
public abstract class AdminCommand extends RemoteCommand {
    protected abstract void run(AdminClient admin) throws CommandFailedException;

    @Override
    protected void execute() throws CommandFailedException {
        try (AdminClient admin = cluster.client()) {
            run(admin);
        }
    }

    /** Prints a view whenever it changes, until Ctrl-C. A failure is shown in its place. */
    protected <T> void watch(AdminClient.Call<T> view, Function<T, String> format, long intervalMillis) {
        String last = "";
        do {
            String text;
            Object json;
            try {
                T now = view.run();
                text = format.apply(now);
                json = now;
            } catch (RequestFailedException failed) {
                text = String.valueOf(failed.getMessage());
                json = failed.json();
            }
            if (!text.equals(last)) {
                out.print((Terminal.isStdout() ? Terminal.CLEAR : "") + text + System.lineSeparator(), json);
                last = text;
            }
        } while (!out.isClosed() && Pause.millis(intervalMillis));
    }
}
