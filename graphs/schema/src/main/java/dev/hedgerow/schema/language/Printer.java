package dev.hedgerow.schema.language;

import dev.hedgerow.schema.Annotation;
import dev.hedgerow.schema.Cardinality;
import dev.hedgerow.schema.Constraint;
import dev.hedgerow.schema.Constraint.Columns;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.InterfaceType;
import dev.hedgerow.schema.LabelRule;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.RowDefinition;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.schema.value.JsonEncoder;
import dev.hedgerow.search.IndexOptions;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Prints schemas in a canonical form: interfaces, node types, relationship types. Node types list
 * all properties, also those of their interfaces. Rules about one property follow the property.
 */
public final class Printer {
    private static final int PLAIN_MAX = 40;
    private static final int CONTROL_MAX = 0x20;

    private static final List<String> MIGRATING =
            List.of(Annotation.CONVERT, Annotation.RENAME_FROM);

    private final StringBuilder out = new StringBuilder();

    /** By type number, a line to append to its body. */
    private Map<Integer, String> added = Map.of();

    /** Null if annotations are printed as they are stored. */
    private final @Nullable Migration migration;

    /** Two versions of a schema, whose parts are matched by number. */
    private record Migration(Schema before, Schema after) {
        /** The earlier name of a type. All pairs of a relationship declaration share its text. */
        Optional<String> oldName(EntityType type) {
            return declared(type)
                    .flatMap(each -> before.find(each.number()).stream())
                    .map(EntityType::declaredName)
                    .filter(name -> !name.equals(type.declaredName()))
                    .findFirst();
        }

        Optional<String> oldName(EntityType type, String property) {
            return declared(type)
                    .flatMap(each -> oldProperty(each, property).stream())
                    .map(Property::name)
                    .filter(name -> !name.equals(property))
                    .findFirst();
        }

        private Optional<Property> oldProperty(EntityType type, String name) {
            return before.find(type.number())
                    .flatMap(old ->
                            type.property(name).flatMap(now -> old.shape().find(now.number())));
        }

        private Stream<? extends EntityType> declared(EntityType type) {
            return type instanceof EdgeType edge ? after.pairs(edge).stream() : Stream.of(type);
        }
    }

    private Printer() {
        this(null);
    }

    private Printer(@Nullable Migration migration) {
        this.migration = migration;
    }

    /** See {@link dev.hedgerow.schema.Schemas#print}. */
    public static String print(Schema schema) {
        return new Printer().schema(schema);
    }

    /** See {@link dev.hedgerow.schema.Schemas#printMigration}. */
    public static String printMigration(Schema before, Schema after) {
        return new Printer(new Migration(before, after)).schema(after);
    }

    /** Prints a schema with one more line in the bodies of some types, by their numbers. */
    public static String printWith(Schema schema, Map<Integer, String> lines) {
        var printer = new Printer();
        printer.added = lines;
        return printer.schema(schema);
    }

    private String schema(Schema schema) {
        if (schema.isOpen()) {
            return OpenPrinter.print(schema);
        }
        nodes(schema);
        schema.declarations().forEach(pairs -> edge(pairs.getFirst(), ends(pairs)));
        return out.isEmpty() ? Schemas.TYPED : out.toString();
    }

    /** The annotations to print. A migration replaces those that directed earlier migrations. */
    private List<Annotation> printed(
            List<Annotation> stored, Function<Migration, Optional<String>> oldName) {
        if (migration == null) {
            return stored;
        }
        var annotations = new ArrayList<>(stored);
        annotations.removeIf(each -> MIGRATING.contains(each.name()));
        oldName.apply(migration)
                .map(name -> new Annotation(Annotation.RENAME_FROM, Optional.of(name), Map.of()))
                .ifPresent(annotations::add);
        return annotations;
    }

    /**
     * The schema with one declaration for each pair of ends, in the order of its relationship
     * types.
     */
    static String printPairs(Schema schema) {
        var printer = new Printer();
        printer.nodes(schema);
        for (EdgeType type : schema.edges()) {
            printer.edge(type, typeName(type.from().name()) + " -> " + typeName(type.to().name()));
        }
        return printer.out.isEmpty() ? Schemas.TYPED : printer.out.toString();
    }

    /** The characters that {@link #printPairs} needs for a type, without the names of its ends. */
    static int lengthWithoutEnds(EntityType type) {
        var printer = new Printer();
        switch (type) {
            case NodeType node -> printer.node(node);
            case EdgeType edge -> printer.edge(edge, "");
        }
        return printer.out.length();
    }

    /** The name of a property, in backticks if it needs them. */
    public static String name(String name) {
        return Lexer.isPlainName(name) && !Names.LITERALS.contains(name) ? name : inBackticks(name);
    }

    /** The name of a type or interface, in backticks if it needs them. */
    public static String typeName(String name) {
        return TokenStream.DECLARATIONS.contains(name) ? inBackticks(name) : name(name);
    }

    private static String inBackticks(String name) {
        return "`" + name.replace("`", "``") + "`";
    }

