package dev.hedgerow.acceptance;

import static dev.hedgerow.acceptance.MemoryReviewer.GRAPH;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.api.Memory;
import dev.hedgerow.api.MemoryEndpoints;
import dev.hedgerow.api.PageRequest;
import dev.hedgerow.api.Query;
import dev.hedgerow.client.HedgerowClient;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Compares what each scope reads before and after a step of the {@link MemoryModel}. Its readers
 * use main, because a recall on a standing branch would merge into it.
 */
final class MemoryIsolation {
    private final MemoryReviewer person;
    private final Map<String, HedgerowClient> readers = new TreeMap<>();
    private final Map<String, View> views = new HashMap<>();
    private Set<List<String>> globals = Set.of();
    private String head = "";

    private record View(
            Set<String> ownFacts,
            Set<Memory.Link> links,
            Set<String> facts,
            Set<String> names,
            Set<String> aliases) {
        static final View EMPTY = new View(Set.of(), Set.of(), Set.of(), Set.of(), Set.of());
    }

    MemoryIsolation(MemoryReviewer person, Supplier<HedgerowClient> clients, List<String> scopes) {
        this.person = person;
        for (String scope : scopes) {
            String token = person.token("reader", "read", Optional.of(scope));
            readers.put(scope, clients.get().withTokens(() -> token));
        }
    }

    /** Checks a step of an agent in this scope, or a decision about its review. */
    void check(String active, boolean isBound) {
        String before = head;
        head = person.client().graph(GRAPH).query(Query.builder("RETURN 1").build()).commit();
        if (head.equals(before)) {
            return;
        }
        Set<List<String>> now =
                Set.copyOf(
                        person.rows(
                                "main",
                                "MATCH (f:Fact) WHERE f.scope IS NULL OPTIONAL MATCH (f)-[:ABOUT]->(e) RETURN f.text, e.name"));
        if (isBound) {
            assertThat(now).as("global facts").isEqualTo(globals);
        }
        readers.forEach((scope, reader) -> {
            View old = views.getOrDefault(scope, View.EMPTY);
            View view = read(reader);
            views.put(scope, view);
            if (!scope.equals(active)) {
                assertThat(view.ownFacts()).as("facts of " + scope).isEqualTo(old.ownFacts());
                assertThat(view.links()).as("links of " + scope).isEqualTo(old.links());
                if (now.equals(globals)) {
                    assertThat(view).as(scope).isEqualTo(old);
                }
            }
        });
        globals = now;
    }

    private static View read(HedgerowClient reader) {
        Memory.Recalled all = recall(reader, List.of());
        var page =
                new MemoryEndpoints.ListFactsRequest(
                        GRAPH, Optional.empty(), PageRequest.first(PageRequest.LIMIT_MAX));
        return new View(
                texts(reader.call(MemoryEndpoints.LIST_FACTS, page).facts()),
                Set.copyOf(all.links()),
                texts(all.facts()),
                Set.copyOf(all.entities()),
                Set.copyOf(recall(reader, List.of("anna", "cem")).about()));
    }

    private static Set<String> texts(List<Memory.Fact> facts) {
        return facts.stream().map(Memory.Fact::text).collect(Collectors.toSet());
    }

    private static Memory.Recalled recall(HedgerowClient reader, List<String> about) {
        Optional<String> none = Optional.empty();
        var body =
                new Memory.Recall(
                        none,
                        Optional.of(about),
                        none,
                        none,
                        Optional.of(100),
                        none,
                        Optional.empty());
        return reader.call(MemoryEndpoints.RECALL, new MemoryEndpoints.RecallRequest(GRAPH, body));
    }
}
