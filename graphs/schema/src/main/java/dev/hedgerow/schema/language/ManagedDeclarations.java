package dev.hedgerow.schema.language;

import dev.hedgerow.schema.Annotation;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.ManagedSchema;
import dev.hedgerow.schema.ManagedSchema.Age;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.language.Syntax.Argument;
import dev.hedgerow.schema.language.Syntax.Body;
import dev.hedgerow.schema.language.Syntax.Declaration;
import dev.hedgerow.schema.language.Syntax.EdgeSyntax;
import dev.hedgerow.schema.language.Syntax.InterfaceSyntax;
import dev.hedgerow.schema.language.Syntax.Mark;
import dev.hedgerow.schema.language.Syntax.NodeSyntax;
import dev.hedgerow.schema.language.Syntax.PropertySyntax;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Adds the declarations of a source to those of a text. It works on syntax trees, because the text
 * alone need not compile.
 */
public final class ManagedDeclarations {
    private final List<Declaration> written;

    private ManagedDeclarations(List<Declaration> written) {
        this.written = written;
    }

    /** See {@link ManagedSchema#complete}. */
    public static Schema compile(
            ManagedSchema managed, String file, String text, Age age, LongConsumer memory) {
        var problems = new Problems("source");
        List<Declaration> declared =
                Parser.parse(
                        Lexer.tokens(Printer.print(managed.declared()), problems, memory),
                        problems);
        return SchemaCompiler.compile(
                file,
                text,
                memory,
                written -> {
                    var all =
                            new ManagedDeclarations(written).with(declared, managed.current(), age);
                    return age == Age.SUPERSEDED ? new ManagedDeclarations(all).resolvable() : all;
                });
    }

    /** Compiles what does not depend on a source. */
    public static Schema compileAlone(String file, String text, LongConsumer memory) {
        return SchemaCompiler.compile(
                file, text, memory, written -> new ManagedDeclarations(written).resolvable());
    }

    private List<Declaration> with(List<Declaration> declared, Schema current, Age age) {
        var all = new ArrayList<>(written);
        List<List<?>> identities = written.stream().map(ManagedDeclarations::identity).toList();
        for (Declaration source : declared) {
            int at = identities.indexOf(identity(source));
            Optional<? extends EntityType> type = find(current, source);
            if (type.isPresent() && at < 0 && !isRenamed(source, current)) {
                all.add(merged(source.with(List.of(), Body.EMPTY), source, type.get(), age));
            } else if (type.isPresent() && at >= 0) {
                all.set(at, merged(written.get(at), source, type.get(), age));
            }
        }
        return all;
    }

    /**
     * Whether the text renames a type of the source. That type is then not added, so that the graph
     * rejects the rename instead of creating a second type.
     */
    private boolean isRenamed(Declaration source, Schema current) {
        return written.stream()
                .anyMatch(each ->
                        renames(each.marks(), source.name()) && find(current, each).isEmpty());
    }

    private static boolean renames(List<Mark> marks, Token name) {
        return marks.stream()
                .filter(each -> each.name().text().equals(Annotation.RENAME_FROM))
                .flatMap(each -> each.arguments().stream())
                .anyMatch(each -> each.at().text().equals(name.text()));
    }

    private static List<?> identity(Declaration type) {
        return type instanceof EdgeSyntax edge
                ? List.of(edge.name().text(), texts(edge.from()), texts(edge.to()))
                : List.of(type.name().text(), type instanceof NodeSyntax);
    }

    private static List<String> texts(List<Token> tokens) {
        return tokens.stream().map(Token::text).toList();
    }

    private static Optional<? extends EntityType> find(Schema schema, Declaration type) {
        return type instanceof EdgeSyntax edge
                ? schema.edges(edge.name().text()).stream()
                        .filter(each ->
                                texts(edge.from()).contains(each.from().name())
                                        && texts(edge.to()).contains(each.to().name()))
                        .findFirst()
                : schema.node(type.name().text());
    }

