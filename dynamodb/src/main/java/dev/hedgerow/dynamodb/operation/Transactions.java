package dev.hedgerow.dynamodb.operation;

import dev.hedgerow.dynamodb.ApiAction;
import dev.hedgerow.dynamodb.access.ReadExecutor;
import dev.hedgerow.dynamodb.access.RequestContext;
import dev.hedgerow.dynamodb.access.TableResolver;
import dev.hedgerow.dynamodb.access.WriteExecutor;
import dev.hedgerow.dynamodb.error.ApiException;
import dev.hedgerow.dynamodb.error.ErrorMessage;
import dev.hedgerow.dynamodb.expression.ExpressionKind;
import dev.hedgerow.dynamodb.expression.Expressions;
import dev.hedgerow.dynamodb.expression.Projection;
import dev.hedgerow.dynamodb.item.Capacity;
import dev.hedgerow.dynamodb.item.ConditionFailed;
import dev.hedgerow.dynamodb.item.ItemChange;
import dev.hedgerow.dynamodb.item.ItemChange.WriteKind;
import dev.hedgerow.dynamodb.item.ItemCollections;
import dev.hedgerow.dynamodb.item.ItemKeys;
import dev.hedgerow.dynamodb.item.ItemWriter;
import dev.hedgerow.dynamodb.item.ItemWriter.WriteResult;
import dev.hedgerow.dynamodb.item.SchemaValidation;
import dev.hedgerow.dynamodb.item.TransactionFailed;
import dev.hedgerow.dynamodb.item.TransactionFailed.Reason;
import dev.hedgerow.dynamodb.item.TransactionTokens;
import dev.hedgerow.dynamodb.request.ExpressionParameters;
import dev.hedgerow.dynamodb.request.ParameterValidation;
import dev.hedgerow.dynamodb.request.Parameters;
import dev.hedgerow.dynamodb.request.RequestDigest;
import dev.hedgerow.dynamodb.request.WriteRequestParser;
import dev.hedgerow.dynamodb.schema.TableSchema;
import dev.hedgerow.dynamodb.value.Item;
import dev.hedgerow.dynamodb.value.StoredItem;
import dev.hedgerow.dynamodb.value.Value;
import dev.hedgerow.dynamodb.wire.JsonInput;
import dev.hedgerow.dynamodb.wire.JsonOutput;
import dev.hedgerow.dynamodb.wire.ValueLayer;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store.AsyncOutcome;
import dev.hedgerow.store.Transaction;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Implements TransactWriteItems and TransactGetItems. */
public final class Transactions {
    public static final int MEMBERS_MAX = 100;
    static final long BYTES_MAX = 4L << 20;
    public static final int TOKEN_MAX = 36;

    /** The maximum number of members for a transaction in the event loop. */
    private static final int BEGUN_MAX = 10;

    private final ReadExecutor readExecutor;
    private final WriteExecutor writeExecutor;
    private final Expressions expressions;
    private final WriteRequestParser requests;
    private final Environment environment;
    private final InstantSource expiry;

    public Transactions(
            ReadExecutor readExecutor,
            WriteExecutor writeExecutor,
            Expressions expressions,
            Environment environment,
            InstantSource expiry) {
        this.expiry = expiry;
        this.readExecutor = readExecutor;
        this.writeExecutor = writeExecutor;
        this.expressions = expressions;
        this.requests = new WriteRequestParser(expressions);
        this.environment = environment;
    }

    /** The parameters of a transaction. */
    private static final class Request {
        private @Nullable List<Map<String, Parameters>> items;
        private @Nullable String token;
        private @Nullable String returnConsumedCapacity;
        private @Nullable String returnItemCollectionMetrics;

        static Request read(byte[] body) {
            var request = new Request();
            JsonInput.read(
                    body,
                    ValueLayer.OLDER,
                    (name, input) -> {
                        switch (name) {
                            case "TransactItems" -> request.items = input.list(() -> member(input));
                            case "ClientRequestToken" -> request.token = input.string();
                            case "ReturnConsumedCapacity" ->
                                    request.returnConsumedCapacity = input.string();
                            case "ReturnItemCollectionMetrics" ->
                                    request.returnItemCollectionMetrics = input.string();
                            default -> input.skip();
                        }
                    });
            return request;
        }

        private static Map<String, Parameters> member(JsonInput input) {
            var member = new LinkedHashMap<String, Parameters>();
            input.structure((name, value) -> {
                switch (name) {
                    case "Put", "Update", "Delete", "ConditionCheck", "Get" ->
                            member.put(name, Parameters.read(value));
                    default -> value.skip();
                }
            });
            return member;
        }

