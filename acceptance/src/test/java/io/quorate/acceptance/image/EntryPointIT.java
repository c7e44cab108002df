package io.quorate.acceptance.image;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.cluster.Prerequisites;
import io.quorate.acceptance.cluster.Quorate;
import io.quorate.acceptance.harness.ChildProcess;
import io.quorate.acceptance.harness.SystemCommand;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The entry point of the Redis image, under BusyBox, in a private file system and with a mock of the server. */
class EntryPointIT {
    private static final String SCRIPT = """
        cp "$0" entry && exec 3<entry
        mount -t tmpfs tmpfs /mnt && cd /mnt && cat <&3 >entry
        echo redis:x:999:999::/:/bin/sh >passwd && echo redis:x:999: >group
        mount --bind passwd /etc/passwd && mount --bind group /etc/group
        mkdir bin && busybox --install -s bin
        printf '#!/bin/sh\\necho "$(id -u) $(umask) $(grep CapBnd /proc/self/status | cut -f2) $*" >&2' >bin/redis-server
        chmod 755 bin/redis-server && umask 022
        start() {
            name=$1 && setup=$2 && shift 2
            mkdir -p "$name" && cd "$name" && eval "$setup"
            PATH=/mnt/bin sh ../entry "$@" 2>&1 | sed "s/^/$name runs /"
            echo "$name owns" $(find . -user 999 | sort)
            cd ..
        }
        start own 'mkdir appendonlydir lost+found redis-files-1; touch dump.rdb appendonlydir/a .quorate.member; ln -s /mnt/group b.rdb' --port 1
        start shared 'touch dump.rdb notes.txt; mkdir src' redis-server
        start clone 'mkdir quorate; touch quorate/README' redis-server
        start usable 'touch dump.rdb; chmod 777 . dump.rdb' redis-server
        start rooted 'mkdir -p quorate/.quorate; touch notes.txt quorate/.quorate/LOCK' redis-server
        start released 'mkdir quorate; touch notes.txt quorate/node.lock' redis-server
        start config 'mkdir ../etc; touch ../etc/r.conf; chmod 600 ../etc/r.conf' /mnt/etc/r.conf
        echo "others:" $(stat -c %u group etc/r.conf)
        SKIP_FIX_PERMS=1 start unfixed : redis-server
        SKIP_DROP_PRIVS=1 start root : redis-server | cut -d' ' -f1-3
        REDIS_ARGS='--requirepass *' start stack 'touch a.rdb' redis-server
        REDIS_ARGS='--requirepass x' start command : redis-server --port 1
        """;

    @Test
    void onlyTheFilesOfTheServerChangeTheirOwner() {
        Prerequisites.require(SystemCommand.isRoot(), "Mounts need root.");
        Path directory = Quorate.freshDirectory("entry");
        String entry =
                Path.of("../deploy/redis/docker-entrypoint.sh").toAbsolutePath().toString();
        ProcessBuilder builder =
                new ProcessBuilder("unshare", "--mount", "bash", "-ec", SCRIPT, entry).directory(directory.toFile());

        try (ChildProcess shell = new ChildProcess("bash", builder, directory.resolve("output.txt"))) {
            shell.awaitSuccess(Duration.ofMinutes(1));

            assertThat(shell.output().lines())
                    .contains(
                            "own runs 999 0077 0000000000000000 --port 1",
                            "own owns . ./appendonlydir ./appendonlydir/a ./dump.rdb",
                            "shared owns ./quorate",
                            "clone owns",
                            "usable owns",
                            "rooted owns ./quorate ./quorate/.quorate ./quorate/.quorate/LOCK",
                            "released owns ./quorate ./quorate/node.lock",
                            "others: 0 999",
                            "unfixed owns",
                            "root runs 0",
                            "stack runs 999 0077 0000000000000000 --requirepass *",
                            "command runs 999 0077 0000000000000000 --port 1");
        }
    }
}
