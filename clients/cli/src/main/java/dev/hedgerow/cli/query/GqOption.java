package dev.hedgerow.cli.query;

import dev.hedgerow.api.StoredQuery;
import dev.hedgerow.cli.session.InputFiles;
import dev.hedgerow.cli.session.UsageErrors;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The option that makes an argument the name of a file in OmniGraph's query language. */
public final class GqOption {
    @Option(names = "--edition", paramLabel = "N")
    private Optional<Integer> edition = Optional.empty();

    /**
     * The file that the argument names; empty if the argument is something else, such as Cypher.
     */
    public Optional<StoredQuery.GqFile> file(String argument) throws IOException {
        if (edition.isPresent()) {
            return Optional.of(
                    new StoredQuery.GqFile(InputFiles.text(Path.of(argument)), edition.get()));
        }
        // Cypher can end in .gq too: RETURN n.gq
        if (argument.endsWith(".gq") && new File(argument).isFile()) {
            throw UsageErrors.of(
                    "The language edition of %s must be specified: add --edition 2"
                            .formatted(argument));
        }
        return Optional.empty();
    }
}
