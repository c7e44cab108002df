package io.quorate.node.config;

import io.quorate.node.access.DeclaredUser;
import io.quorate.node.access.UserEditor;
import io.quorate.platform.tls.TlsOptions;
import io.quorate.transfer.load.RedisFiles;
import java.util.List;
import java.util.Optional;

/**
 * What a configuration of Redis says beyond the settings that it translates to.
 *
 * @param files empty for Redis's default names in the data directory
 * @param savePoints the value of the directive {@code save}
 * @param users PASSWORD applies only if {@code default} is not among them
 * @param host the default of HOST
 * @param httpPorts the default of PORT, and then what a node that is alone takes if another program has that
 */
public record RedisServerConfig(
        Optional<RedisFiles> files,
        String savePoints,
        TlsOptions tls,
        List<DeclaredUser> users,
        Optional<UserEditor> editor,
        String host,
        List<Integer> httpPorts) {
    static final RedisServerConfig NONE = new RedisServerConfig(
            Optional.empty(),
            "",
            TlsOptions.DEFAULT,
            List.of(),
            Optional.empty(),
            Setting.HOST.defaultValue(),
            List.of());
}
