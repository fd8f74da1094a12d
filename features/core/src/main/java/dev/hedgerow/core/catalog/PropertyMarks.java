package dev.hedgerow.core.catalog;

import dev.hedgerow.core.access.Authorizer;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.database.host.Engine;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphMarks;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.SpellingSuggester;
import dev.hedgerow.schema.HiddenProperties;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Transaction;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks and changes a graph's marks: the names, such as {@code Customer.email}, that say which
 * properties are hidden.
 */
public record PropertyMarks(Engine engine, Authorizer authorizer, Graph graph) {
    public static final String ACTION = "change hidden properties";

    private static final int NAME_MAX = 500;

    /** The mark for what a user has typed. */
    public String parse(String text) {
        int dot = text.indexOf('.');
        if (text.isBlank() || text.length() > NAME_MAX || dot == 0 || text.endsWith(".")) {
            throw Call.invalid(
                    "A hidden property must be 'Type.property' or 'property', in at most %d characters, got '%.100s'"
                            .formatted(NAME_MAX, text));
        }
        return dot < 0 || main().isOpen() ? HiddenProperties.forAnyType(text) : text;
    }

    private Schema main() {
        return graph.schema(Branch.MAIN);
    }

    private HiddenProperties resolve(Reader reader, Collection<String> marks) {
        return new GraphMarks(engine.graphs()).resolve(reader, graph.id(), marks);
    }

    /** What some marks hide on main, with the present names. */
    public List<String> properties(Reader reader, Collection<String> marks) {
        return resolve(reader, marks).marksIn(main());
    }

    /** Rejects a mark of a key, and one that a typed graph has never had a property for. */
    public void check(Reader reader, String mark) {
        HiddenProperties hidden = resolve(reader, List.of(mark));
        hidden.key(main())
                .ifPresent(key -> {
                    throw Call.invalid(
                            "Cannot hide %s: %s is a key or has given the rows their ids, which every reader sees. Give the type another key first"
                                    .formatted(mark, key));
                });
        if (!main().isOpen() && !hidden.matchesAny()) {
            List<String> known =
                    HiddenProperties.types(main())
                            .flatMap(type ->
                                    type.properties().stream()
                                            .filter(each -> !type.key().contains(each))
                                            .flatMap(each -> HiddenProperties.marksOf(type, each)))
                            .distinct()
                            .toList();
            throw Call.invalid(
                    "Cannot hide %s: the graph %s has no such property%s"
                            .formatted(
                                    mark,
                                    graph.entry().name(),
                                    SpellingSuggester.word(mark, known)
                                            .map(". Did you mean %s?"::formatted)
                                            .orElse("")));
        }
    }

    /**
     * The marks that match no property of an open graph. Such a graph accepts any name, so a
     * misspelt mark would silently hide nothing.
     */
    public List<String> unused(Principal principal, List<String> marks) {
        if (marks.isEmpty() || !main().isOpen()) {
            return List.of();
        }
        Set<String> used =
                engine.queries()
                        .inspect(
                                graph,
                                ViewAddress.MAIN,
                                principal.account(),
                                Duration.ofMinutes(5),
                                (version, _) -> version.propertyNames());
        return marks.stream()
                .map(mark -> mark.substring(mark.indexOf('.') + 1))
                .filter(name -> !used.contains(name))
                .map("Nothing on main has the property '%s' yet: check its spelling"::formatted)
                .toList();
    }

    /** The marks without those of a property, under whichever name they were set. */
    public NavigableSet<String> without(
            Reader reader, Collection<String> marks, List<String> shown) {
        var rest = new TreeSet<>(marks);
        for (String mark : shown) {
            List<String> properties = properties(reader, List.of(mark));
            // A property that is visible already is no error, so that a client can repeat this.
            if (!main().isOpen()
                    && !marks.contains(mark)
                    && !resolve(reader, List.of(mark)).matchesAny()) {
                throw Call.invalid(
                        "Cannot unhide %s: the marks of %s are %s"
                                .formatted(
                                        mark,
                                        graph.entry().name(),
                                        marks.isEmpty() ? "none" : String.join(", ", marks)));
            }
            rest.removeIf(each ->
                    each.equals(mark)
                            || (!properties.isEmpty()
                                    && properties(reader, List.of(each)).equals(properties)));
        }
        for (String mark : shown) {
            for (String other : rest) {
                if (resolve(reader, List.of(other)).marks().contains(mark)) {
                    throw Call.invalid(
                            "Cannot unhide %s: the mark %s covers it, or it is computed from that property. Unhide that"
                                    .formatted(mark, other));
                }
            }
        }
        return rest;
    }

    /** Edits the marks in a transaction of its own. */
    public void change(Principal principal, Consumer<NavigableSet<String>> edit) {
        engine.store()
                .transact(tx -> {
                    var all = new TreeSet<>(engine.graphs().entry(tx, graph.id()).hidden());
                    edit.accept(all);
                    put(tx, principal, all);
                    return all;
                });
    }

    /** Stores the marks, with an entry in the audit log if they differ. */
    public void put(Transaction tx, Principal principal, Collection<String> marks) {
        List<String> old = engine.graphs().entry(tx, graph.id()).hidden();
        String changes =
                Stream.concat(
                                marks.stream()
                                        .filter(each -> !old.contains(each))
                                        .map("hide "::concat),
                                old.stream()
                                        .filter(each -> !marks.contains(each))
                                        .map("unhide "::concat))
                        .collect(Collectors.joining(", "));
        if (!changes.isEmpty()) {
            new GraphMarks(engine.graphs()).put(tx, graph.id(), marks);
            authorizer
                    .audit()
                    .record(
                            tx,
                            principal,
                            ACTION,
                            graph.entry().name(),
                            graph.id().value(),
                            changes);
        }
    }
}
