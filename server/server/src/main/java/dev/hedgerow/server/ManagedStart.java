package dev.hedgerow.server;

import dev.hedgerow.cluster.ClusterSetup;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.query.Queries;
import dev.hedgerow.server.runtime.ConfigurationReader;
import dev.hedgerow.server.runtime.ServerConfiguration;
import dev.hedgerow.server.runtime.ServerOption;
import java.nio.file.Path;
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
 * @param settings by the keys of {@link ServerOption}, and {@code heap}, which the launcher has
 *     applied, and {@link FolderModel#SETTING}
 */
record ManagedStart(Map<String, String> settings) {
    static final String FLAG = "--managed";

    /** Empty for an ordinary start. */
    static Optional<ManagedStart> of(List<String> flags, Map<String, String> environment) {
        if (!flags.contains(FLAG)) {
            return Optional.empty();
        }
        String json = environment.getOrDefault("HEDGEROW_MANAGED", "{}");
        Map<String, String> given =
                JsonMapper.shared().readerForMapOf(String.class).readValue(json);
        Path data = new ManagedStart(Map.of()).configuration(flags).data();
        return Optional.of(new ManagedStart(new FolderModel(data).applied(given)));
    }

    /**
     * @param given the flags of the command, which the settings override
     * @throws HedgerowException INVALID_CONFIGURATION, also for a server that others could reach
     */
    ServerConfiguration configuration(List<String> given) {
        var flags = new ArrayList<>(given);
        flags.remove(FLAG);
        settings.forEach((key, value) -> {
            if (key.equals("data") || key.equals("config")) {
                throw HedgerowException.of(
                        Failure.INVALID_CONFIGURATION,
                        "The setting '%s' is not supported with --open or hedgerow.open: remove it"
                                .formatted(key));
            }
            if (key.equals(FolderModel.SETTING)) {
                if (!value.equals(FolderModel.NONE)) {
                    flags.add("--%s=%s".formatted(FolderModel.MODELS, value));
                }
            } else if (!key.equals("heap")) {
                flags.add("--%s=%s".formatted(key, value));
            }
        });
        ServerConfiguration read = ConfigurationReader.ofFlags(flags);
        if (!read.isLoopback()
                || read.listening().tls().isPresent()
                || read.cell().isOnVolume()
                || read.cell().token().isPresent()
                || read.cluster().join().isPresent()
                || read.cluster().peers().isPresent()
                || ClusterSetup.isMember(read.data())) {
            throw HedgerowException.of(
                    Failure.INVALID_CONFIGURATION,
                    "A server started by --open or hedgerow.open must be standalone, listen on loopback and not use TLS. For other setups, use 'hedgerow up'");
        }
        return read;
    }

    /** See {@link FolderModel#remember}. */
    void rememberModel(Path data, Queries queries) {
        Optional.ofNullable(settings.get(FolderModel.SETTING))
                .ifPresent(model -> new FolderModel(data).remember(model, queries));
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
