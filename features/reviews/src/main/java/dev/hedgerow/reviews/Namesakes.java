package dev.hedgerow.reviews;

import dev.hedgerow.core.Core;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.change.Captions;
import dev.hedgerow.core.change.ChangedRow;
import dev.hedgerow.core.row.RowViews;
import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.Commit;
import dev.hedgerow.graph.DerivedValues;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.Node;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.HeapSize;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.query.GraphTransaction;
import dev.hedgerow.query.QueryRequest;
import dev.hedgerow.query.WriteAccess;
import dev.hedgerow.schema.Schema;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the nodes of a review's target branch that have its captions too. The first review of a
 * graph counts all names, with a query that reads just their columns, where a scan of the store
 * would decode every vector. Later reviews correct these {@link NameCounts} by the rows that have
 * changed since.
 */
record Namesakes(Core core, Principal principal, Graph graph, GraphView target)
        implements Captions.Census {
    /** With more corrections, the names are counted again. */
    private static final int CORRECTIONS_MAX = 4_096;

    /** So many names fit into the cache, with room for corrections. */
    private static final long NAMES_MAX = DerivedValues.BYTES_MAX / (Long.BYTES + 1);

    /** In a larger graph, the query filters for equal captions, and look-alikes are not found. */
    private static final long NODES_MAX = Math.max(200_000, NAMES_MAX / 2);

    /** Reading a changed row costs about as much as scanning so many nodes. */
    private static final int ROW_COST = 4;

    /** So many commits and changed rows are read in place of a scan, however small the graph. */
    private static final int DISTANCE_MIN = 100;

    private static final int PROPERTIES_MAX = 32;
    private static final QueryRequest.Limits LIMITS =
            new QueryRequest.Limits(
                    QueryRequest.Limits.INTERACTIVE.timeout(), Integer.MAX_VALUE, Long.MAX_VALUE);

    @Override
    public Optional<ToIntFunction<String>> count(Set<String> properties, Set<String> captions) {
        Schema schema = target.schema();
        List<String> known =
                properties.stream()
                        .filter(name ->
                                schema.isOpen()
                                        || schema.nodes().stream()
                                                .anyMatch(type -> type.property(name).isPresent()))
                        .toList();
        if (known.isEmpty() || known.size() > PROPERTIES_MAX) {
            return known.isEmpty() ? Optional.of(_ -> 0) : Optional.empty();
        }
        long nodes = schema.nodes().stream().mapToLong(target::count).sum();
        var slot = core.graphs().derived().slot(graph.id(), NameCounts.class, known);
        Consumer<NameCounts> keep =
                counts -> slot.keep(counts, counts.bytes() + HeapSize.of(known));
        Optional<NameCounts> corrected =
                slot.get().flatMap(old -> corrected(old, known, DISTANCE_MIN + nodes / ROW_COST));
        corrected.ifPresent(keep);
        return corrected
                .or(() -> scan(known, captions, nodes > NODES_MAX, keep))
                .map(counts -> counts::count);
    }

    /** The counts of the target from those of another commit; empty if that needs a scan. */
    private Optional<NameCounts> corrected(
            NameCounts old, List<String> properties, long distanceMax) {
        Commit.Lineage from = old.lineage();
        Commit.Lineage to = target.lineage();
        if (from.equals(to)) {
            return Optional.of(old);
        }
        if (from.epoch() != to.epoch() || from.schemaVersion() != to.schemaVersion()) {
            return Optional.empty();
        }
        try {
            return target.distanceFrom(from, distanceMax)
                    .flatMap(_ -> corrections(from, properties))
                    .map(more -> old.at(to, more))
                    .filter(counts -> counts.corrections() <= CORRECTIONS_MAX);
        } catch (HedgerowException _) {
            // the other commit is no longer retained
            return Optional.empty();
        }
    }

    /** By hash, how many more nodes have a name in the target; empty if that needs a scan. */
    private Optional<Map<Long, Integer>> corrections(Commit.Lineage from, List<String> properties) {
        var more = new HashMap<Long, Integer>();
        LongConsumer step = _ -> ResourceAccount.current().checkpoint();
        try (Change.Cursor changes =
                graph.candidates(new ViewAddress.AtCommit(from.commit()), target.address())) {
            for (Change each = changes.next(step); each != null; each = changes.next(step)) {
                if (each instanceof Change.OfNode node
                        && RowViews.isShown(node)
                        && !Schema.isSystem(node.key().type())) {
                    List<Object> before = names(node.before(), properties);
                    List<Object> after = names(node.after(), properties);
                    boolean isKnown =
                            before.equals(after) || (add(more, before, -1) && add(more, after, 1));
                    if (!isKnown || more.size() > CORRECTIONS_MAX) {
                        return Optional.empty();
                    }
                }
            }
        }
        return Optional.of(more);
    }

    private static List<Object> names(Optional<Node> node, List<String> properties) {
        Map<String, Object> values =
                node.map(each -> ChangedRow.State.of(each.type(), each.values()).properties())
                        .orElse(Map.of());
        return properties.stream().map(values::get).filter(Objects::nonNull).toList();
    }

    /** Returns false if a name has a type that a query might print differently. */
    private static boolean add(Map<Long, Integer> counts, List<Object> names, int nodes) {
        var texts = new ArrayList<String>();
        for (Object name : names) {
            switch (name) {
                case String _, Long _, Integer _, Boolean _, UUID _, LocalDate _ ->
                        texts.add(left(name.toString()));
                default -> {
                    return false;
                }
            }
        }
        for (long hash : NameCounts.hashes(texts)) {
            counts.merge(hash, nodes, Integer::sum);
        }
        return true;
    }

    /** As Cypher's function of this name. */
    private static String left(String text) {
        return text.codePointCount(0, text.length()) <= Captions.LENGTH_MAX
                ? text
                : text.substring(0, text.offsetByCodePoints(0, Captions.LENGTH_MAX));
    }

    /**
     * Counts at least the nodes that have one of the captions.
     *
     * @param keep gets the counts if they cover all names
     */
    private Optional<NameCounts> scan(
            List<String> properties,
            Set<String> captions,
            boolean isFiltered,
            Consumer<NameCounts> keep) {
        var request =
                new QueryRequest(
                        cypher(properties, isFiltered),
                        Map.of("captions", isFiltered ? List.copyOf(captions) : List.of()),
                        Optional.empty(),
                        LIMITS);
        var options = GraphTransaction.Options.of(request.chargedTo(principal.account()));
        var found = new Found(captions);
        try (var transaction = core.queries().begin(graph, target.address(), options)) {
            var result = transaction.run(request, WriteAccess.NONE);
            if (result.run(rows -> rows.forEach(found::add)).truncated()) {
                return Optional.empty();
            }
        } catch (HedgerowException _) {
            // a review must stay readable, also if its graph does not fit into memory
            return Optional.empty();
        }
        var counts = NameCounts.of(target.lineage(), found.hashes.build().toArray());
        if (!isFiltered && found.names <= NAMES_MAX) {
            keep.accept(counts);
        }
        return Optional.of(counts);
    }

    /** The hashes of a scan. Beyond {@link #NAMES_MAX}, it keeps only those of the captions. */
    private static final class Found {
        private final LongStream.Builder hashes = LongStream.builder();
        private final long[] wanted;
        private long names;

        Found(Set<String> captions) {
            wanted = captions.stream().mapToLong(NameCounts::hash).sorted().toArray();
        }

        void add(List<@Nullable Object> node) {
            for (long hash : NameCounts.hashes(node)) {
                if (++names <= NAMES_MAX || Arrays.binarySearch(wanted, hash) >= 0) {
                    hashes.add(hash);
                }
            }
        }
    }

    private static String cypher(List<String> properties, boolean isFiltered) {
        List<String> columns =
                IntStream.range(0, properties.size()).mapToObj(i -> "c" + i).toList();
        String values =
                IntStream.range(0, properties.size())
                        .mapToObj(i ->
                                "left(toStringOrNull(n.`%s`), %d) AS c%d"
                                        .formatted(
                                                properties.get(i).replace("`", "``"),
                                                Captions.LENGTH_MAX,
                                                i))
                        .collect(Collectors.joining(", "));
        String filter =
                columns.stream()
                        .map(each -> each + (isFiltered ? " IN $captions" : " IS NOT NULL"))
                        .collect(Collectors.joining(" OR "));
        return "MATCH (n) WITH %s WHERE %s RETURN %s"
                .formatted(values, filter, String.join(", ", columns));
    }
}
