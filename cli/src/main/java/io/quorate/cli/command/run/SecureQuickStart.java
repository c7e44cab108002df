package io.quorate.cli.command.run;

import io.quorate.cli.cluster.ClusterDirectory;
import io.quorate.cli.cluster.ClusterPlan;
import io.quorate.cli.cluster.NodePlan;
import io.quorate.cli.cluster.SecurityFiles;
import io.quorate.cli.command.Output;
import io.quorate.cli.command.ShellLine;
import io.quorate.server.text.Urls;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** How a secure cluster is used from this machine: lines to paste into a shell. No secret is in them. */
final class SecureQuickStart {
    private static final String KEY = "greeting";

    private final ClusterPlan plan;
    private final ClusterDirectory directory;
    private final SecurityFiles secure;

    SecureQuickStart(ClusterPlan plan, ClusterDirectory directory) {
        this.plan = plan;
        this.directory = directory;
        this.secure = directory.secure();
    }

    /** Shows them, and the password of an administrator who was made at this start. */
    void print(Output out, Optional<String> newPassword) {
        List<String> text = new ArrayList<>();
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("event", "secured");
        text.add("security       on: every client must authenticate and use TLS");
        newPassword.ifPresent(password -> {
            json.put("user", SecurityFiles.ADMINISTRATOR);
            json.put("password", password);
            text.add("sign in as     " + SecurityFiles.ADMINISTRATOR + ", with the password " + password
                    + " (shown only now)");
        });
        json.put("authority", secure.caCertificate().toString());
        text.add("authority      " + secure.caCertificate() + " (have your browser trust it)");
        json.put("commands", commands());
        commands().forEach(command -> text.add("  " + command));
        out.print(String.join(System.lineSeparator(), text), json);
    }

    private List<String> commands() {
        NodePlan worker =
                plan.nodes().stream().filter(NodePlan::isWorker).findFirst().orElseThrow();
        List<String> commands = new ArrayList<>();
        String quorate = System.getenv().getOrDefault("QUORATE_COMMAND", "quorate");
        commands.add(ShellLine.of(
                quorate, "put", KEY, "hello", "--data", directory.root().toString()));
        commands.add(ShellLine.of(
                "curl",
                "--cacert",
                secure.caCertificate().toString(),
                "-H",
                "@" + secure.header(),
                plan.http(worker) + "/kv/" + KEY));
        plan.redis(worker).ifPresent(redis -> commands.add(redisCli(redis)));
        return commands;
    }

    /** Others can see the arguments of a program, and not its environment. */
    private String redisCli(String redis) {
        return "REDISCLI_AUTH=$("
                + ShellLine.of("cut", "-d=", "-f2", secure.credentials().toString()) + ") "
                + ShellLine.of(
                        "redis-cli",
                        "--tls",
                        "--cacert",
                        secure.caCertificate().toString(),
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
