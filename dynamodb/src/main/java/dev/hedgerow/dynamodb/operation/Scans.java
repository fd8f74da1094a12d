package dev.hedgerow.dynamodb.operation;

import dev.hedgerow.dynamodb.access.ReadExecutor;
import dev.hedgerow.dynamodb.error.ErrorMessage;
import dev.hedgerow.dynamodb.error.VectorMessage;
import dev.hedgerow.dynamodb.expression.Condition;
import dev.hedgerow.dynamodb.expression.ExpressionKind;
import dev.hedgerow.dynamodb.expression.Expressions;
import dev.hedgerow.dynamodb.expression.Projection;
import dev.hedgerow.dynamodb.item.ItemKeys;
import dev.hedgerow.dynamodb.request.ExpressionParameters;
import dev.hedgerow.dynamodb.request.LegacyParameters;
import dev.hedgerow.dynamodb.request.ParameterValidation;
import dev.hedgerow.dynamodb.request.Parameters;
import dev.hedgerow.dynamodb.schema.IndexSchema;
import dev.hedgerow.dynamodb.schema.TableSchema;
import dev.hedgerow.dynamodb.value.Value;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader.Direction;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Implements the API operation Scan, which reads a whole table or one segment of it. */
public final class Scans {
    private static final int SEGMENTS_MAX = 1_000_000;

    private final ReadExecutor readExecutor;
    private final Expressions expressions;

    public Scans(ReadExecutor readExecutor, Expressions expressions) {
        this.readExecutor = readExecutor;
        this.expressions = expressions;
    }

    public byte[] scan(byte[] body) {
        Parameters p = Parameters.read(body);
        check(p);
        var expression =
                new ExpressionParameters(
                        p, expressions, List.of(ExpressionKind.PROJECTION, ExpressionKind.FILTER));
        expression.checkTogether(p.legacyOfListing("ScanFilter", p.scanFilter != null), false);
        p.checkOperator(p.scanFilter);
        Optional<Projection> legacyProjection =
                Optional.ofNullable(p.attributesToGet).map(LegacyParameters::projection);
        Optional<Condition> legacyFilter =
                Optional.ofNullable(p.scanFilter)
                        .flatMap(map -> LegacyParameters.filter(map, p.conditionalOperator));
        Map<String, Value> start = p.startKey();
        checkSegments(p);
        Optional<Condition> filter =
                expression.condition(ExpressionKind.FILTER).or(() -> legacyFilter);
        Optional<Projection> projection = expression.projection().or(() -> legacyProjection);
        expression.checkAllUsed();
        PagedRead.checkSelect(p, ErrorMessage.SELECT_PROJECTED_SCAN);
        return readExecutor.read(tableResolver -> {
            TableSchema table = tableResolver.requireActive(p.table());
            Optional<IndexSchema> index = Queries.index(p, table, VectorMessage.SCAN);
            if (start != null) {
                PagedRead.checkStart(
                        table,
                        index,
                        start,
                        index.isPresent() ? ErrorMessage.START_INVALID : ErrorMessage.START_SCHEMA);
            }
            var pagedRead = new PagedRead(p, table, index, filter, projection);
            KeyRange whole = range(p, table, index, start);
            KeyRange range = pagedRead.startingAfter(whole, start, Direction.ASCENDING);
            return pagedRead.answer(tableResolver.reader(), range, Direction.ASCENDING);
        });
    }

    private static void check(Parameters p) {
        Queries.checkFirst(p);
        var parameterValidation =
                new ParameterValidation()
                        .oneOf(
                                "returnConsumedCapacity",
                                p.returnConsumedCapacity,
                                ParameterValidation.CAPACITY)
                        .length("attributesToGet", p.attributesToGet, 1, 255)
                        .atLeast("segment", p.segment, 0)
                        .atMost("segment", p.segment, SEGMENTS_MAX - 1)
                        .oneOf("select", p.select, ParameterValidation.SELECT)
                        .atLeast("totalSegments", p.totalSegments, 1)
                        .atMost("totalSegments", p.totalSegments, SEGMENTS_MAX)
                        .notNull("tableName", p.tableName)
                        .tableName("tableName", p.tableName)
                        .nameInCharacters("indexName", p.indexName, 3);
        Queries.comparisons(parameterValidation, "scanFilter", p.scanFilter);
        parameterValidation.check();
    }

    private static void checkSegments(Parameters p) {
        if (p.segment != null && p.totalSegments == null) {
            throw ErrorMessage.SEGMENTS_MISSING.refusal();
        }
        if (p.totalSegments != null && p.segment == null) {
            throw ErrorMessage.SEGMENT_MISSING.refusal();
        }
        if (p.segment != null && p.totalSegments != null && p.segment >= p.totalSegments) {
            throw ErrorMessage.SEGMENT_TOO_HIGH.refusal(p.segment, p.totalSegments);
        }
    }

    private static KeyRange range(
            Parameters p,
            TableSchema table,
            Optional<IndexSchema> index,
            @Nullable Map<String, Value> start) {
        int number = ItemKeys.number(table, index);
        if (p.segment == null || p.totalSegments == null) {
            return ItemKeys.whole(table.id(), number);
        }
        KeyRange segment = ItemKeys.segment(table.id(), number, p.segment, p.totalSegments);
        if (start != null) {
            Key key =
                    index.map(found -> ItemKeys.indexRow(table, found, start))
                            .orElseGet(() -> ItemKeys.item(table, start));
            if (!segment.contains(key)) {
                throw ErrorMessage.START_SEGMENT.refusal(p.totalSegments, p.segment);
            }
        }
        return segment;
    }
}