        List<Map<String, Parameters>> checked() {
            new ParameterValidation()
                    .found(
                            token != null && token.length() > TOKEN_MAX,
                            ErrorMessage.MEMBER_LONG_NEWER,
                            "ClientRequestToken",
                            TOKEN_MAX)
                    .check();
            var parameterValidation =
                    new ParameterValidation()
                            .oneOf(
                                    "returnConsumedCapacity",
                                    returnConsumedCapacity,
                                    ParameterValidation.CAPACITY)
                            .oneOf(
                                    "returnItemCollectionMetrics",
                                    returnItemCollectionMetrics,
                                    ParameterValidation.METRICS)
                            .chars("clientRequestToken", token, 1, TOKEN_MAX)
                            .notNull("transactItems", items);
            if (items != null) {
                parameterValidation.length("transactItems", items, 1, MEMBERS_MAX);
            }
            parameterValidation.check();
            return SchemaValidation.require(items);
        }
    }

    /**
     * The parameters of a transaction.
     *
     * @param digest of the request, to which its token belongs; empty without a token
     * @param statements whether it consists of statements, each of which has an entry in the
     *     response
     */
    public record TransactionSpec(
            List<ItemChange> changes,
            Optional<byte[]> digest,
            @Nullable String token,
            @Nullable String returnConsumedCapacity,
            @Nullable String returnItemCollectionMetrics,
            boolean statements) {}

    private TransactionSpec wish(byte[] body) {
        Request request = Request.read(body);
        Optional<RequestDigest> digest =
                Optional.ofNullable(request.token).map(_ -> new RequestDigest());
        List<ItemChange> changes = changes(request, digest);
        return new TransactionSpec(
                changes,
                digest.map(RequestDigest::bytes),
                request.token,
                request.returnConsumedCapacity,
                request.returnItemCollectionMetrics,
                false);
    }

    public byte[] write(byte[] body) {
        return write(wish(body));
    }

    /** Makes all changes or none. */
    public byte[] write(TransactionSpec transactionSpec) {
        try {
            return writeExecutor.changeItems(
                    (tx, tableResolver) -> write(tx, tableResolver, transactionSpec));
        } catch (HedgerowException e) {
            throw toApiException(e, transactionSpec);
        }
    }

    /**
     * The same without blocking; see {@link WriteExecutor#begin}.
     *
     * @return false if the transaction is too large for that; then nothing was started, and the
     *     callback is not called
     */
    public boolean begin(byte[] body, Consumer<AsyncOutcome<byte[]>> callback) {
        TransactionSpec transactionSpec = wish(body);
        if (transactionSpec.changes().size() > BEGUN_MAX) {
            return false;
        }
        try {
            writeExecutor.begin(
                    (tx, tableResolver) -> write(tx, tableResolver, transactionSpec), callback);
            return true;
        } catch (HedgerowException e) {
            throw toApiException(e, transactionSpec);
        }
    }

    private static RuntimeException toApiException(
            HedgerowException failure, TransactionSpec transactionSpec) {
        if (failure.failure() == Failure.LIMIT_EXCEEDED) {
            // with index rows and stream records they are more than the store accepts
            return ErrorMessage.TRANSACT_SIZE.refusal();
        }
        if (failure.failure() == Failure.TRANSACTION_CONFLICT) {
            var reason =
                    new Reason(
                            Reason.CONFLICT,
                            ErrorMessage.TRANSACTION_CONFLICT.text(),
                            Optional.empty());
            return new TransactionFailed(
                    Collections.nCopies(transactionSpec.changes().size(), reason));
        }
        return failure;
    }

    private List<ItemChange> changes(Request request, Optional<RequestDigest> digest) {
        var changes = new ArrayList<ItemChange>();
        long bytes = 0;
        int place = 1;
        for (Map<String, Parameters> member : request.checked()) {
            if (member.isEmpty()) {
                throw ErrorMessage.TRANSACT_NOTHING.refusal();
            }
            if (member.size() != 1 || member.containsKey("Get")) {
                throw ErrorMessage.TRANSACT_ONE_OF.refusal();
            }
            var only = member.entrySet().iterator().next();
            WriteKind writeKind = act(only.getKey());
            checkMember(only.getKey(), writeKind, only.getValue(), place++);
            ItemChange change = requests.member(writeKind, only.getValue(), changes.size());
            digest.ifPresent(d -> d.add(writeKind, only.getValue(), change.attributes()));
            bytes += Item.size(change.attributes());
            changes.add(change);
        }
        checkSize(bytes);
        return changes;
    }

