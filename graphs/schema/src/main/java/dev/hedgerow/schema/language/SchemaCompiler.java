package dev.hedgerow.schema.language;

import dev.hedgerow.kernel.SpellingSuggester;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.schema.Annotation;
import dev.hedgerow.schema.Constraint;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.InterfaceType;
import dev.hedgerow.schema.LabelRule;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.RowCheck;
import dev.hedgerow.schema.RowDefinition;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.index.SearchDeclarations;
import dev.hedgerow.schema.language.Syntax.Declaration;
import dev.hedgerow.schema.language.Syntax.EdgeSyntax;
import dev.hedgerow.schema.language.Syntax.InterfaceSyntax;
import dev.hedgerow.schema.language.Syntax.Mark;
import dev.hedgerow.schema.language.Syntax.NodeSyntax;
import dev.hedgerow.schema.language.Syntax.PropertySyntax;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compiles the text of a schema. Its parts get numbers from 1. */
public final class SchemaCompiler {
    static final int TYPES_MAX = 1_000;
    static final int BYTES_MAX = 1 << 20;

    private final Problems problems;
    private final SchemaSize size;
    private final RowDefinitionCompiler shapes;
    private final AnnotationRules annotationRules;
    private final Map<String, InterfaceSyntax> interfaces = new LinkedHashMap<>();
    private final Map<String, NodeType> nodes = new LinkedHashMap<>();
    private final List<EdgeType> edges = new ArrayList<>();

    /** The declaration of each pair of ends, by its qualified name. */
    private final Map<String, Token> pairs = new HashMap<>();

    private int nextNumber = 1;

    private SchemaCompiler(Problems problems, LongConsumer memory) {
        this.size = new SchemaSize(problems, memory);
        this.problems = problems;
        this.shapes = new RowDefinitionCompiler(problems);
        this.annotationRules = new AnnotationRules(problems);
    }

    /**
     * See {@link dev.hedgerow.schema.Schemas#parse}.
     *
     * @param memory is told the bytes of each token and type, and can throw to end the compilation
     */
    public static Schema compile(String file, String text, LongConsumer memory) {
        return compile(file, text, memory, UnaryOperator.identity());
    }

    /**
     * @param edit changes the declarations of a typed schema
     */
    static Schema compile(
            String file, String text, LongConsumer memory, UnaryOperator<List<Declaration>> edit) {
        var problems = new Problems(file);
        int bytes = text.getBytes(StandardCharsets.UTF_8).length;
        if (bytes > BYTES_MAX) {
            problems.report(
                    1,
                    1,
                    "a schema must have at most %,d bytes, got %,d".formatted(BYTES_MAX, bytes),
                    "");
            problems.throwIfAny();
        }
        List<Token> tokens = Lexer.tokens(text, problems, memory);
        if (tokens.getFirst().kind() == Token.Kind.NAME
                && tokens.getFirst().text().equals("open")) {
            return OpenCompiler.compile(tokens, problems);
        }
        // an empty file is mostly a mistake, so a schema without types has to say so
        boolean mayBeEmpty =
                tokens.getFirst().kind() == Token.Kind.NAME
                        && tokens.getFirst().text().equals("typed");
        List<Declaration> declarations =
                Parser.parse(tokens.subList(mayBeEmpty ? 1 : 0, tokens.size()), problems);
        if (declarations.isEmpty() && problems.isEmpty() && !mayBeEmpty) {
            problems.report(
                    1, 1, "the schema must declare at least one type", "declare a node type");
        }
        if (declarations.size() <= TYPES_MAX) {
            declarations = edit.apply(declarations);
        }
        Schema schema = new SchemaCompiler(problems, memory).schema(declarations);
        problems.throwIfAny();
        return schema;
    }

    /** See {@link dev.hedgerow.schema.Schemas#property}. */
    public static Property property(String name, String text) {
        var problems = new Problems(name);
        Optional<Property> property =
                TypeParser.property(name, Lexer.tokens(text, problems, _ -> {}), problems);
        problems.throwIfAny();
        return property.orElseThrow();
    }

