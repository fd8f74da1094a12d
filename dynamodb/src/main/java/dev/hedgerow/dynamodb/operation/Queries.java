package dev.hedgerow.dynamodb.operation;

import dev.hedgerow.dynamodb.access.ReadExecutor;
import dev.hedgerow.dynamodb.access.TableResolver;
import dev.hedgerow.dynamodb.error.ErrorMessage;
import dev.hedgerow.dynamodb.error.VectorMessage;
import dev.hedgerow.dynamodb.expression.Condition;
import dev.hedgerow.dynamodb.expression.ExpressionKind;
import dev.hedgerow.dynamodb.expression.Expressions;
import dev.hedgerow.dynamodb.expression.KeyConditions;
import dev.hedgerow.dynamodb.expression.KeyConditions.KeyTest;
import dev.hedgerow.dynamodb.expression.PathCollector;
import dev.hedgerow.dynamodb.expression.Projection;
import dev.hedgerow.dynamodb.item.ItemKeys;
import dev.hedgerow.dynamodb.item.KeyRanges;
import dev.hedgerow.dynamodb.item.SchemaValidation;
import dev.hedgerow.dynamodb.request.ExpressionParameters;
import dev.hedgerow.dynamodb.request.LegacyCondition;
import dev.hedgerow.dynamodb.request.LegacyParameters;
import dev.hedgerow.dynamodb.request.ParameterValidation;
import dev.hedgerow.dynamodb.request.Parameters;
import dev.hedgerow.dynamodb.schema.IndexSchema;
import dev.hedgerow.dynamodb.schema.KeyAttribute;
import dev.hedgerow.dynamodb.schema.KeySchema;
import dev.hedgerow.dynamodb.schema.TableSchema;
import dev.hedgerow.dynamodb.value.Value;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Reader.Direction;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Implements the API operation Query, which reads a range of one partition. */
public final class Queries {
    private static final int CONDITIONS_MAX = 2;

    private final ReadExecutor readExecutor;
    private final Expressions expressions;

    public Queries(ReadExecutor readExecutor, Expressions expressions) {
        this.readExecutor = readExecutor;
        this.expressions = expressions;
    }

    public byte[] query(byte[] body) {
        return readExecutor.read(querying(body));
    }

    /**
     * The same without blocking.
     *
     * @throws dev.hedgerow.store.WouldBlockException as {@link ReadExecutor#readInMemory}
     */
    public byte[] queryInMemory(byte[] body) {
        return readExecutor.readInMemory(querying(body));
    }

    private Function<TableResolver, byte[]> querying(byte[] body) {
        Parameters p = Parameters.read(body);
        check(p);
        var expression =
                new ExpressionParameters(
                        p,
                        expressions,
                        List.of(
                                ExpressionKind.PROJECTION,
                                ExpressionKind.FILTER,
                                ExpressionKind.KEY_CONDITION));
        expression.checkTogether(legacy(p), false);
        p.checkOperator(p.queryFilter);
        Optional<Condition> legacyFilter =
                Optional.ofNullable(p.queryFilter)
                        .flatMap(map -> LegacyParameters.filter(map, p.conditionalOperator));
        Optional<Projection> legacyProjection =
                Optional.ofNullable(p.attributesToGet).map(LegacyParameters::projection);
        Map<String, Value> start = p.startKey();
        KeyConditions keys = keyConditions(p, expression);
        Optional<Condition> filter =
                expression.condition(ExpressionKind.FILTER).or(() -> legacyFilter);
        Optional<Projection> projection = expression.projection().or(() -> legacyProjection);
        expression.checkAllUsed();
        PagedRead.checkSelect(p, ErrorMessage.SELECT_PROJECTED_QUERY);
        return tableResolver -> {
            TableSchema table = tableResolver.requireActive(p.table());
            return answer(
                    tableResolver.reader(), p, table, keys, new Parts(filter, projection, start));
        };
    }

    /** The parameters of a query without its keys. */
    private record Parts(
            Optional<Condition> filter,
            Optional<Projection> projection,
            @Nullable Map<String, Value> start) {}

