package io.quorate.acceptance.image;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.cluster.Prerequisites;
import io.quorate.acceptance.cluster.Quorate;
import io.quorate.acceptance.harness.ChildProcess;
import io.quorate.acceptance.harness.SystemCommand;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The scripts of the Debian package, on private copies of the system's directories and with a mock of the training. */
class DebianScriptsIT {
    private static final String SCRIPT = """
        mount -t tmpfs tmpfs "$PWD" && cd "$PWD"
        for each in usr/lib etc; do
            mkdir -p upper/$each work/$each
            mount -t overlay overlay -o "lowerdir=/$each,upperdir=upper/$each,workdir=work/$each" /$each
        done
        for each in /run /var/log /var/tmp; do mount -t tmpfs tmpfs $each; done
        home=/usr/lib/quorate
        mkdir -p $home/bin $home/lib /etc/quorate
        training() { printf '#!/bin/sh\\n%s\\n' "$1" >$home/bin/rehearse-once && chmod 755 $home/bin/rehearse-once; }
        upgrade() {
            sh "$0/prerm" upgrade; sh "$0/preinst" upgrade; sh "$0/postinst" configure >/dev/null
            echo "$1:" $(find $home/lib /var/tmp -mindepth 1 -printf '%f %u %m\\n' | sort) $(cat $home/lib/* 2>/dev/null)
        }
        training 'mkdir "$1" && cd "$1" && id -un | tee quorate.aot >verbs.aot'
        upgrade trained
        QUORATE_AOT_TRAINING=no upgrade variable
        echo QUORATE_AOT_TRAINING=no >/etc/quorate/serve.env && upgrade file && rm /etc/quorate/serve.env
        echo 'REDIS_BIND="127.0.0.1,-::1"' >/etc/quorate/serve.env && sh "$0/preinst" upgrade
        for open in ADDRESS=http://192.0.2.1:8000 HOST=10.127.0.1 HOST=2001:db8::1 REDIS_BIND=127.0.0.1,192.0.2.1; do
            echo $open >/etc/quorate/serve.env
            if sh "$0/preinst" upgrade; then echo "upgraded with $open"; exit 1; fi
        done
        echo PROTECTED_MODE=no >>/etc/quorate/serve.env && sh "$0/preinst" upgrade
        training 'exit 1'
        upgrade failed
        """;

    @Test
    void thePackageTrainsWithoutPrivilegesUnlessThatIsSwitchedOffAndSurvivesAFailure() {
        Prerequisites.require(SystemCommand.isRoot(), "Mounts need root.");
        Path directory = Quorate.freshDirectory("debian");
        String scripts =
                Path.of("../deploy/debian").toAbsolutePath().normalize().toString();
        ProcessBuilder builder =
                new ProcessBuilder("unshare", "--mount", "bash", "-ec", SCRIPT, scripts).directory(directory.toFile());

        try (ChildProcess shell = new ChildProcess("bash", builder, directory.resolve("output.txt"))) {
            shell.awaitSuccess(Duration.ofMinutes(1));

            assertThat(shell.output().lines())
                    .containsSubsequence(
                            "trained: quorate.aot root 644 verbs.aot root 644 nobody nobody",
                            "variable:",
                            "file:",
                            "The settings in /etc/quorate/serve.env let other machines reach Quorate without a password, so it was not upgraded. Secure the cluster first, or add PROTECTED_MODE=no to keep it open.",
                            "To create it later, run: sudo /usr/lib/quorate/bin/rehearse",
                            "failed:");
        }
    }
}
