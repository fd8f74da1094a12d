package dev.hedgerow.columns.mask;

import dev.hedgerow.cypher.GraphWriter;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Reason;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Refuses the writes that set a hidden property, and those whose success would depend on a hidden
 * value.
 *
 * @param deleted collects the types with hidden properties of which the transaction deletes rows.
 *     Creating such a row again would change the graph only if it had hidden values
 */
record MaskedWriter(GraphWriter writer, Mask mask, Set<String> deleted) implements GraphWriter {
    static HedgerowException refusal(String action) {
        return HedgerowException.of(
                Failure.FORBIDDEN,
                "A statement needs the right 'unmask' to %s.".formatted(action),
                Reason.MASKED.with(true));
    }

    private static void requireVisible(Set<String> names, Set<String> hidden) {
        for (String name : hidden.isEmpty() ? hidden : names) {
            if (hidden.contains(name)) {
                throw refusal("write the hidden property '%s'".formatted(name));
            }
        }
    }

    private Map<String, Object> visible(
            boolean isNode, Set<String> labels, Map<String, Object> properties) {
        for (Mask.OfType type : mask.types(isNode)) {
            if (mask.schema().isOpen() || type.labels().containsAll(labels)) {
                requireVisible(properties.keySet(), type.hidden());
                if (type.hasUniqueDefault()) {
                    throw refusal(
                            "create a %s, whose hidden default must be unique"
                                    .formatted(type.name()));
                }
                if (deleted.contains(type.name())) {
                    throw refusal(
                            "create a %s after deleting one, which can replace a row without its hidden values. Use SET, or two transactions"
                                    .formatted(type.name()));
                }
            }
        }
        return properties;
    }

    @Override
    public long createNode(Set<String> labels, Map<String, Object> properties) {
        return writer.createNode(labels, visible(true, labels, properties));
    }

    @Override
    public long mergeNode(Set<String> labels, Map<String, Object> properties) {
        return writer.mergeNode(labels, visible(true, labels, properties));
    }

    @Override
    public long createRelationship(
            String type, long source, long target, Map<String, Object> properties) {
        return writer.createRelationship(
                type, source, target, visible(false, Set.of(type), properties));
    }

    @Override
    public long mergeRelationship(
            String type, long source, long target, Map<String, Object> properties) {
        return writer.mergeRelationship(
                type, source, target, visible(false, Set.of(type), properties));
    }

    @Override
    public void setProperties(boolean isNode, long number, Map<String, @Nullable Object> assigned) {
        Mask.OfType type = mask.of(isNode, number);
        requireVisible(assigned.keySet(), type.hidden());
        for (String name : type.tied()) {
            if (assigned.containsKey(name)) {
                throw refusal(
                        "assign '%s', which is unique together with a hidden property"
                                .formatted(name));
            }
        }
        writer.setProperties(isNode, number, assigned);
    }

    @Override
    public void addLabels(long node, Set<String> labels) {
        for (String label : labels) {
            if (mask.constrains(label)) {
                throw refusal(
                        "add the label '%s', whose constraints test a hidden property"
                                .formatted(label));
            }
        }
        writer.addLabels(node, labels);
    }

    @Override
    public void removeLabels(long node, Set<String> labels) {
        writer.removeLabels(node, labels);
    }

    @Override
    public void deleteNode(long node) {
        noteDeletion(mask.of(true, node));
        writer.deleteNode(node);
    }

    @Override
    public void deleteRelationship(long relationship) {
        noteDeletion(mask.of(false, relationship));
        writer.deleteRelationship(relationship);
    }

    private void noteDeletion(Mask.OfType type) {
        if (!mask.schema().isOpen() && !type.hidden().isEmpty()) {
            deleted.add(type.name());
        }
    }

    @Override
    public void begin(Runnable check) {
        writer.begin(check);
    }

    @Override
    public void expectNoAssignments() {
        writer.expectNoAssignments();
    }

    @Override
    public long writtenEntities() {
        return writer.writtenEntities();
    }

    @Override
    public long writtenBytes() {
        return writer.writtenBytes();
    }

    @Override
    public boolean compact() {
        return writer.compact();
    }

    @Override
    public int compactEntityBytes() {
        return writer.compactEntityBytes();
    }

    @Override
    public boolean storesMaps() {
        return writer.storesMaps();
    }

    @Override
    public Object asStored(Object value) {
        return writer.asStored(value);
    }
}
