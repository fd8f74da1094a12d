package dev.hedgerow.core.stored;

import dev.hedgerow.cypher.Cypher;
import dev.hedgerow.cypher.Declaration;
import dev.hedgerow.database.host.SavedQuery;
import dev.hedgerow.database.host.SavedQuery.Kind;
import dev.hedgerow.database.host.SavedQuery.Parameters;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.SpellingSuggester;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Turns the declarations of {@code .gq} files into queries of a graph. */
public final class GqFiles {
    private GqFiles() {}

    /**
     * @throws HedgerowException INVALID_REQUEST for an edition other than 2; CYPHER_INVALID
     */
    public static List<Declaration> parse(String text, int edition) {
        if (edition != 2) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    edition == 3
                            ? "GQ 3 is not supported: write the .gq file in edition 2 of the language, and specify that edition. 'hedgerow help gq' lists the differences"
                            : "Unknown .gq edition %d: expected 2".formatted(edition));
        }
        return Cypher.declarations(text);
    }

    /** The declaration with a name, or without a name the only one. */
    public static Declaration select(List<Declaration> all, Optional<String> name) {
        if (name.isEmpty() && all.size() > 1) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "The file has %d queries. Name one, such as '%s'"
                            .formatted(all.size(), all.getFirst().name()));
        }
        return all.stream()
                .filter(each -> name.map(each.name()::equals).orElse(true))
                .findFirst()
                .orElseThrow(() -> {
                    String wanted = "%.100s".formatted(name.orElse(""));
                    String fix =
                            SpellingSuggester.fix(
                                    wanted, all.stream().map(Declaration::name).toList());
                    return HedgerowException.of(
                            Failure.NOT_FOUND,
                            "The file has no query '%s'%s"
                                    .formatted(wanted, fix.isEmpty() ? "" : "; " + fix));
                });
    }

    /**
     * @param text the declaration's own, or its placed text for errors with positions in the file
     */
    public static SavedQuery query(Declaration declaration, String text) {
        return new SavedQuery(
                declaration.name(),
                declaration.isUpdate() ? Kind.MUTATION : Kind.SAVED,
                Cypher.Language.GQ2,
                text,
                new Parameters(declaration.types(), Map.of()),
                declaration.description(),
                CommitTimestamp.ZERO);
    }
}
