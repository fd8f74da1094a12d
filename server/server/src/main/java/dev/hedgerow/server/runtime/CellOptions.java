package dev.hedgerow.server.runtime;

import dev.hedgerow.cells.CellRegistry;
import dev.hedgerow.machines.Provider;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The part of a server in a fleet.
 *
 * @param token with which a new server becomes a cell
 * @param host by which other cells reach it; empty for the address that it listens on
 * @param grace for which it accepts cached tokens without the control cell
 * @param authority of its {@code tls-certificate}; empty for a public one
 */
public record CellOptions(
        Optional<String> token,
        String zone,
        Optional<String> host,
        Duration grace,
        Optional<Path> authority,
        Optional<Provider> provider,
        Optional<Duration> replaceAfter,
        boolean isOnVolume,
        Optional<Role> role) {

    /** What a store becomes that was restored from the backup of a cell. */
    public enum Role {
        CELL,
        COPY
    }

    private static Optional<Role> role(ConfigurationReader reader) {
        Optional<Role> role =
                Stream.of(Role.values())
                        .filter(each ->
                                each.name().equalsIgnoreCase(reader.text(ServerOption.RESTORE_AS)))
                        .findFirst();
        if (role.isEmpty() && reader.isSet(ServerOption.RESTORE_AS)) {
            reader.reject(ServerOption.RESTORE_AS, "expected cell or copy", "");
        }
        if (role.equals(Optional.of(Role.COPY))) {
            // a copy is in no fleet, and writes no archives
            Stream.of(
                            ServerOption.BACKUP_INTERVAL,
                            ServerOption.BACKUP_CHECK_INTERVAL,
                            ServerOption.HIBERNATE_AFTER,
                            ServerOption.ON_VOLUME,
                            ServerOption.CELL_TOKEN)
                    .filter(reader::isSet)
                    .forEach(option ->
                            reader.reject(
                                    option,
                                    "cannot be combined with --restore-as copy",
                                    "remove it"));
        }
        return role;
    }

    private static Optional<Duration> replaceAfter(ConfigurationReader reader) {
        ServerOption option = ServerOption.REPLACE_AFTER;
        if (reader.text(option).equals(option.fallback())) {
            return Optional.empty();
        }
        if (!reader.isSet(ServerOption.PROVIDER)
                || reader.isSet(ServerOption.ON_VOLUME)
                || reader.isSet(ServerOption.CELL_TOKEN)) {
            reader.reject(
                    option,
                    "applies only to the control cell, and requires --provider",
                    "set both on the control cell");
        }
        return Optional.of(reader.duration(option, CellRegistry.SILENCE.toSeconds() + "s", "366d"));
    }

    static CellOptions read(ConfigurationReader reader) {
        Function<ServerOption, Optional<String>> given =
                option -> Optional.of(reader.text(option)).filter(_ -> reader.isSet(option));
        if (reader.isSet(ServerOption.TLS_AUTHORITY)
                && !reader.isSet(ServerOption.TLS_CERTIFICATE)) {
            reader.reject(ServerOption.TLS_AUTHORITY, "requires --tls-certificate", "remove it");
        }
        if (!reader.text(ServerOption.ZONE).matches("[a-z0-9][a-z0-9._-]{0,62}")) {
            reader.reject(
                    ServerOption.ZONE,
                    "is not a valid zone name",
                    "use 1 to 63 of a-z, 0-9, '.', '_' and '-'");
        }
        if (!reader.text(ServerOption.ADVERTISE).matches("[A-Za-z0-9.-]+|\\[[0-9A-Fa-f:]+]")) {
            reader.reject(
                    ServerOption.ADVERTISE,
                    "is not a valid host",
                    "use a host name or IP address without a scheme or port");
        }
        return new CellOptions(
                given.apply(ServerOption.CELL_TOKEN),
                reader.text(ServerOption.ZONE),
                given.apply(ServerOption.ADVERTISE),
                reader.duration(ServerOption.TOKEN_CACHE_GRACE, "10s", "1d"),
                given.apply(ServerOption.TLS_AUTHORITY)
                        .map(file -> reader.directory(ServerOption.TLS_AUTHORITY, file)),
                VolumeStart.provider(reader),
                replaceAfter(reader),
                reader.isSet(ServerOption.ON_VOLUME),
                role(reader));
    }

    /** {@code HOST:PORT} for other cells, from that at which the server listens. */
    String advertised(String address) {
        return host.map(name -> name + address.substring(address.lastIndexOf(':'))).orElse(address);
    }

    /** Without the token, so that it is in no message or log. */
    @Override
    public String toString() {
        return "CellOptions[%s]".formatted(zone);
    }
}
