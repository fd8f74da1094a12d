package dev.hedgerow.server;

import dev.hedgerow.cluster.ClusterSetup;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.server.node.ConfigurationReader;
import dev.hedgerow.server.node.NodeConfiguration;
import dev.hedgerow.server.node.NodeOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.json.JsonMapper;

/**
 * The start of {@code up --managed}, by a library that opens a directory. The settings are a JSON
 * object of strings in a variable, which other users cannot read as they can a command line. No
 * other variable and no file applies.
 *
 * @param settings by the keys of {@link NodeOption}, and {@code heap}, which the launcher has
 *     applied
 */
record ManagedStart(Map<String, String> settings) {
    static final String FLAG = "--managed";

    /** Empty for an ordinary start. */
    static Optional<ManagedStart> of(List<String> flags, Map<String, String> environment) {
        if (!flags.contains(FLAG)) {
            return Optional.empty();
        }
        String json = environment.getOrDefault("HEDGEROW_MANAGED", "{}");
        return Optional.of(
                new ManagedStart(JsonMapper.shared().readerForMapOf(String.class).readValue(json)));
    }

    /**
     * @param given the flags of the command, which the settings override
     * @throws HedgerowException INVALID_CONFIGURATION, also for a node that others could reach
     */
    NodeConfiguration configuration(List<String> given) {
        var flags = new ArrayList<>(given);
        flags.remove(FLAG);
        settings.forEach((key, value) -> {
            if (key.equals("data") || key.equals("config")) {
                throw HedgerowException.of(
                        Failure.INVALID_CONFIGURATION,
                        "A managed node cannot have the setting '%s': leave it out".formatted(key));
            }
            if (!key.equals("heap")) {
                flags.add("--%s=%s".formatted(key, value));
            }
        });
        flags.add("--config=/dev/null");
        NodeConfiguration read = ConfigurationReader.read(flags, Map.of());
        if (!read.isLoopback()
                || read.listening().tls().isPresent()
                || read.cell().isOnVolume()
                || read.cell().token().isPresent()
                || read.cluster().join().isPresent()
                || read.cluster().peers().isPresent()
                || ClusterSetup.isMember(read.data())) {
            throw HedgerowException.of(
                    Failure.INVALID_CONFIGURATION,
                    "A managed node runs alone, on loopback and without TLS. For anything else, start it with 'hedgerow up'");
        }
        return read;
    }

    /** What a holder learns, as one line of JSON. */
    String welcome(String url, Optional<Integer> boltPort, String version) {
        return JsonMapper.shared()
                .writeValueAsString(
                        Map.of(
                                "url",
                                url,
                                "boltPort",
                                boltPort.orElse(0),
                                "version",
                                version,
                                "settings",
                                settings));
    }
}