    private Declaration merged(Declaration own, Declaration source, EntityType type, Age age) {
        List<PropertySyntax> visible = properties(own);
        Set<String> listed = names(visible);
        // The text can write the key after a property, or as a rule.
        List<Mark> keys =
                Stream.concat(
                                own.body().rules().stream(),
                                visible.stream().flatMap(each -> each.marks().stream()))
                        .filter(each -> each.name().text().equals("key"))
                        .toList();
        var properties = new ArrayList<>(own.body().properties());
        for (PropertySyntax declared : source.body().properties()) {
            String name = declared.name().text();
            Property stored = type.property(name).orElse(null);
            List<Mark> marks = missing(declared.marks(), keys);
            boolean isRenamed =
                    visible.stream()
                            .anyMatch(each ->
                                    renames(each.marks(), declared.name())
                                            && type.property(each.name().text()).isEmpty());
            if (stored != null && !listed.contains(name) && !isRenamed) {
                boolean nullable = declared.nullable() || stored.nullable();
                properties.add(new PropertySyntax(declared.name(), stored.type(), nullable, marks));
            } else if (stored != null) {
                properties.replaceAll(each ->
                        each.name().text().equals(name) ? merged(each, stored, marks, age) : each);
            }
        }
        if (properties.size() > own.body().properties().size()) {
            List<String> order = type.properties().stream().map(Property::name).toList();
            properties.sort(
                    Comparator.comparing(
                            each -> order.indexOf(each.name().text()), Integer::compareUnsigned));
        }
        return own.with(
                union(own.marks(), source.marks()),
                new Body(
                        properties,
                        union(own.body().rules(), missing(source.body().rules(), keys))));
    }

    private static PropertySyntax merged(
            PropertySyntax own, Property stored, List<Mark> declared, Age age) {
        boolean isOutdated =
                age != Age.PRESENT && own.type() != null && !stored.type().equals(own.type());
        return new PropertySyntax(
                own.name(),
                isOutdated ? stored.type() : own.type(),
                own.nullable(),
                // the text's annotations were written for values of another type
                isOutdated && age == Age.SUPERSEDED && !isKey(own)
                        ? declared
                        : union(own.marks(), declared));
    }

    private static boolean isKey(PropertySyntax property) {
        return property.marks().stream().anyMatch(each -> each.name().text().equals("key"));
    }

    private static List<Mark> union(List<Mark> own, List<Mark> declared) {
        return Stream.concat(own.stream(), missing(declared, own).stream()).toList();
    }

    private static List<Mark> missing(List<Mark> marks, List<Mark> others) {
        List<String> names = texts(others.stream().map(Mark::name).toList());
        return marks.stream().filter(each -> !names.contains(each.name().text())).toList();
    }

    /** The properties of a type, including those of its interfaces. */
    private List<PropertySyntax> properties(Declaration type) {
        List<String> names = type instanceof NodeSyntax node ? texts(node.interfaces()) : List.of();
        return Stream.concat(
                        Stream.of(type),
                        written.stream()
                                .filter(each ->
                                        each instanceof InterfaceSyntax
                                                && names.contains(each.name().text())))
                .flatMap(each -> each.body().properties().stream())
                .toList();
    }

    private static Set<String> names(List<PropertySyntax> properties) {
        return properties.stream().map(each -> each.name().text()).collect(Collectors.toSet());
    }

    /** Without the relationship types, rules and embeddings that name something unknown. */
    private List<Declaration> resolvable() {
        Set<String> ends =
                written.stream()
                        .filter(each -> !(each instanceof EdgeSyntax))
                        .map(each -> each.name().text())
                        .collect(Collectors.toSet());
        return written.stream()
                .filter(each ->
                        !(each instanceof EdgeSyntax edge)
                                || (ends.containsAll(texts(edge.from()))
                                        && ends.containsAll(texts(edge.to()))))
                .map(this::resolvable)
                .toList();
    }

    private Declaration resolvable(Declaration type) {
        var known = new HashSet<>(names(properties(type)));
        known.addAll(List.of("src", "dst"));
        var properties = new ArrayList<>(type.body().properties());
        properties.replaceAll(each ->
                new PropertySyntax(
                        each.name(),
                        each.type(),
                        each.nullable(),
                        resolvable(each.marks(), known)));
        return type.with(
                type.marks(), new Body(properties, resolvable(type.body().rules(), known)));
    }

    private static List<Mark> resolvable(List<Mark> marks, Set<String> known) {
        return marks.stream()
                .filter(mark ->
                        mark.arguments().stream()
                                .filter(each ->
                                        mark.name().text().equals(Annotation.EMBED)
                                                ? each instanceof Argument.Literal
                                                : AnnotationParser.isRule(mark)
                                                        && each instanceof Argument.Word)
                                .allMatch(each -> known.contains(each.at().text())))
                .toList();
    }
}