    private Schema schema(List<Declaration> declarations) {
        if (declarations.size() > TYPES_MAX) {
            problems.report(
                    declarations.get(TYPES_MAX).name(),
                    "a schema must have at most %,d types".formatted(TYPES_MAX));
        }
        var names = new Names(problems);
        List<Declaration> distinct =
                declarations.stream()
                        .limit(TYPES_MAX)
                        .filter(each -> each instanceof EdgeSyntax || names.type(each.name()))
                        .toList();
        var interfaceTypes = new ArrayList<InterfaceType>();
        for (Declaration declaration : distinct) {
            if (declaration instanceof InterfaceSyntax syntax) {
                interfaces.put(syntax.name().text(), syntax);
                interfaceTypes.add(interfaceType(syntax));
            }
        }
        for (Declaration declaration : distinct) {
            if (declaration instanceof NodeSyntax syntax) {
                NodeType type = node(syntax);
                nodes.put(type.name(), type);
            }
        }
        for (Declaration declaration : distinct) {
            if (declaration instanceof EdgeSyntax syntax) {
                names.checkType(syntax.name());
                edge(syntax);
            }
        }
        checkQualifiedNames(distinct);
        var schema = new Schema(1, nextNumber, interfaceTypes, List.copyOf(nodes.values()), edges);
        if (problems.isEmpty()) {
            checkIndexNames(schema, distinct);
        }
        return schema;
    }

    private void checkIndexNames(Schema schema, List<Declaration> declarations) {
        var names = new HashSet<String>();
        for (LabelRule index : SearchDeclarations.of(schema)) {
            if (!names.add(index.name())) {
                declarations.stream()
                        .map(Declaration::name)
                        .filter(name -> name.text().equals(index.label()))
                        .limit(1)
                        .forEach(at ->
                                problems.report(
                                        at,
                                        "two different search indexes have the name '%s'"
                                                .formatted(index.name()),
                                        "change one `name`, or give both the same properties and options"));
            }
        }
    }

    private InterfaceType interfaceType(InterfaceSyntax syntax) {
        for (Mark rule : syntax.body().rules()) {
            problems.report(
                    rule.name(),
                    "an interface cannot have rules",
                    "write it after a property, or in the node types");
        }
        // rules after properties of an interface are only checked here: node types have copies
        RowDefinition shape =
                shapes.compile(syntax.name(), false, syntax.body().properties(), List.of());
        Map<String, List<Mark>> rules = new LinkedHashMap<>();
        for (PropertySyntax property : syntax.body().properties()) {
            rules.put(
                    property.name().text(),
                    property.marks().stream().filter(PropertyCompiler::isRule).toList());
        }
        List<Property> properties =
                shape.properties().stream()
                        .map(p -> Rules.kept(p, rules.getOrDefault(p.name(), List.of())))
                        .toList();
        return new InterfaceType(
                syntax.name().text(),
                properties,
                annotations(syntax.marks(), AnnotationRules.AnnotationPosition.INTERFACE));
    }

    private NodeType node(NodeSyntax syntax) {
        List<Annotation> annotations =
                annotations(syntax.marks(), AnnotationRules.AnnotationPosition.NODE);
        var properties = new ArrayList<PropertySyntax>(syntax.body().properties());
        var implemented = new Inheritance(problems, interfaces).implemented(syntax, properties);
        RowDefinition shape =
                shapes.compile(syntax.name(), false, properties, syntax.body().rules());
        var type =
                new NodeType(nextNumber++, syntax.name().text(), implemented, shape, annotations);
        size.add(syntax.name(), type, 1);
        defaults(syntax.name(), type);
        return type;
    }

    /** Adds a relationship type for each pair of a source and a target. */
    private void edge(EdgeSyntax syntax) {
        List<Annotation> annotations =
                annotations(syntax.marks(), AnnotationRules.AnnotationPosition.EDGE).stream()
                        .filter(a -> !a.name().equals("multi"))
                        .toList();
        List<Mark> rules =
                syntax.body().rules().stream()
                        .filter(mark -> !mark.name().text().equals("card"))
                        .toList();
        RowDefinition shape =
                shapes.compile(syntax.name(), true, syntax.body().properties(), rules);
        EdgeType.Rules limits =
                CardinalityCompiler.compile(problems, syntax, !shape.key().isEmpty());
        Collection<NodeType> sources = end(syntax.from());
        Collection<NodeType> targets = end(syntax.to());
        Token name = syntax.name();
        if (sources.isEmpty()
                || targets.isEmpty()
                || !fits(name, sources.size() * targets.size())) {
            return;
        }
        checkUnique(name, shape, sources.size() > 1, targets.size() > 1);
        var declaration =
                new EdgeType.Declaration(
                        name.text(),
                        nextNumber,
                        interfaces(syntax.from()),
                        interfaces(syntax.to()));
        for (NodeType from : sources) {
            for (NodeType to : targets) {
                add(
                        name,
                        new EdgeType(
                                nextNumber++,
                                name.text(),
                                declaration,
                                from,
                                to,
                                limits,
                                shape,
                                annotations));
            }
        }
        // The pairs still share one definition. Storing or planning the schema copies it.
        size.add(name, edges.getLast(), sources.size() * targets.size());
        defaults(name, edges.getLast());
    }

