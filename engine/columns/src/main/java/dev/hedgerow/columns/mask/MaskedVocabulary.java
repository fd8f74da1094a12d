package dev.hedgerow.columns.mask;

import dev.hedgerow.cypher.GraphVocabulary;
import dev.hedgerow.cypher.SchemaRule;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** The names of an open graph without the hidden ones. */
record MaskedVocabulary(GraphVocabulary whole, Mask mask, List<SchemaRule> rules)
        implements GraphVocabulary {
    @Override
    public boolean isClosed() {
        return false;
    }

    @Override
    public Set<String> labels() {
        return whole.labels();
    }

    @Override
    public Set<String> relationshipTypes() {
        return whole.relationshipTypes();
    }

    @Override
    public Set<String> nodeProperties(String label) {
        return visible(true, whole.nodeProperties(label));
    }

    @Override
    public Set<String> relationshipProperties(String type) {
        return visible(false, whole.relationshipProperties(type));
    }

    @Override
    public Set<String> nodeProperties() {
        return visible(true, whole.nodeProperties());
    }

    @Override
    public Set<String> relationshipProperties() {
        return visible(false, whole.relationshipProperties());
    }

    private Set<String> visible(boolean ofNodes, Set<String> names) {
        var visible = new TreeSet<>(names);
        visible.removeAll(mask.hidden(ofNodes, _ -> true));
        return visible;
    }
}
