package dev.hedgerow.graph.dataset;

import dev.hedgerow.graph.Dataset;
import dev.hedgerow.graph.ImportRequest;
import dev.hedgerow.graph.baseline.Datasets;
import dev.hedgerow.graph.storage.GraphKeys;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.SortedLookup;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.LabelRule;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.store.Reader.Entry;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/**
 * The cardinality constraints that an import of tables gives an open graph
 * (docs/internals/loads.md).
 *
 * <p>A column with one reference limits its relationship type for its label, if neither a dataset
 * nor the graph has such relationships yet. A table that can have several for a node withdraws that
 * limit. The name of a rule shows that an import has declared it.
 */
final class ReferenceLimits {
    private ReferenceLimits() {}

    /** The schema after an import; empty if it stays. */
    static Optional<Schema> schema(Datasets datasets, ImportRequest.Files files, boolean declares) {
        if (!(files.format() instanceof ImportRequest.Format.Tables(Schema tables))) {
            return Optional.empty();
        }
        Schema current = datasets.rows.schema();
        List<Dataset> known = datasets.list();
        var rules = new ArrayList<>(current.labelRules());
        var added = new ArrayList<LabelRule>();
        for (EdgeType type : tables.edges()) {
            ImportRequest.Table table = files.tables().get(Dataset.nameOf(type));
            LabelRule rule = rule(type);
            if (table != null && table.kind() != ImportRequest.Kind.REFERENCE) {
                rules.remove(rule);
            } else if (table != null
                    && declares
                    && !isImported(known, rule)
                    && rules.stream().noneMatch(each -> each.subject().equals(rule.subject()))) {
                added.add(rule);
            }
        }
        removeUsed(datasets, added);
        added.stream().limit(Schemas.RULES_MAX - rules.size()).forEach(rules::add);
        return rules.equals(current.labelRules())
                ? Optional.empty()
                : Optional.of(Schemas.open(rules, current));
    }

    private static LabelRule rule(EdgeType type) {
        LabelRule rule = LabelRule.toOne(type.from().name(), type.declaredName());
        return rule.named(rule.name().replace("constraint", "import"));
    }

    private static boolean isImported(List<Dataset> datasets, LabelRule rule) {
        String prefix = rule.label() + ":" + rule.argument() + ":";
        return datasets.stream()
                .flatMap(dataset -> dataset.tables().stream())
                .anyMatch(table -> !table.isOfNodes() && table.name().startsWith(prefix));
    }

    /** Removes the rules that would count a stored relationship. */
    private static void removeUsed(Datasets datasets, List<LabelRule> rules) {
        if (rules.isEmpty()) {
            return;
        }
        EdgeType relationships = datasets.rows.schema().edges().getFirst();
        NodeType nodes = relationships.from();
        var sources = new SortedLookup(datasets.state, space -> space.rowPrefix(nodes));
        Iterator<Entry> all = datasets.state.scan(space -> space.rows(relationships)).iterator();
        while (!rules.isEmpty() && all.hasNext()) {
            ResourceAccount.current().checkpoint();
            Ref.EdgeRef edge = GraphKeys.edge(all.next().key());
            String type = edge.key().string(0);
            if (rules.stream().anyMatch(rule -> rule.argument().equals(type))) {
                byte[] id = edge.from().encode();
                byte[] source = sources.get(id, 0, id.length).orElseThrow().value();
                List<String> labels = OpenRow.of(datasets.rows.of(nodes).decode(source)).labels();
                rules.removeIf(
                        rule -> rule.argument().equals(type) && labels.contains(rule.label()));
            }
        }
    }
}