    private boolean fits(Token name, int added) {
        boolean fits = interfaces.size() + nodes.size() + edges.size() + added <= TYPES_MAX;
        if (!fits) {
            problems.report(
                    name,
                    "a schema must have at most %,d types, counting each pair of source and target types as one"
                            .formatted(TYPES_MAX),
                    "list only the ends that occur");
        }
        return fits;
    }

    private void add(Token name, EdgeType type) {
        Token other = pairs.putIfAbsent(type.qualifiedName(), name);
        if (other != null) {
            problems.report(
                    name,
                    "%s from `%s` to `%s` is already declared in line %d"
                            .formatted(name, type.from().name(), type.to().name(), other.line()),
                    "remove one, or choose another name");
        }
        edges.add(type);
    }

    /**
     * Unique values are indexed for each pair of ends, so a rule must not compare relationships of
     * two pairs.
     */
    private void checkUnique(Token name, RowDefinition shape, boolean sources, boolean targets) {
        for (Constraint constraint : shape.constraints()) {
            if (constraint instanceof Constraint.Unique(_, Constraint.Columns columns)
                    && ((sources && !columns.source()) || (targets && !columns.target()))) {
                problems.report(
                        name,
                        "@unique cannot compare relationships of %s that connect different node types"
                                .formatted(name),
                        "add %s to it, or declare each pair of ends separately"
                                .formatted(sources && !columns.source() ? "@src" : "@dst"));
            }
        }
    }

    /** A name in backticks can contain colons, and must not look like a pair of ends. */
    private void checkQualifiedNames(List<Declaration> declarations) {
        for (Declaration declaration : declarations) {
            Token name = declaration.name();
            Token other = pairs.get(name.text());
            if (other != null) {
                problems.report(
                        name,
                        "%s already names relationships of %s in line %d"
                                .formatted(name, other, other.line()),
                        "choose another name");
            }
        }
    }

    /** Checks the defaults against the rules of their properties. */
    private void defaults(Token name, EntityType type) {
        Map<String, @Nullable Object> values = new LinkedHashMap<>();
        for (Property property : type.properties()) {
            property.defaultValue().ifPresent(value -> values.put(property.name(), value));
        }
        if (!values.isEmpty()
                && RowCheck.of(type).check(values, "", RowCheck.Mode.PARTIAL)
                        instanceof RowCheck.Refused(List<Violation> violations)) {
            violations.forEach(violation ->
                    problems.report(
                            name,
                            "a default of %s breaks a rule: %s"
                                    .formatted(type.name(), violation.problem()),
                            ""));
        }
    }

    /** The node types of one end, in the order of the text. */
    private Collection<NodeType> end(List<Token> names) {
        var types = new LinkedHashMap<String, NodeType>();
        var seen = new HashSet<String>();
        for (Token name : names) {
            NodeType type = nodes.get(name.text());
            if (!seen.add(name.text())) {
                problems.report(name, name + " occurs twice", "remove one");
            } else if (type != null) {
                types.put(type.name(), type);
            } else if (interfaces.containsKey(name.text())) {
                implementing(name).forEach(node -> types.put(node.name(), node));
            } else {
                var known =
                        Stream.concat(nodes.keySet().stream(), interfaces.keySet().stream())
                                .toList();
                problems.report(
                        name,
                        "unknown node type " + name,
                        SpellingSuggester.fix(name.text(), known));
            }
        }
        return types.values();
    }

    private List<NodeType> implementing(Token name) {
        List<NodeType> types =
                nodes.values().stream()
                        .filter(node -> node.interfaces().contains(name.text()))
                        .toList();
        if (types.isEmpty()) {
            problems.report(name, "no node type implements " + name, "add one, or remove this end");
        }
        return types;
    }

    private List<String> interfaces(List<Token> end) {
        return end.stream().map(Token::text).filter(interfaces::containsKey).toList();
    }

    private List<Annotation> annotations(
            List<Mark> written, AnnotationRules.AnnotationPosition annotationPosition) {
        return annotationRules.checked(written, annotationPosition).stream()
                .filter(mark -> !mark.name().text().equals("card"))
                .map(annotationRules::annotation)
                .flatMap(Optional::stream)
                .filter(Objects::nonNull)
                .toList();
    }
}
