package dev.hedgerow.schema;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.SpellingSuggester;
import dev.hedgerow.schema.language.Printer;
import java.util.HashMap;
import java.util.List;
import java.util.stream.Stream;

/** One addition to a typed schema, or a looser rule. Repeating it changes nothing. */
public sealed interface SchemaAmendment
        permits SchemaAmendment.OfProperty, SchemaAmendment.OfRelationship, Relaxation {
    /**
     * The text of the schema with the edit.
     *
     * @throws HedgerowException SCHEMA_INVALID for an unknown type or a conflicting declaration
     */
    String applyTo(Schema schema);

    /** An optional property of a node type or relationship type. */
    record OfProperty(String owner, String name, String type) implements SchemaAmendment {
        @Override
        public String applyTo(Schema schema) {
            List<? extends EntityType> owners = owners(schema, owner);
            ValueType wanted = Schemas.property(name, type).type();
            var lines = new HashMap<Integer, String>();
            for (EntityType each : owners) {
                Property old = each.property(name).orElse(null);
                if (old == null) {
                    lines.put(each.number(), "    " + Printer.name(name) + ": " + wanted + "?\n");
                } else if (!old.nullable() || !old.type().equals(wanted)) {
                    throw HedgerowException.of(
                            Failure.SCHEMA_INVALID,
                            "%s already has the property '%s': change it with 'hedgerow schema apply'"
                                    .formatted(owner, Printer.declaration(old)));
                }
            }
            return Printer.printWith(schema, lines);
        }
    }

    /** A relationship type without properties, between two node types. */
    record OfRelationship(String name, String from, String to) implements SchemaAmendment {
        @Override
        public String applyTo(Schema schema) {
            for (String end : List.of(from, to)) {
                if (schema.node(end).isEmpty()) {
                    throw unknown("node type", end, schema.nodes().stream().map(EntityType::name));
                }
            }
            boolean exists =
                    schema.edges(name).stream()
                            .anyMatch(edge ->
                                    edge.from().name().equals(from) && edge.to().name().equals(to));
            String line =
                    "edge %s: %s -> %s"
                            .formatted(
                                    Schemas.quoted(name), Schemas.quoted(from), Schemas.quoted(to));
            return Schemas.print(schema) + (exists ? "" : line);
        }
    }

    /** The node type with a name, or the first pair of each such declaration of relationships. */
    static List<? extends EntityType> owners(Schema schema, String name) {
        List<? extends EntityType> owners =
                schema.node(name).isPresent()
                        ? schema.node(name).stream().toList()
                        : schema.edges(name).stream()
                                .flatMap(edge -> schema.pairs(edge).stream().limit(1))
                                .toList();
        if (owners.isEmpty()) {
            throw unknown(
                    "type",
                    name,
                    Stream.concat(schema.nodes().stream(), schema.edges().stream())
                            .map(EntityType::name));
        }
        return owners;
    }

    /** SCHEMA_INVALID for a name that is not among the known ones. */
    static HedgerowException unknown(String kind, String name, Stream<String> known) {
        String fix = SpellingSuggester.fix(name, known.toList());
        return HedgerowException.of(
                Failure.SCHEMA_INVALID,
                "Unknown %s '%.100s'%s".formatted(kind, name, fix.isEmpty() ? "" : "; " + fix));
    }
}
