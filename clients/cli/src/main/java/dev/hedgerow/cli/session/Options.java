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
        header = "A graph database with branches, like Git, for many graphs.",
        synopsisHeading = "%n",
        customSynopsis = "Usage: hedgerow COMMAND [OPTIONS]",
        commandListHeading = "",
        optionListHeading = "%nGlobal options:%n",
        sortOptions = false,
        versionProvider = Versions.class,
        mixinStandardHelpOptions = true)
public final class Options {
    @Option(
            names = "--url",
            paramLabel = "URL",
            scope = ScopeType.INHERIT,
            description =
                    "The server's URL, or a comma-separated list for a cluster (default: HEDGEROW_URL, or the local server)")
    Optional<String> url = Optional.empty();

    @Option(
            names = "--token",
            paramLabel = "TOKEN",
            scope = ScopeType.INHERIT,
            description =
                    "The access token (default: HEDGEROW_TOKEN, or the token in the server's data directory)")
    Optional<String> token = Optional.empty();

    @Option(
            names = "--data",
            paramLabel = "DIR",
            scope = ScopeType.INHERIT,
            description = "The data directory of the server")
    public Optional<Path> data = Optional.empty();

    @Option(
            names = "--open",
            paramLabel = "DIR",
            scope = ScopeType.INHERIT,
            description =
                    "Use this data directory through a private server that stops when its last client exits")
    Optional<String> open = Optional.empty();

    @Option(
            names = {"-o", "--output"},
            paramLabel = "table|json",
            scope = ScopeType.INHERIT,
            description = "Print results and errors in this format (default: table)")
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
