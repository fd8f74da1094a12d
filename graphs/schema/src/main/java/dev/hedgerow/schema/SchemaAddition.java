package dev.hedgerow.schema;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.SpellingSuggester;
import dev.hedgerow.schema.language.Printer;
import java.util.HashMap;
import java.util.List;
import java.util.stream.Stream;

/** One addition to a typed schema. Repeating it changes nothing. */
public sealed interface SchemaAddition {
    /**
     * The text of the schema with the addition.
     *
     * @throws HedgerowException SCHEMA_INVALID for an unknown type or a conflicting declaration
     */
    String applyTo(Schema schema);

    /** An optional property of a node type or relationship type. */
    record OfProperty(String owner, String name, String type) implements SchemaAddition {
        @Override
        public String applyTo(Schema schema) {
            List<? extends EntityType> owners =
                    schema.node(owner).isPresent()
                            ? schema.node(owner).stream().toList()
                            : schema.edges(owner).stream()
                                    .flatMap(edge -> schema.pairs(edge).stream().limit(1))
                                    .toList();
            if (owners.isEmpty()) {
                throw unknown(
                        "type",
                        owner,
                        Stream.concat(schema.nodes().stream(), schema.edges().stream()));
            }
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
    record OfRelationship(String name, String from, String to) implements SchemaAddition {
        @Override
        public String applyTo(Schema schema) {
            for (String end : List.of(from, to)) {
                if (schema.node(end).isEmpty()) {
                    throw unknown("node type", end, schema.nodes().stream());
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

    private static HedgerowException unknown(
            String kind, String name, Stream<? extends EntityType> known) {
        String fix = SpellingSuggester.fix(name, known.map(EntityType::name).toList());
        return HedgerowException.of(
                Failure.SCHEMA_INVALID,
                "Unknown %s '%.100s'%s".formatted(kind, name, fix.isEmpty() ? "" : "; " + fix));
    }
}
