package io.quorate.transfer.load;

import io.quorate.core.redis.Arguments;
import io.quorate.core.redis.Errors;
import io.quorate.transfer.index.IndexCopier;
import io.quorate.transfer.key.Warnings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * The indexes and other data of modules that the files have, and the node lacks. A later command may drop an index, so only the
 * end of a replay decides whether anything is lost. Not thread-safe.
 */
final class LostIndexes {
    /** Further ones are not named, and no command takes them back. */
    private static final int MAX_LOSSES = 1_000;

    private static final int MAX_NAMED = 10;

    private record Loss(int database, String warning) {}

    private final List<Loss> losses = new ArrayList<>();
    private final CommandPipeline pipeline;
    private boolean hasMore;

    LostIndexes(CommandPipeline pipeline) {
        this.pipeline = pipeline;
    }

    /** @param warning has the name of its index in quotes, if it concerns one */
    void add(int database, String warning) {
        if (losses.size() < MAX_LOSSES) {
            losses.add(new Loss(database, warning));
        } else {
            hasMore = true;
        }
    }

    /** Runs a command on indexes. An error with another code than ERR is temporary, and an alias of a lost index is no further loss. */
    void define(int database, Arguments command) throws IOException {
        pipeline.flush();
        follow(database, command);
        try {
            pipeline.call(database, List.of(command), each -> each);
        } catch (CommandPipeline.RejectedException rejected) {
            String error = String.valueOf(rejected.getMessage());
            if (error.matches("(?s)(?!ERR )[A-Z]{3,} .*")) {
                throw rejected;
            }
            if (!command.keyword(0).startsWith("FT.ALIAS")
                    || losses.stream().noneMatch(loss -> concerns(loss, database, command, command.count() - 1))) {
                new IndexCopier(new Warnings(warning -> add(database, warning))).refused(command, error);
            }
        }
    }

    /** Takes a command that may remove indexes. */
    void follow(int database, Arguments command) {
        switch (command.keyword(0)) {
            case "FT.DROPINDEX" -> losses.removeIf(loss -> concerns(loss, database, command, 1));
            case "FLUSHDB" -> losses.removeIf(loss -> loss.database() == database && isOfIndex(loss));
            case "FLUSHALL" -> losses.removeIf(LostIndexes::isOfIndex);
            default -> {}
        }
    }

    private static boolean isOfIndex(Loss loss) {
        return !loss.warning().contains("FT.DICT") && !loss.warning().contains("the module");
    }

    private static boolean concerns(Loss loss, int database, Arguments command, int nameIndex) {
        return loss.database() == database
                && isOfIndex(loss)
                && !loss.warning().contains(", among them '")
                && loss.warning().contains(" '" + Errors.abbreviate(command.at(nameIndex)) + "' ");
    }

    /** Throws if anything is lost, unless that is accepted. */
    void check(Path file, boolean isAccepted, Consumer<String> warnings) throws LoadException {
        if (isAccepted) {
            losses.forEach(loss -> warnings.accept(loss.warning()));
        } else if (hasMore || !losses.isEmpty()) {
            List<String> named = losses.stream()
                    .map(loss ->
                            loss.warning().replaceAll("^Warning: |\\.$", "").replace("not copied", "not loadable"))
                    .distinct()
                    .limit(MAX_NAMED)
                    .toList();
            throw new LoadException(
                    file,
                    named.isEmpty() ? "it has too many indexes that Quorate refuses" : String.join("; ", named),
                    "start Redis on these files, drop or replace that, and run SAVE and BGREWRITEAOF; or, to load all"
                            + " else without it, add --accept-loss yes");
        }
    }
}
