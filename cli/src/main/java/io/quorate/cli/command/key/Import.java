package io.quorate.cli.command.key;

import io.quorate.cli.CommandRefusedException;
import io.quorate.cli.ExitCode;
import io.quorate.cli.FileFailure;
import io.quorate.cli.Sentence;
import io.quorate.cli.client.ClusterClient;
import io.quorate.cli.command.ClientVerb;
import io.quorate.cli.command.Output;
import io.quorate.cli.source.Quotes;
import io.quorate.cli.source.RedisAddress;
import io.quorate.cli.source.RedisSockets;
import io.quorate.cli.transfer.ImportInput;
import io.quorate.cli.transfer.ImportPlan;
import io.quorate.cli.transfer.ImportRun;
import io.quorate.cli.transfer.LeadersDoor;
import io.quorate.cli.transfer.Patience;
import io.quorate.cli.transfer.TransferRefusedException;
import io.quorate.server.tls.CertificateRefusedException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code quorate import}: the keys of a file or a folder into a cluster. */
@Command(
        name = "import",
        description = {
            "Reads an export, or the data folder of the Python prototype or of STORAGE=json, into the"
                    + " cluster: values, content types and the time left until they expire.",
            "FILE may also be redis://HOST:PORT/DATABASE, a table in CSV, or what 'etcdctl get -w json' or"
                    + " 'consul kv export' wrote.",
            "This is not atomic: what was written before it stopped stays written. It can be run again, which"
                    + " writes the same values."
        })
public final class Import extends ClientVerb {
    @Mixin
    private TransferPlace place = new TransferPlace();

    @Option(names = "--prefix-with", paramLabel = "TEXT", description = "Adds this in front of every key.")
    private String keyPrefix = "";

    @Option(names = "--if-absent", description = "Writes only keys that do not exist yet.")
    private boolean onlyAbsent;

    @Option(names = "--dry-run", description = "Reads everything, shows the first keys, and writes nothing.")
    private boolean dryRun;

    @Option(names = "--resume", description = "Continues an interrupted import, or starts one if there is none.")
    private boolean resume;

    @Option(
            names = "--skip-bad",
            description = "Skips what is not a record. Default: stops before the batch that contains it.")
    private boolean skipMalformed;

    @Option(
            names = "--as-json",
            description = "Stores hashes, lists, sets and sorted sets of a Redis as JSON. Default: refuses them.")
    private boolean asJson;

    @Option(
            names = "--quotes",
            paramLabel = "auto|csv|none",
            description = "What a quote at the start of a CSV cell means. csv: it opens a quoted cell. none: it is an"
                    + " ordinary character. Default: auto, which is csv but stops at a cell that seems to contain"
                    + " rows.")
    private Quotes quotes = Quotes.AUTO;

    @Option(
            names = "--redis-ca",
            paramLabel = "FILE",
            description = "For rediss://, the CA certificates to trust, in PEM. Default: those of the system.")
    private @Nullable Path redisAuthority;

    @Option(names = "--redis-cert", paramLabel = "FILE", description = "For rediss://, a client certificate in PEM.")
    private @Nullable Path redisCertificate;

    @Option(
            names = "--redis-key",
            paramLabel = "FILE",
            description = "The private key of --redis-cert, in PEM. Default: the same file.")
    private @Nullable Path redisKey;

    @Override
    protected void run(ClusterClient client, Output out) throws CommandRefusedException {
        place.check();
        if (dryRun && resume) {
            throw CommandRefusedException.usage("--dry-run reads all of it: leave --resume out.");
        }
        if (place.redis().isPresent() ? resume : asJson) {
            throw CommandRefusedException.usage("--as-json is for a Redis, --resume for files and folders.");
        }
        ImportPlan plan = new ImportPlan(keyPrefix, onlyAbsent, dryRun, resume, skipMalformed);
        ImportInput input = input();
        String again = input.path().isEmpty() || dryRun ? "" : " Go on with --resume.";
        KeysPace pace = new KeysPace(out, again);
        ImportRun run = new ImportRun(
                plan, new LeadersDoor(client), Patience.USUAL, System::currentTimeMillis, out::note, pace);
        ImportRun.Ending ending;
        try {
            ending = run.run(input);
        } catch (TransferRefusedException refused) {
            throw CommandRefusedException.usage(String.valueOf(refused.getMessage()));
        } catch (IOException e) {
            String shown = place.redis().map(RedisAddress::toString).orElseGet(place::shown);
            throw CommandRefusedException.usage(shown + " cannot be read: " + FileFailure.reason(e) + ".");
        } finally {
            pace.end();
        }
        if (dryRun && !out.isJson()) {
            run.sample()
                    .forEach(each -> out.note(KeyText.shown(each.key(), KeyText.MAX_VALUE_CHARS) + " = "
                            + KeyText.shown(each.record().value().bytes(), KeyText.MAX_VALUE_CHARS)));
        }
        Map<String, Object> json = ending.counts().json();
        ending.stopped().ifPresent(why -> json.put("stopped", why));
        out.print((dryRun ? "Nothing is written; it would be: " : "") + ending.counts(), json);
        if (ending.exitCode() != ExitCode.DONE) {
            throw new CommandRefusedException(ending.exitCode(), ended(ending.stopped(), again));
        }
    }

    private ImportInput input() throws CommandRefusedException {
        Optional<RedisAddress> redis = place.redis();
        if (redisKey != null && redisCertificate == null) {
            throw CommandRefusedException.usage("--redis-key needs --redis-cert.");
        }
        if ((redisAuthority != null || redisCertificate != null)
                && redis.filter(RedisAddress::tls).isEmpty()) {
            throw CommandRefusedException.usage(
                    "--redis-ca and --redis-cert need an address that begins with rediss://.");
        }
        if (redis.isPresent()) {
            return new ImportInput.Redis(sockets(redis.get()), asJson);
        }
        if (place.isStandard()) {
            return new ImportInput.Flow(System.in, quotes);
        }
        return place.isFolder() ? new ImportInput.Folder(place.path()) : new ImportInput.Lines(place.path(), quotes);
    }

    private RedisSockets sockets(RedisAddress address) throws CommandRefusedException {
        try {
            return new RedisSockets(
                    address,
                    Optional.ofNullable(redisAuthority),
                    Optional.ofNullable(redisCertificate),
                    Optional.ofNullable(redisKey));
        } catch (CertificateRefusedException unusable) {
            throw CommandRefusedException.usage(String.valueOf(unusable.getMessage()));
        }
    }

    private static String ended(Optional<String> stopped, String again) {
        return stopped.isPresent()
                ? "The import stopped at " + Sentence.ended(stopped.get()) + again
                : "Some records are not fit for the cluster; they are named above.";
    }
}
