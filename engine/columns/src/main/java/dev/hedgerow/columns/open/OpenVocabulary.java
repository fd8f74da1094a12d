package dev.hedgerow.columns.open;

import dev.hedgerow.columns.SchemaRules;
import dev.hedgerow.cypher.GraphVocabulary;
import dev.hedgerow.cypher.SchemaRule;
import dev.hedgerow.kernel.InlineThread;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** The names that the entities of one version of an open graph have. */
record OpenVocabulary(OpenTables tables) implements GraphVocabulary {
    @Override
    public boolean isClosed() {
        return false;
    }

    @Override
    public Set<String> labels() {
        return labels(tables.nodes());
    }

    @Override
    public Set<String> relationshipTypes() {
        return labels(tables.relationships());
    }

    private static Set<String> labels(OpenTable table) {
        var labels = new TreeSet<String>();
        int[] counts = table.layout().counts();
        for (int code = 0; code < counts.length; code++) {
            if (counts[code] > 0) {
                labels.addAll(table.layout().labels().labels(code));
            }
        }
        return labels;
    }

    @Override
    public Set<String> nodeProperties(String label) {
        return properties(tables.nodes(), labels -> labels.contains(label));
    }

    @Override
    public Set<String> relationshipProperties(String type) {
        return properties(tables.relationships(), types -> types.contains(type));
    }

    @Override
    public Set<String> nodeProperties() {
        return properties(tables.nodes(), _ -> true);
    }

    @Override
    public Set<String> relationshipProperties() {
        return properties(tables.relationships(), _ -> true);
    }

    private static Set<String> properties(OpenTable table, Predicate<Set<String>> labels) {
        var entities = new OpenEntities(table, Set.of(), labels);
        var names = new TreeSet<String>();
        table.properties()
                .columns()
                .forEach((name, column) -> {
                    InlineThread.checkpoint();
                    if (entities.withValues(column).findAny().isPresent()) {
                        names.add(name);
                    }
                });
        entities.withValues(table.properties().rest())
                .forEach(row -> {
                    InlineThread.checkpoint();
                    names.addAll(table.properties().of(row).keySet());
                });
        return names;
    }

    @Override
    public List<SchemaRule> rules() {
        return SchemaRules.of(tables.schema());
    }
}
