package dev.hedgerow.sources.clone;

import dev.hedgerow.files.JsonRows;
import dev.hedgerow.files.Row;
import dev.hedgerow.graph.Commit;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.Schema;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A commit of the origin, or a part of one, as in the change feed.
 *
 * @param author who wrote all its values, if that is known
 */
record Delta(
        CommitTimestamp commit,
        String actor,
        Optional<String> author,
        boolean needsSnapshot,
        Patch patch) {
    /** It is reserved, so an origin cannot speak for a local actor. */
    private static final String PREFIX = "origin:";

    static final String ORIGIN = PREFIX + "snapshot";

    static Delta of(Untrusted json) {
        CommitTimestamp commit = json.get("commit").commit();
        return new Delta(
                commit,
                actor(json.get("actor")),
                json.find("author").map(Delta::actor),
                json.get("needsSnapshot").as(Boolean.class),
                Patch.of(json, commit.toString()));
    }

    private static String actor(Untrusted json) {
        String actor = json.text(500);
        return actor.startsWith(PREFIX) ? actor : PREFIX + actor;
    }

    boolean hasOnlyRows() {
        return patch.isLast() && patch.hasOnlyRows() && !needsSnapshot;
    }

    /** The net effect of consecutive commits that {@linkplain #hasOnlyRows have only rows}. */
    static Delta join(List<Delta> commits, Schema schema) {
        var last = new LinkedHashMap<List<?>, Row>();
        var inserted = new HashSet<List<?>>();
        for (Delta commit : commits) {
            for (Row row : commit.patch().rows()) {
                if (row instanceof Row.BadRow) {
                    throw Untrusted.damaged("its feed has an invalid row");
                }
                Map<String, @Nullable Object> json = JsonRows.write(row);
                List<?> key = key(row, schema);
                if (!last.containsKey(key) && "insert".equals(json.get("op"))) {
                    inserted.add(key);
                }
                if (!"delete".equals(json.get("op"))) {
                    json.put("op", "upsert");
                    last.put(key, JsonRows.read(row.place(), json));
                } else if (inserted.remove(key)) {
                    last.remove(key);
                } else {
                    last.put(key, row);
                }
            }
        }
        return new Delta(
                commits.getLast().commit(),
                PREFIX + "several",
                Optional.empty(),
                false,
                new Patch(
                        "%d commits of the origin".formatted(commits.size()),
                        Optional.empty(),
                        Optional.empty(),
                        List.copyOf(last.values()),
                        true,
                        Commit.Derivation.NONE));
    }

    private static List<?> key(Row row, Schema schema) {
        return switch (row) {
            case Row.NodeRow node ->
                    List.of(node.type(), node.id(), key(schema.node(node.type()), node.values()));
            case Row.EdgeRow edge ->
                    List.of(
                            edge.type(),
                            edge.id(),
                            edge.from(),
                            edge.to(),
                            key(schema.edge(edge.type()), edge.values()));
            case Row.BadRow bad -> List.of(bad);
        };
    }

    private static List<?> key(
            Optional<? extends EntityType> type, Map<String, @Nullable Object> values) {
        return type.stream()
                .flatMap(each -> each.key().stream())
                .map(each -> Optional.ofNullable(values.get(each.name())))
                .toList();
    }
}