    /**
     * A property with its default and annotations: {@code admin: Bool @default(false)}. Those that
     * only direct a migration are left out, because its steps say what they do.
     */
    public static String declaration(Property property) {
        var printer = new Printer();
        printer.property(
                property,
                property.annotations().stream()
                        .filter(each -> !MIGRATING.contains(each.name()))
                        .toList());
        return printer.out.toString().strip();
    }

    /**
     * The declaration of a type of the schema on one line, or that of some of its properties with
     * their rules.
     *
     * @param properties their numbers; empty for the whole type
     */
    public static String declaration(Schema schema, EntityType type, List<Integer> properties) {
        var printer = new Printer();
        if (!properties.isEmpty()) {
            printer.body(type, properties::contains);
        } else {
            switch (type) {
                case NodeType node -> printer.node(node);
                case EdgeType edge -> printer.edge(edge, ends(schema.pairs(edge)));
            }
        }
        return printer.line();
    }

    /** The rules of an open graph for the label and the properties of one rule, on one line. */
    public static String declaration(Schema schema, LabelRule rule) {
        var printer = new Printer();
        printer.out.append(OpenPrinter.print(schema, rule));
        return printer.line();
    }

    public static String declaration(InterfaceType type) {
        var printer = new Printer();
        printer.interfaceType(type);
        return printer.line();
    }

    public static String declaration(Annotation annotation) {
        var printer = new Printer();
        printer.annotations(List.of(annotation));
        return printer.line();
    }

    /** Strings have their line breaks escaped, so only those between declarations go. */
    private String line() {
        return out.toString()
                .strip()
                .replace("{\n    ", "{ ")
                .replace("\n    ", "  ")
                .replace("\n", " ");
    }

    /** The ends of a declaration: {@code Person -> Post | Comment}. */
    public static String ends(List<EdgeType> pairs) {
        EdgeType.Declaration declaration = pairs.getFirst().declaration();
        return end(declaration.sourceInterfaces(), pairs.stream().map(EdgeType::from))
                + " -> "
                + end(declaration.targetInterfaces(), pairs.stream().map(EdgeType::to));
    }

    private static String end(List<String> interfaces, Stream<NodeType> types) {
        Stream<String> others =
                types.filter(type -> Collections.disjoint(type.interfaces(), interfaces))
                        .map(NodeType::name);
        return Stream.concat(interfaces.stream(), others)
                .distinct()
                .map(Printer::typeName)
                .collect(Collectors.joining(" | "));
    }

    private void nodes(Schema schema) {
        schema.interfaces().forEach(this::interfaceType);
        schema.nodes().forEach(this::node);
    }

    private void interfaceType(InterfaceType type) {
        begin();
        out.append("interface ").append(typeName(type.name()));
        annotations(type.annotations());
        out.append(" {\n");
        for (Property property : type.properties()) {
            property(property, printed(property.annotations(), _ -> Optional.empty()));
            out.append('\n');
        }
        out.append("}\n");
    }

    private void node(NodeType type) {
        begin();
        out.append("node ").append(typeName(type.name()));
        if (!type.interfaces().isEmpty()) {
            out.append(" implements ")
                    .append(
                            String.join(
                                    ", ",
                                    type.interfaces().stream().map(Printer::typeName).toList()));
        }
        annotations(printed(type.annotations(), change -> change.oldName(type)));
        out.append(" {\n");
        body(type, _ -> true);
        out.append(added.getOrDefault(type.number(), ""));
        out.append("}\n");
    }

    private void edge(EdgeType type, String ends) {
        begin();
        out.append("edge ").append(typeName(type.declaredName())).append(": ").append(ends);
        if (type.isMulti()) {
            out.append(" @multi");
        }
        card(type.outgoing(), type.incoming());
        annotations(printed(type.annotations(), change -> change.oldName(type)));
        if (!type.properties().isEmpty()
                || !type.constraints().isEmpty()
                || added.containsKey(type.number())) {
            out.append(" {\n");
            body(type, _ -> true);
            out.append(added.getOrDefault(type.number(), ""));
            out.append('}');
        }
        out.append('\n');
    }

    private void begin() {
        if (!out.isEmpty()) {
            out.append('\n');
        }
    }

    private void card(Cardinality outgoing, Cardinality incoming) {
        if (incoming.isLimited()) {
            out.append(" @card(out: ").append(outgoing);
            out.append(", in: ").append(incoming).append(')');
        } else if (outgoing.isLimited()) {
            out.append(" @card(").append(outgoing).append(')');
        }
    }

    /**
     * @param isShown tests the number of a property
     */
    private void body(EntityType type, Predicate<Integer> isShown) {
        RowDefinition shape = type.shape();
        for (Property property : shape.properties()) {
            if (!isShown.test(property.number())) {
                continue;
            }
            property(
                    property,
                    printed(
                            property.annotations(),
                            change -> change.oldName(type, property.name())));
            if (type.key().size() == 1 && type.key().contains(property)) {
                out.append(" @key");
            }
            shape.constraints().forEach(constraint -> own(constraint, property));
            out.append('\n');
        }
        if (type.key().size() > 1 && type.key().stream().map(Property::number).anyMatch(isShown)) {
            out.append("    @key(");
            out.append(
                    String.join(", ", type.key().stream().map(key -> name(key.name())).toList()));
            out.append(")\n");
        }
        shape.constraints().stream()
                .filter(each ->
                        each.properties().isEmpty() || each.properties().stream().anyMatch(isShown))
                .forEach(constraint -> rule(shape, constraint));
    }

