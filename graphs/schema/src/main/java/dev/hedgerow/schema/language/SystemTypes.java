package dev.hedgerow.schema.language;

import dev.hedgerow.schema.Annotation;
import dev.hedgerow.schema.Constraint;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.LabelRule;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.OpenValues;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.RowDefinition;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.ValueType;
import dev.hedgerow.schema.ValueType.Scalar;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Types that no schema text declares: those of saved queries, datasets and migrations, which every
 * schema has, and those of open graphs.
 */
public final class SystemTypes {
    /** The most rules of an open schema. */
    public static final int RULES_MAX = 5_000;

    /** The annotation of an open graph's node type that has its seed. */
    public static final String SEED = "seed";

    private static final int QUERIES = 0;
    private static final int NODES = 1;
    private static final int RETIRED = 2;
    private static final int RELATIONSHIPS = 3;

    /** The queries that belong to a graph. */
    public static final NodeType QUERY =
            new NodeType(
                    QUERIES,
                    Schema.QUERIES,
                    List.of(),
                    new RowDefinition(
                            List.of(
                                    property(1, "name", Scalar.STRING, false),
                                    property(2, "text", Scalar.STRING, false),
                                    property(3, "parameters", Scalar.JSON, true),
                                    property(
                                            4,
                                            "kind",
                                            new ValueType.Enumeration(
                                                    List.of(
                                                            "saved",
                                                            "watched",
                                                            "check",
                                                            "mutation")),
                                            false),
                                    property(5, "description", Scalar.STRING, true),
                                    property(
                                            6,
                                            "language",
                                            new ValueType.Enumeration(List.of("cypher", "gq2")),
                                            "cypher"),
                                    property(7, "types", Scalar.JSON, true)),
                            List.of(1),
                            List.of(),
                            new RowDefinition.NextNumbers(8, 1)),
                    List.of());

    /** The mapping of one table of a dataset. Rows store the key properties only in their key. */
    public static final NodeType DATASET =
            hidden(
                    -1,
                    "_Dataset",
                    List.of(1, 2, 3),
                    property(1, "dataset", Scalar.STRING, true),
                    property(2, "ofNodes", Scalar.BOOL, true),
                    property(3, "table", Scalar.STRING, true),
                    property(4, "key", new ValueType.ListOf(Scalar.STRING), true),
                    set(5, "files"),
                    property(6, "declaration", Scalar.STRING, true),
                    property(7, "options", Scalar.STRING, true),
                    property(8, "type", Scalar.I64, true),
                    property(9, "initial", Scalar.BOOL, true),
                    set(10, "properties"),
                    set(11, "references"),
                    set(12, "formats"),
                    set(13, "repeated"));

    /** What a dataset last read for one node or relationship. */
    public static final NodeType BASELINE =
            hidden(
                    -2,
                    "_Baseline",
                    List.of(1, 2, 3),
                    property(1, "dataset", Scalar.STRING, true),
                    property(2, "type", Scalar.I64, true),
                    property(3, "row", Scalar.BLOB, true),
                    property(4, "values", Scalar.BLOB, true),
                    property(5, "version", Scalar.I64, true),
                    property(6, "owned", Scalar.BOOL, true),
                    property(7, "table", Scalar.STRING, true),
                    property(8, "absent", Scalar.BOOL, true),
                    property(9, "outlivesRemoval", Scalar.BOOL, true),
                    property(10, "overruled", new ValueType.ListOf(Scalar.STRING), true));

    /** A migration that a branch has had. */
    public static final NodeType MIGRATION =
            hidden(
                    -3,
                    "_Migration",
                    List.of(1),
                    property(1, "number", Scalar.I64, true),
                    property(2, "file", Scalar.STRING, true),
                    property(3, "checksum", Scalar.STRING, true),
                    property(4, "execution", Scalar.STRING, true));

    private SystemTypes() {}

    private static Property set(int number, String name) {
        return new Property(
                number,
                name,
                new ValueType.ListOf(Scalar.STRING),
                true,
                Optional.empty(),
                Optional.empty(),
                List.of(new Annotation("merge", Optional.of("union"), Map.of())));
    }

    private static NodeType hidden(
            int number, String name, List<Integer> key, Property... properties) {
        return new NodeType(
                number,
                name,
                List.of(),
                new RowDefinition(
                        List.of(properties),
                        key,
                        List.of(),
                        new RowDefinition.NextNumbers(properties.length + 1, 1)),
                List.of());
    }

    /** Version 1 of an open schema, without a seed. Its rules are numbered in their order. */
    public static Schema open(List<LabelRule> rules) {
        return open(1, "", numbered(rules, true), numbered(rules, false));
    }

    private static RowDefinition numbered(List<LabelRule> rules, boolean isOfNodes) {
        var constraints = new ArrayList<Constraint>();
        rules.stream()
                .filter(rule -> rule.isOfNodes() == isOfNodes)
                .forEach(rule -> constraints.add(Constraint.of(constraints.size() + 1, rule)));
        return shape(isOfNodes, constraints, constraints.size() + 1);
    }

    /** The rows of an open graph's nodes or relationships. */
    static RowDefinition shape(
            boolean isOfNodes, List<Constraint> constraints, int nextConstraint) {
        var names = new ValueType.ListOf(Scalar.STRING);
        return new RowDefinition(
                List.of(
                        property(OpenRow.ID, "id", Scalar.UUID, false),
                        isOfNodes
                                ? property(OpenRow.LABELS, "labels", names, List.of())
                                : property(OpenRow.LABELS, "type", Scalar.STRING, false),
                        property(OpenRow.IDENTITY, "identity", names, true),
                        property(
                                OpenRow.PROPERTIES,
                                "properties",
                                new ValueType.OpenMap(),
                                OpenValues.ByName.EMPTY)),
                isOfNodes ? List.of(OpenRow.ID) : List.of(OpenRow.LABELS, OpenRow.ID),
                constraints,
                new RowDefinition.NextNumbers(OpenRow.PROPERTIES + 1, nextConstraint));
    }

    /** An open schema with these definitions of its nodes and relationships. */
    public static Schema open(
            int version, String seed, RowDefinition nodes, RowDefinition relationships) {
        var node =
                new NodeType(
                        NODES,
                        OpenRow.NODE,
                        List.of(),
                        nodes,
                        List.of(new Annotation(SEED, Optional.of(seed), Map.of())));
        var id =
                new RowDefinition(
                        List.of(property(OpenRow.ID, "id", Scalar.UUID, false)),
                        List.of(OpenRow.ID),
                        List.of(),
                        new RowDefinition.NextNumbers(OpenRow.ID + 1, 1));
        var declaration =
                new EdgeType.Declaration(OpenRow.RELATIONSHIP, RELATIONSHIPS, List.of(), List.of());
        return new Schema(
                version,
                RELATIONSHIPS + 1,
                List.of(),
                List.of(node, new NodeType(RETIRED, OpenRow.RETIRED, List.of(), id, List.of())),
                List.of(
                        new EdgeType(
                                RELATIONSHIPS,
                                OpenRow.RELATIONSHIP,
                                declaration,
                                node,
                                node,
                                EdgeType.Rules.NONE,
                                relationships,
                                List.of())));
    }

    private static Property property(int number, String name, ValueType type, Object defaultValue) {
        return new Property(
                number, name, type, false, Optional.of(defaultValue), Optional.empty(), List.of());
    }

    private static Property property(int number, String name, ValueType type, boolean nullable) {
        return new Property(
                number, name, type, nullable, Optional.empty(), Optional.empty(), List.of());
    }
}