    private static WriteKind act(String name) {
        return switch (name) {
            case "Put" -> WriteKind.PUT;
            case "Update" -> WriteKind.UPDATE;
            case "Delete" -> WriteKind.DELETE;
            default -> WriteKind.CHECK;
        };
    }

    private static String memberName(int place, String action) {
        // created for every member, although few need it
        String name = Character.toLowerCase(action.charAt(0)) + action.substring(1);
        return "transactItems." + place + ".member." + name + '.';
    }

    private static void checkMember(String name, WriteKind writeKind, Parameters p, int place) {
        String member = memberName(place, name);
        var parameterValidation =
                new ParameterValidation()
                        .notNull(member + "tableName", p.tableName)
                        .tableName(member + "tableName", p.tableName)
                        .notNull(
                                member + (writeKind == WriteKind.PUT ? "item" : "key"),
                                writeKind == WriteKind.PUT ? p.item : p.key)
                        .oneOf(
                                member + "returnValuesOnConditionCheckFailure",
                                p.returnValuesOnConditionCheckFailure,
                                ParameterValidation.ON_FAILURE);
        if (writeKind == WriteKind.UPDATE) {
            parameterValidation.notNull(member + "updateExpression", p.updateExpression);
        }
        if (writeKind == WriteKind.CHECK) {
            parameterValidation.notNull(member + "conditionExpression", p.conditionExpression);
        }
        parameterValidation.check();
    }

    private byte[] write(
            Transaction tx, TableResolver tableResolver, TransactionSpec transactionSpec) {
        List<ItemChange> changes = transactionSpec.changes();
        var tables = new LinkedHashMap<String, TableSchema>();
        for (ItemChange change : changes) {
            WriteKind writeKind = change.act();
            ApiAction action =
                    transactionSpec.statements() ? writeKind.statement() : writeKind.action();
            RequestContext.check(action, change.table());
            tables.computeIfAbsent(
                    change.table(), name -> tableResolver.requireActive(action, name));
        }
        List<Reason> reasons = check(tables, changes);
        boolean done =
                transactionSpec.token() != null
                        && TransactionTokens.isDone(
                                tx,
                                transactionSpec.token(),
                                transactionSpec.digest().orElseThrow(),
                                environment.clock().millis(),
                                expiry.millis());
        var capacities = new TreeMap<String, Capacity>();
        long bytes = 0;
        for (int i = 0; i < changes.size(); i++) {
            ItemChange change = changes.get(i);
            TableSchema table = SchemaValidation.require(tables.get(change.table()));
            Capacity capacity = capacities.computeIfAbsent(table.name(), Capacity::new);
            if (done) {
                capacity.addRead(repeated(tx, table, change));
            } else if (reasons.get(i).equals(Reason.NONE)) {
                try {
                    bytes += bytes(ItemWriter.apply(tx, table, change, true, capacity));
                } catch (ConditionFailed failed) {
                    reasons.set(i, Reason.of(failed));
                } catch (ApiException apiException) {
                    reasons.set(i, reason(apiException));
                }
                checkSize(bytes);
            }
        }
        if (reasons.stream().anyMatch(reason -> !reason.equals(Reason.NONE))) {
            throw new TransactionFailed(reasons);
        }
        capacities.values().forEach(Capacity::doubled);
        return JsonOutput.object(out -> {
            if (transactionSpec.statements()) {
                out.writeName("Responses");
                out.writeStartArray();
                out.writeEndArray();
            }
            if ("SIZE".equals(transactionSpec.returnItemCollectionMetrics())) {
                ItemCollections.writeAll(out, changes, tables);
            }
            Capacity.writeAll(
                    out, transactionSpec.returnConsumedCapacity(), capacities.values(), true);
        });
    }

    /** The units of a change that an earlier request with the same token has made. */
    private static double repeated(Transaction tx, TableSchema table, ItemChange change) {
        Optional<StoredItem> item =
                tx.get(ItemKeys.item(table, change.attributes()))
                        .map(row -> new StoredItem(row.value()));
        return Capacity.read(item.map(table::countedSize).orElse(0));
    }

    /**
     * Validates the members against the schemas of their tables. Empty key values refuse the
     * request. Other errors cancel the transaction.
     */
    private static List<Reason> check(Map<String, TableSchema> tables, List<ItemChange> changes) {
        var reasons = new ArrayList<Reason>();
        Set<Key> keys = new HashSet<>();
        for (ItemChange change : changes) {
            TableSchema table = SchemaValidation.require(tables.get(change.table()));
            Reason reason = Reason.NONE;
            try {
                ItemWriter.check(table, change);
            } catch (ApiException apiException) {
                reason = reason(apiException);
            }
            // two members for one item are refused before any other error of a member
            if (SchemaValidation.hasKey(table, change.attributes())
                    && !keys.add(ItemKeys.item(table, change.attributes()))) {
                throw ErrorMessage.TRANSACT_TWICE.refusal();
            }
            reasons.add(reason);
        }
        return reasons;
    }