    private void property(Property property, List<Annotation> annotations) {
        out.append("    ").append(property);
        property.defaultValue()
                .ifPresent(value -> out.append(" @default(").append(plain(value)).append(')'));
        annotations(annotations);
    }

    private void own(Constraint constraint, Property property) {
        switch (constraint) {
            case Constraint.Unique(_, Columns columns) when isOwn(columns, property) ->
                    out.append(" @unique");
            case Constraint.Index(_, Columns columns, var options)
                    when isOwn(columns, property) -> {
                out.append(" @index");
                if (!options.isEmpty()) {
                    out.append('(').append(words(options)).append(')');
                }
            }
            case Constraint.Unique _, Constraint.Index _ -> {}
            case Constraint.Range _, Constraint.Check _, Constraint.OnLabel _ -> {}
        }
    }

    private static boolean isOwn(Columns columns, Property property) {
        return RowDefinitionCompiler.isOwn(columns)
                && columns.properties().getFirst() == property.number();
    }

    static String words(Map<String, ?> options) {
        var words = new ArrayList<String>();
        options.forEach((name, value) ->
                words.add(
                        name
                                + ": "
                                + (isBare(name, value.toString())
                                        ? value
                                        : quoted(value.toString()))));
        return String.join(", ", words);
    }

    private static boolean isBare(String option, String value) {
        return !List.of(Constraint.Index.NAME, IndexOptions.EMBED, IndexOptions.MODEL)
                        .contains(option)
                && value.matches("[a-z][a-z0-9_]*|[0-9]+");
    }

    private void rule(RowDefinition shape, Constraint constraint) {
        switch (constraint) {
            case Constraint.Unique(_, Columns columns) -> {
                if (!RowDefinitionCompiler.isOwn(columns)) {
                    line("unique", names(shape, columns));
                }
            }
            case Constraint.Index(_, Columns columns, var options) -> {
                if (!RowDefinitionCompiler.isOwn(columns)) {
                    String more = options.isEmpty() ? "" : ", " + words(options);
                    line("index", names(shape, columns) + more);
                }
            }
            case Constraint.OnLabel _ -> {}
            case Constraint.Range range ->
                    line(
                            "range",
                            name(shape.property(range.property()).name()) + ", " + range.bounds());
            case Constraint.Check check ->
                    line(
                            "check",
                            name(shape.property(check.property()).name())
                                    + ", "
                                    + quoted(check.pattern().toString()));
        }
    }

    private static String names(RowDefinition shape, Columns columns) {
        List<String> names = new ArrayList<>();
        shape.properties(columns).forEach(property -> names.add(name(property.name())));
        if (columns.source()) {
            names.add("@src");
        }
        if (columns.target()) {
            names.add("@dst");
        }
        return String.join(", ", names);
    }

    private void line(String rule, String arguments) {
        out.append("    @").append(rule).append('(').append(arguments).append(")\n");
    }

    private void annotations(List<Annotation> annotations) {
        for (Annotation annotation : annotations) {
            out.append(" @").append(annotation.name());
            List<String> arguments = new ArrayList<>();
            boolean bare = annotation.name().equals("range") || annotation.name().equals("merge");
            annotation
                    .argument()
                    .ifPresent(value -> arguments.add(bare ? value.toString() : plain(value)));
            annotation
                    .options()
                    .forEach((name, value) -> arguments.add(name + ": " + plain(value)));
            if (!arguments.isEmpty()) {
                out.append('(').append(String.join(", ", arguments)).append(')');
            }
        }
    }

    /** A literal that is parsed to the same value. */
    public static String plain(Object value) {
        return switch (value) {
            case Boolean flag -> flag.toString();
            case BigDecimal number -> number(number);
            case Long number -> number.toString();
            case Double number -> number(new BigDecimal(number.toString()));
            case List<?> list -> quoted(JsonEncoder.text(list));
            default ->
                    switch (JsonEncoder.of(value, false)) {
                        case String text -> quoted(text);
                        case null -> quoted("null");
                        case Object tree -> quoted(JsonEncoder.text(tree));
                    };
        };
    }

    private static String number(BigDecimal number) {
        String plain = number.toPlainString();
        return plain.length() <= PLAIN_MAX ? plain : quoted(number.toString());
    }

    static String quoted(String text) {
        var quoted = new StringBuilder("\"");
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            switch (c) {
                case '"', '\\' -> quoted.append('\\').append(c);
                case '\n' -> quoted.append("\\n");
                case '\t' -> quoted.append("\\t");
                case '\r' -> quoted.append("\\r");
                default -> {
                    if (c < CONTROL_MAX) {
                        quoted.append("\\u%04x".formatted((int) c));
                    } else {
                        quoted.append(c);
                    }
                }
            }
        }
        return quoted.append('"').toString();
    }
}
