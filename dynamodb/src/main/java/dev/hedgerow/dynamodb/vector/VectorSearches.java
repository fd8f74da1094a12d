package dev.hedgerow.dynamodb.vector;

import dev.hedgerow.dynamodb.access.ReadExecutor;
import dev.hedgerow.dynamodb.error.ErrorMessage;
import dev.hedgerow.dynamodb.error.VectorMessage;
import dev.hedgerow.dynamodb.expression.ExpressionKind;
import dev.hedgerow.dynamodb.expression.Expressions;
import dev.hedgerow.dynamodb.expression.Projection;
import dev.hedgerow.dynamodb.item.Capacity;
import dev.hedgerow.dynamodb.item.CapacityReport;
import dev.hedgerow.dynamodb.item.ItemKeys;
import dev.hedgerow.dynamodb.item.PageReader;
import dev.hedgerow.dynamodb.item.VectorEntries;
import dev.hedgerow.dynamodb.request.ExpressionParameters;
import dev.hedgerow.dynamodb.schema.IndexSchema;
import dev.hedgerow.dynamodb.schema.IndexSchema.Kind;
import dev.hedgerow.dynamodb.schema.IndexSchema.State;
import dev.hedgerow.dynamodb.schema.TableSchema;
import dev.hedgerow.dynamodb.schema.VectorSchema;
import dev.hedgerow.dynamodb.value.StoredItem;
import dev.hedgerow.dynamodb.value.Value;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Reader.Direction;
import dev.hedgerow.store.Tuple;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Implements SearchVectors, which finds the items whose vectors are closest to one. */
public final class VectorSearches {
    private static final Duration TIME_MAX = Duration.ofSeconds(30);

    private final ReadExecutor readExecutor;
    private final Expressions expressions;
    private final Clock clock;

    public VectorSearches(ReadExecutor readExecutor, Expressions expressions, Clock clock) {
        this.readExecutor = readExecutor;
        this.expressions = expressions;
        this.clock = clock;
    }

    public byte[] search(byte[] body) {
        SearchRequest request = SearchRequest.read(body);
        float[] vector = request.vector();
        var expression =
                new ExpressionParameters(
                        request.parameters(),
                        expressions,
                        List.of(ExpressionKind.SEARCH_CONDITION, ExpressionKind.PROJECTION));
        expression.placeholders();
        expression.checkTogether(List.of(), true);
        var searchCondition =
                SearchCondition.of(expression.condition(ExpressionKind.SEARCH_CONDITION));
        Optional<Projection> projection = expression.projection();
        expression.checkAllUsed();
        return readExecutor.read(tableResolver -> {
            TableSchema table = tableResolver.requireActive(request.parameters().table());
            IndexSchema index = index(table, request.index());
            VectorSchema searched = index.vector().orElseThrow();
            if (vector.length != searched.dimensions()) {
                throw VectorMessage.SEARCH_DIMENSIONS.refusal(vector.length, searched.dimensions());
            }
            KeyRange range = range(table, index, searchCondition.check(searched));
            var nearest =
                    new NearestEntries(new Similarity(searched.distance(), vector), request.top());
            long bytes = read(tableResolver.reader(), range, searched, searchCondition, nearest);
            var results = new SearchResults(index, searched, projection);
            boolean counted = request.parameters().capacityReport() != CapacityReport.NONE;
            return results.answer(
                    nearest.best(),
                    counted
                            ? Optional.of(Math.max(Capacity.VECTOR_BYTES_MIN, bytes))
                            : Optional.empty());
        });
    }

    private static IndexSchema index(TableSchema table, String name) {
        IndexSchema index =
                table.index(name)
                        .filter(found -> found.kind() == Kind.VECTOR)
                        .filter(found -> found.state() != State.DELETING)
                        .orElseThrow(() -> ErrorMessage.INDEX_NOT_FOUND.refusal(name));
        if (index.state() != State.ACTIVE) {
            throw VectorMessage.BACKFILLING.refusal(name);
        }
        return index;
    }

    /** The entries with this partition key, or all of an index without one. */
    private static KeyRange range(TableSchema table, IndexSchema index, Optional<Value> hash) {
        return hash.map(value -> Tuple.of(ItemKeys.element(value)))
                .map(parts -> ItemKeys.partition(table.id(), index.number(), parts))
                .map(ItemKeys::prefix)
                .orElseGet(() -> ItemKeys.whole(table.id(), index.number()));
    }

    /** Compares all entries of the range. Returns their size. */
    private long read(
            Reader reader,
            KeyRange range,
            VectorSchema vector,
            SearchCondition condition,
            NearestEntries nearest) {
        Deadline deadline = clock.deadline(TIME_MAX);
        KeyRange rest = range;
        long bytes = 0;
        while (true) {
            var last = new Key[1];
            PageReader.PageLimits page =
                    PageReader.read(
                            reader,
                            rest,
                            Direction.ASCENDING,
                            Integer.MAX_VALUE,
                            row -> {
                                last[0] = row.key();
                                var entry = new StoredItem(row.value());
                                if (condition.accepts(entry)) {
                                    nearest.add(entry);
                                }
                                return VectorEntries.size(vector, entry);
                            });
            bytes += page.bytes();
            if (!page.full()) {
                return bytes;
            }
            if (deadline.passed(clock)) {
                throw VectorMessage.TOO_LONG.refusal(TIME_MAX.toSeconds());
            }
            rest = rest.after(last[0]);
        }
    }
}