    private static void check(Parameters p) {
        checkFirst(p);
        var parameterValidation =
                new ParameterValidation()
                        .oneOf(
                                "returnConsumedCapacity",
                                p.returnConsumedCapacity,
                                ParameterValidation.CAPACITY)
                        .length("attributesToGet", p.attributesToGet, 1, 255)
                        .oneOf("select", p.select, ParameterValidation.SELECT)
                        .notNull("tableName", p.tableName)
                        .tableName("tableName", p.tableName)
                        .nameInCharacters("indexName", p.indexName, 3);
        comparisons(parameterValidation, "queryFilter", p.queryFilter);
        comparisons(parameterValidation, "keyConditions", p.keyConditions);
        parameterValidation.check();
    }

    /** The errors that the newer layer reports alone. */
    static void checkFirst(Parameters p) {
        ParameterValidation.tableGiven(p.tableName);
        new ParameterValidation()
                .found(p.limit != null && p.limit < 1, ErrorMessage.MEMBER_LEAST_NEWER, "Limit", 1)
                .check();
        if (p.conditionalOperator != null
                && !ParameterValidation.LOGIC.contains(p.conditionalOperator)) {
            throw ErrorMessage.MEMBER_LOGIC.refusal();
        }
    }

    static void comparisons(
            ParameterValidation parameterValidation,
            String place,
            @Nullable Map<String, LegacyCondition> conditions) {
        if (conditions != null) {
            for (var each : conditions.entrySet()) {
                String member = place + "." + each.getKey() + ".member.comparisonOperator";
                String operator = each.getValue().comparisonOperator;
                parameterValidation
                        .notNull(member, operator)
                        .oneOf(member, operator, ParameterValidation.COMPARISONS);
            }
        }
    }

    private static List<String> legacy(Parameters p) {
        List<String> legacy = p.legacyOfListing("QueryFilter", p.queryFilter != null);
        // these can be combined with the other expressions
        if (p.keyConditions != null && p.keyConditionExpression != null) {
            legacy.add("KeyConditions");
        }
        return legacy;
    }

    private static KeyConditions keyConditions(Parameters p, ExpressionParameters expression) {
        String text = p.keyConditionExpression;
        KeyConditions keys;
        if (text != null) {
            keys = expression.placeholders().keyConditions(text);
        } else if (p.keyConditions != null) {
            keys = LegacyParameters.keyConditions(p.keyConditions);
        } else {
            throw ErrorMessage.QUERY_NO_KEY.refusal();
        }
        keys.checkCount(p.indexName == null ? CONDITIONS_MAX : 2 * KeySchema.PARTS_MAX);
        return keys;
    }

    private static byte[] answer(
            Reader reader, Parameters p, TableSchema table, KeyConditions conditions, Parts parts) {
        Optional<IndexSchema> index = index(p, table, VectorMessage.QUERY);
        KeySchema keys = index.map(IndexSchema::keys).orElse(table.keys());
        Map<String, Value> start = parts.start();
        if (start != null) {
            PagedRead.checkStart(table, index, start, ErrorMessage.START_INVALID);
        }
        checkConditions(keys, conditions);
        if (start != null) {
            checkStartFits(keys, conditions, start);
        }
        var pagedRead = new PagedRead(p, table, index, parts.filter(), parts.projection());
        checkFilter(p, keys, parts.filter());
        Direction direction =
                Boolean.FALSE.equals(p.scanIndexForward)
                        ? Direction.DESCENDING
                        : Direction.ASCENDING;
        int number = ItemKeys.number(table, index);
        KeyRange whole = KeyRanges.of(table.id(), number, keys, conditions);
        KeyRange range = pagedRead.startingAfter(whole, start, direction);
        return pagedRead.answer(reader, range, direction);
    }

    /**
     * The index that the request names.
     *
     * @param notSupported the error for a vector index
     */
    static Optional<IndexSchema> index(
            Parameters p, TableSchema table, VectorMessage notSupported) {
        return p.index().map(name -> index(table, name, p.isConsistent(), notSupported));
    }