    private static Reason reason(ApiException apiException) {
        if (apiException.sentence().refusesWholeTransaction()) {
            throw apiException;
        }
        return new Reason(Reason.VALIDATION, apiException.message(), Optional.empty());
    }

    /** The larger of the sizes before and after the write. */
    private static long bytes(WriteResult writeResult) {
        int before = writeResult.before().map(StoredItem::size).orElse(0);
        return Math.max(before, Item.size(writeResult.after()));
    }

    private static void checkSize(long bytes) {
        if (bytes > BYTES_MAX) {
            throw ErrorMessage.TRANSACT_SIZE.refusal();
        }
    }

    /** One item to read, after the checks that need no table. */
    private record RequestedItem(
            String table, Map<String, Value> key, Optional<Projection> projection) {}

    public byte[] get(byte[] body) {
        Request request = Request.read(body);
        List<RequestedItem> requested = new ArrayList<>();
        int place = 1;
        for (Map<String, Parameters> member : request.checked()) {
            requested.add(wanted(member.get("Get"), place++));
        }
        return readExecutor.read(tableResolver -> {
            var keys = new ArrayList<Key>();
            var tables = new ArrayList<TableSchema>();
            var reasons = new ArrayList<Reason>();
            for (RequestedItem each : requested) {
                TableSchema table = tableResolver.requireActive(ApiAction.GET_ITEM, each.table());
                try {
                    SchemaValidation.lookupKey(table, each.key());
                    each.projection().ifPresent(p -> SchemaValidation.projection(table, p));
                    keys.add(ItemKeys.item(table, each.key()));
                    tables.add(table);
                    reasons.add(Reason.NONE);
                } catch (ApiException apiException) {
                    reasons.add(reason(apiException));
                }
            }
            if (new HashSet<>(keys).size() < keys.size()) {
                throw ErrorMessage.TRANSACT_TWICE.refusal();
            }
            if (keys.size() < requested.size()) {
                throw new TransactionFailed(reasons);
            }
            return got(tableResolver.reader(), request, requested, keys, tables);
        });
    }

    private RequestedItem wanted(@Nullable Parameters p, int place) {
        String member = "transactItems.%d.member.get".formatted(place);
        new ParameterValidation().notNull(member, p).check();
        Parameters get = SchemaValidation.require(p);
        new ParameterValidation()
                .notNull(member + ".tableName", get.tableName)
                .tableName(member + ".tableName", get.tableName)
                .notNull(member + ".key", get.key)
                .check();
        var expression =
                new ExpressionParameters(get, expressions, List.of(ExpressionKind.PROJECTION));
        expression.checkTogether(List.of(), false);
        Map<String, Value> key = SchemaValidation.require(get.key).values();
        Optional<Projection> projection = expression.projection();
        expression.checkAllUsed();
        return new RequestedItem(get.table(), key, projection);
    }

    private static byte[] got(
            Reader reader,
            Request request,
            List<RequestedItem> requested,
            List<Key> keys,
            List<TableSchema> tables) {
        var capacities = new TreeMap<String, Capacity>();
        var items = new ArrayList<Optional<StoredItem>>();
        long bytes = 0;
        for (int i = 0; i < keys.size(); i++) {
            Optional<StoredItem> item =
                    reader.get(keys.get(i)).map(entry -> new StoredItem(entry.value()));
            items.add(item);
            capacities
                    .computeIfAbsent(requested.get(i).table(), Capacity::new)
                    .addRead(2 * Capacity.read(item.map(tables.get(i)::countedSize).orElse(0)));
            bytes += item.map(StoredItem::size).orElse(0);
            checkSize(bytes);
        }
        return JsonOutput.object(out -> {
            out.writeName("Responses");
            out.writeStartArray();
            for (int i = 0; i < items.size(); i++) {
                out.writeStartObject();
                if (items.get(i).isPresent()) {
                    out.writeName("Item");
                    SingleItems.write(out, items.get(i).get(), requested.get(i).projection());
                }
                out.writeEndObject();
            }
            out.writeEndArray();
            Capacity.writeAll(out, request.returnConsumedCapacity, capacities.values(), true);
        });
    }
}
