package io.quorate.cli.command.run;

import io.quorate.cli.command.Output;
import io.quorate.node.cluster.ClusterDirectory;
import io.quorate.node.cluster.ClusterPlan;
import io.quorate.node.cluster.RunningCluster;
import io.quorate.node.cluster.SecurityFiles;
import io.quorate.node.config.NodeConfig;
import io.quorate.platform.text.ShellLine;
import io.quorate.platform.text.Urls;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Prints example commands for a secure local cluster. The commands contain no secrets. */
final class SecureQuickStart {
    private static final String KEY = "greeting";

    private final ClusterPlan plan;
    private final NodeConfig worker;
    private final ClusterDirectory directory;
    private final SecurityFiles securityFiles;

    SecureQuickStart(RunningCluster cluster, ClusterDirectory directory) {
        this.plan = cluster.plan();
        this.worker = cluster.configs().get(plan.controllers());
        this.directory = directory;
        this.securityFiles = directory.securityFiles();
    }

    /** Also prints the administrator's password, if this startup created the user. */
    void print(Output out, Optional<String> newPassword) {
        List<String> text = new ArrayList<>();
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("event", "secured");
        text.add("security       on: every client must authenticate and use TLS");
        newPassword.ifPresent(password -> {
            json.put("user", SecurityFiles.ADMINISTRATOR);
            json.put("password", password);
            text.add("user           " + SecurityFiles.ADMINISTRATOR + ", password " + password + " (shown only once)");
        });
        json.put("authority", securityFiles.caCertificate().toString());
        text.add("CA certificate " + securityFiles.caCertificate() + " (import it into your browser)");
        json.put("commands", commands());
        commands().forEach(command -> text.add("  " + command));
        out.print(String.join(System.lineSeparator(), text), json);
    }

    private List<String> commands() {

        List<String> commands = new ArrayList<>();
        String quorate = System.getenv().getOrDefault("QUORATE_COMMAND", "quorate");
        commands.add(ShellLine.of(
                quorate, "put", KEY, "hello", "--data", directory.root().toString()));
        commands.add(ShellLine.of(
                "curl",
                "--cacert",
                securityFiles.caCertificate().toString(),
                "-H",
                "@" + securityFiles.header(),
                plan.http(worker.id().orElseThrow()) + "/kv/" + KEY));
        plan.redis(worker).ifPresent(redis -> commands.add(redisCli(redis)));
        return commands;
    }

    /** Passes the token in the environment, because other users can see a process's arguments. */
    private String redisCli(String redis) {
        return "REDISCLI_AUTH=$("
                + ShellLine.of("cut", "-d=", "-f2", securityFiles.credentials().toString()) + ") "
                + ShellLine.of(
                        "redis-cli",
                        "--tls",
                        "--cacert",
                        securityFiles.caCertificate().toString(),
                        "--user",
                        SecurityFiles.ADMINISTRATOR,
                        "-h",
                        Urls.host(redis),
                        "-p",
                        Integer.toString(Urls.components(redis).getPort()),
                        "get",
                        KEY);
    }
}
