package dev.hedgerow.uploads;

import dev.hedgerow.api.Import.ImportChoices;
import dev.hedgerow.graph.Dataset;
import dev.hedgerow.imports.ImportOptions.RepeatedKeys;
import dev.hedgerow.imports.Proposal;
import dev.hedgerow.imports.TargetGraph;
import dev.hedgerow.schema.EntityType;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The stored {@link Dataset.ParseRules} of a table, unless the options of this import override
 * them.
 */
record StoredParseRules(Dataset.Table table, ImportChoices choices)
        implements TargetGraph.ParseRules {
    @Override
    public Optional<String> format(String column, String property) {
        Map<String, String> formats = table.parseRules().formats();
        // A renamed column has the format of its property.
        return Optional.ofNullable(formats.get(column))
                .or(() ->
                        formats.keySet().stream()
                                .filter(old -> property.equals(table.properties().get(old)))
                                .findFirst()
                                .map(formats::get));
    }

    @Override
    public boolean keepsDecimalMarks() {
        return choices.decimalMark().isEmpty();
    }

    @Override
    public Optional<RepeatedKeys> rule(String digest) {
        return Optional.ofNullable(table.parseRules().repeated().get(digest))
                .filter(_ -> choices.repeated().isEmpty())
                .map(rule -> RepeatedKeys.valueOf(rule.toUpperCase(Locale.ROOT)));
    }

    /** What to store after this import. The keys of these files displace earlier ones. */
    Dataset.ParseRules next(Proposal proposal, EntityType type) {
        var formats = new HashMap<>(table.parseRules().formats());
        formats.putAll(proposal.formats(type.name()));
        var repeated = new LinkedHashMap<String, String>();
        choices.repeated()
                .ifPresent(rule ->
                        proposal.repeatedKeys(type.name())
                                .forEach(digest ->
                                        repeated.put(
                                                digest, rule.name().toLowerCase(Locale.ROOT))));
        table.parseRules()
                .repeated()
                .forEach((digest, rule) -> {
                    if (repeated.size() < REPEATED_MAX) {
                        repeated.putIfAbsent(digest, rule);
                    }
                });
        return new Dataset.ParseRules(formats, repeated);
    }
}