    /** The index with this name, if it can be read. */
    public static IndexSchema index(
            TableSchema table, String name, boolean consistent, VectorMessage notSupported) {
        IndexSchema index =
                table.index(name)
                        .filter(found -> found.state() != IndexSchema.State.DELETING)
                        .orElseThrow(() -> ErrorMessage.INDEX_NOT_FOUND.refusal(name));
        if (index.kind() == IndexSchema.Kind.VECTOR) {
            throw notSupported.refusal();
        }
        if (index.state() != IndexSchema.State.ACTIVE) {
            throw ErrorMessage.INDEX_BACKFILLING.refusal(name);
        }
        if (index.global() && consistent) {
            throw ErrorMessage.INDEX_CONSISTENT.refusal();
        }
        return index;
    }

    private static void checkConditions(KeySchema keys, KeyConditions conditions) {
        int max = keys.hash().size() + keys.range().size();
        if (keys.range().isEmpty() && conditions.count() > max) {
            throw ErrorMessage.QUERY_NOT_SUPPORTED.refusal();
        }
        int used = 0;
        for (KeyAttribute part : keys.hash()) {
            KeyTest test =
                    conditions
                            .test(part.name())
                            .orElseThrow(() -> ErrorMessage.QUERY_KEY_MISSED.refusal(part.name()));
            checkTypes(part, test);
            if (test.only().isEmpty()) {
                throw ErrorMessage.QUERY_NOT_SUPPORTED.refusal();
            }
            used++;
        }
        String open = "";
        for (KeyAttribute part : keys.range()) {
            Optional<KeyTest> test = conditions.test(part.name());
            if (test.isPresent() && !open.isEmpty()) {
                throw ErrorMessage.QUERY_KEY_OPEN.refusal(open, part.name());
            }
            if (open.isEmpty() && test.flatMap(KeyTest::only).isEmpty()) {
                open = part.name();
            }
            if (test.isEmpty()) {
                continue;
            }
            checkTypes(part, test.get());
            used++;
        }
        if (used < conditions.count()) {
            KeyAttribute missed =
                    keys.range().isEmpty() ? keys.hash().getFirst() : first(keys, conditions);
            throw ErrorMessage.QUERY_KEY_MISSED.refusal(missed.name());
        }
    }

    private static KeyAttribute first(KeySchema keys, KeyConditions conditions) {
        return keys.range().stream()
                .filter(part -> conditions.test(part.name()).isEmpty())
                .findFirst()
                .orElse(keys.range().getFirst());
    }

    private static void checkTypes(KeyAttribute part, KeyTest test) {
        for (Value value : test.values()) {
            if (value.type() != part.type()) {
                throw ErrorMessage.QUERY_TYPE.refusal();
            }
        }
    }

    private static void checkStartFits(
            KeySchema keys, KeyConditions conditions, Map<String, Value> start) {
        boolean sameHash = true;
        for (KeyAttribute part : keys.hash()) {
            sameHash &= accepts(conditions, part, start);
        }
        boolean hasRange =
                keys.range().stream().anyMatch(part -> conditions.test(part.name()).isPresent());
        if (!hasRange && !sameHash) {
            throw ErrorMessage.START_OUTSIDE.refusal();
        }
        for (KeyAttribute part : keys.range()) {
            if (!accepts(conditions, part, start)) {
                throw ErrorMessage.START_RANGE.refusal();
            }
        }
        if (!sameHash) {
            throw ErrorMessage.START_ONE_ROW.refusal();
        }
    }

    private static boolean accepts(
            KeyConditions conditions, KeyAttribute part, Map<String, Value> start) {
        return conditions
                .test(part.name())
                .map(test -> test.accepts(SchemaValidation.require(start.get(part.name()))))
                .orElse(true);
    }

    private static void checkFilter(Parameters p, KeySchema keys, Optional<Condition> filter) {
        if (filter.isEmpty()) {
            return;
        }
        var heads =
                PathCollector.condition(filter.get()).stream().map(path -> path.head()).toList();
        for (KeyAttribute part : keys.all()) {
            if (heads.contains(part.name())) {
                throw ErrorMessage.QUERY_FILTER_KEY.refusal(
                        p.queryFilter != null ? "QueryFilter" : "Filter Expression", part.name());
            }
        }
    }
}
