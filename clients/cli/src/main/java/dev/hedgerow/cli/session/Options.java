package dev.hedgerow.cli.session;

import dev.hedgerow.client.Address;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** The root command with the options that all commands accept. */
@Command(
        name = "hedgerow",
        header = "Typed, versioned property graphs with Cypher, on one node or a fleet.",
        synopsisHeading = "%n",
        synopsisSubcommandLabel = "COMMAND",
        commandListHeading = "",
        optionListHeading = "%nOptions of every command:%n",
        sortOptions = false,
        versionProvider = Versions.class,
        mixinStandardHelpOptions = true)
public final class Options {
    @Option(
            names = "--url",
            paramLabel = "URL",
            scope = ScopeType.INHERIT,
            description =
                    "The URL of the node, or of several nodes of a cluster, with commas; else HEDGEROW_URL,"
                            + " else the node on this machine")
    Optional<String> url = Optional.empty();

    @Option(
            names = "--token",
            paramLabel = "TOKEN",
            scope = ScopeType.INHERIT,
            description = "Else HEDGEROW_TOKEN, else read from the node's data folder")
    Optional<String> token = Optional.empty();

    @Option(
            names = "--data",
            paramLabel = "DIR",
            scope = ScopeType.INHERIT,
            description = "The data folder of the node")
    public Optional<Path> data = Optional.empty();

    @Option(
            names = {"-o", "--output"},
            paramLabel = "table|json",
            scope = ScopeType.INHERIT,
            description = "Format of results and errors")
    Format output = Format.TABLE;

    @Option(
            names = "--verbose",
            scope = ScopeType.INHERIT,
            description = "Print all details of a failure")
    boolean verbose;

    boolean json() {
        return output == Format.JSON;
    }

    Address.AddressOptions wish() {
        return new Address.AddressOptions(url, token, data);
    }

    /** The format of results. */
    enum Format {
        TABLE,
        JSON;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
