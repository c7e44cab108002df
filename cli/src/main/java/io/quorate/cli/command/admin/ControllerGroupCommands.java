package io.quorate.cli.command.admin;

import io.quorate.api.Problem;
import io.quorate.cli.command.AdminCommand;
import io.quorate.cli.command.Output;
import io.quorate.cli.command.Table;
import io.quorate.http.controller.AdminApi.Group;
import io.quorate.http.controller.AdminApi.GroupUpdate;
import io.quorate.platform.failure.CommandFailedException;
import io.quorate.platform.net.HttpAddress;
import io.quorate.platform.threads.Pause;
import io.quorate.transfer.admin.AdminClient;
import io.quorate.transfer.admin.RequestFailedException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code quorate controller list|add|remove|replace}: online membership changes of the controller group. */
public final class ControllerGroupCommands {
    private static final String URL_HELP =
            "The HTTP address of a controller that was started on an empty data directory with JOIN=yes.";
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** An election follows the removal of the active controller, and the next command must outlast it. */
    private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(15);

    private static final long RETRY_MILLIS = 250;

    private ControllerGroupCommands() {}

    @Command(name = "list", description = "Lists the members of the controller group.")
    public static final class Members extends AdminCommand {
        @Override
        protected void run(AdminClient admin) throws RequestFailedException {
            print(retry(admin::group, ELECTION_TIMEOUT), out);
        }
    }

    @Command(name = "add", description = "Adds a controller to the group.")
    public static final class Add extends AdminCommand {
        @Parameters(paramLabel = "URL", description = URL_HELP)
        private String address = "";

        @Override
        protected void run(AdminClient admin) throws CommandFailedException {
            requireAddress(address);
            print(add(admin, address), out);
        }
    }

    @Command(name = "remove", description = "Removes a controller from the group. If it is running, it shuts down.")
    public static final class Remove extends AdminCommand {
        @Parameters(paramLabel = "ID", description = "The controller.")
        private String id = "";

        @Override
        protected void run(AdminClient admin) throws CommandFailedException {
            requireMember(admin, id);
            print(remove(admin, id), out);
        }
    }

    /** Adds before it removes, so that the log never has fewer replicas. */
    @Command(name = "replace", description = "Adds a controller to the group, then removes another.")
    public static final class Replace extends AdminCommand {
        @Parameters(index = "0", paramLabel = "ID", description = "The controller to remove.")
        private String id = "";

        @Parameters(index = "1", paramLabel = "URL", description = URL_HELP)
        private String address = "";

        @Override
        protected void run(AdminClient admin) throws CommandFailedException {
            int sizeBefore = requireMember(admin, id);
            requireAddress(address);
            String advice = "finish with 'quorate controller remove " + id + "'.";
            Group grown = add(admin, address);
            admin.addFallbacks(grown);
            if (grown.controllers().size() == sizeBefore) {
                throw CommandFailedException.usage(
                        "The controller at " + address + " is already a member. If it is the new one, " + advice);
            }
            try {
                print(remove(admin, id), out);
            } catch (RequestFailedException failed) {
                throw failed.withAdvice("The new controller was added; " + advice);
            }
        }
    }

    /** Returns the size of the group. The client also learns the other addresses, as it may be connected to this member. */
    private static int requireMember(AdminClient admin, String id) throws CommandFailedException {
        List<String> ids = retry(admin::group, ELECTION_TIMEOUT).controllers().stream()
                .map(member -> member.id())
                .toList();
        if (!ids.contains(id)) {
            throw CommandFailedException.usage(
                    "Controller " + id + " is not a member. The members are " + String.join(", ", ids) + ".");
        }
        return ids.size();
    }

    private static void requireAddress(String address) throws CommandFailedException {
        if (HttpAddress.parse(address).isEmpty()) {
            throw CommandFailedException.usage(
                    "Invalid controller address '" + address + "'. Use a URL such as http://10.0.0.4:8000.");
        }
    }

    private static Group add(AdminClient admin, String address) throws RequestFailedException {
        return update(admin, new GroupUpdate(Optional.of(address), Optional.empty()));
    }

    private static Group remove(AdminClient admin, String id) throws RequestFailedException {
        return update(admin, new GroupUpdate(Optional.empty(), Optional.of(id)));
    }

    /** Membership changes are idempotent, so this retries during a controller failover or another change. */
    private static Group update(AdminClient admin, GroupUpdate update) throws RequestFailedException {
        return retry(() -> admin.post("/admin/controllers", update, Group.class), TIMEOUT);
    }

    private static <T> T retry(AdminClient.Call<T> call, Duration timeout) throws RequestFailedException {
        long deadlineNanos = System.nanoTime() + timeout.toNanos();
        Optional<RequestFailedException> unknownOutcome = Optional.empty();
        while (true) {
            try {
                return call.run();
            } catch (RequestFailedException failed) {
                if (failed.isUnknown()) {
                    unknownOutcome = Optional.of(failed);
                } else if (failed.exitCode() != Problem.NOT_READY.exitCode()) {
                    throw failed;
                }
                if (failed.isUnreachable() || System.nanoTime() - deadlineNanos > 0) {
                    throw unknownOutcome.orElse(failed);
                }
                Pause.millis(RETRY_MILLIS);
            }
        }
    }

    private static void print(Group group, Output out) {
        Table table = new Table("CONTROLLER", "ADDRESS", "PEER");
        group.controllers().forEach(member -> table.row(member.id(), member.address(), member.peer()));
        out.print(table.toString(), group);
        int size = group.controllers().size();
        if (size % 2 == 0 && !out.isJson()) {
            out.note(size + " controllers tolerate no more failures than " + (size - 1) + ". Add or remove one.");
        }
    }
}
