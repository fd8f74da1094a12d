package dev.hedgerow.dynamodb.statement;

import dev.hedgerow.dynamodb.Tables;
import dev.hedgerow.dynamodb.access.ParallelTransactions;
import dev.hedgerow.dynamodb.access.ReadExecutor;
import dev.hedgerow.dynamodb.access.TableResolver;
import dev.hedgerow.dynamodb.access.WriteExecutor;
import dev.hedgerow.dynamodb.error.ApiException;
import dev.hedgerow.dynamodb.error.ErrorMessage;
import dev.hedgerow.dynamodb.error.ErrorType;
import dev.hedgerow.dynamodb.error.StatementMessage;
import dev.hedgerow.dynamodb.item.Capacity;
import dev.hedgerow.dynamodb.item.ConditionFailed;
import dev.hedgerow.dynamodb.item.ItemChange;
import dev.hedgerow.dynamodb.item.ItemWriter;
import dev.hedgerow.dynamodb.item.ItemWriter.WriteResult;
import dev.hedgerow.dynamodb.partiql.Statement;
import dev.hedgerow.dynamodb.request.ParameterValidation;
import dev.hedgerow.dynamodb.request.StatementRequest;
import dev.hedgerow.dynamodb.schema.TableSchema;
import dev.hedgerow.dynamodb.value.StoredItem;
import dev.hedgerow.dynamodb.value.Value;
import dev.hedgerow.dynamodb.wire.JsonInput;
import dev.hedgerow.dynamodb.wire.JsonOutput;
import dev.hedgerow.dynamodb.wire.ValueLayer;
import dev.hedgerow.dynamodb.wire.ValueWriter;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;

/**
 * Implements BatchExecuteStatement: reads at one timestamp, or writes with a transaction for each.
 */
public final class StatementBatches {
    static final int STATEMENTS_MAX = 25;

    private final ReadExecutor readExecutor;
    private final ParallelTransactions parallelTransactions;

    public StatementBatches(
            ReadExecutor readExecutor, WriteExecutor writeExecutor, Environment environment) {
        this.readExecutor = readExecutor;
        this.parallelTransactions = new ParallelTransactions(writeExecutor, environment);
    }

    /** The result of one statement. */
    private record Outcome(
            String table,
            Map<String, Value> item,
            Optional<StatementError> fault,
            Optional<Capacity> used) {
        static Outcome of(String table, StatementError statementError) {
            return new Outcome(table, Map.of(), Optional.of(statementError), Optional.empty());
        }
    }

    /** The reason why a statement had no effect. */
    private record StatementError(String code, String message, Optional<StoredItem> item) {
        static StatementError of(RuntimeException failure, Statement statement) {
            return switch (failure) {
                case ConditionFailed failed ->
                        statement instanceof Statement.Insert
                                ? new StatementError(
                                        "DuplicateItem",
                                        StatementMessage.DUPLICATE.text(),
                                        failed.item())
                                : new StatementError(
                                        "ConditionalCheckFailed",
                                        ErrorMessage.CONDITION_FAILED.text(),
                                        failed.item());
                case ApiException apiException ->
                        new StatementError(
                                code(apiException.type()),
                                apiException.message(),
                                Optional.empty());
                case HedgerowException known -> of(Tables.refusal(known), statement);
                default -> throw failure;
            };
        }

        private static String code(ErrorType type) {
            return switch (type) {
                case ACCESS_DENIED -> "AccessDenied";
                case RESOURCE_NOT_FOUND -> "ResourceNotFound";
                case TRANSACTION_CONFLICT -> "TransactionConflict";
                case VALIDATION -> "ValidationError";
                case DUPLICATE_ITEM -> "DuplicateItem";
                case SERVICE_UNAVAILABLE -> "ThrottlingError";
                default -> "InternalServerError";
            };
        }
    }

    public byte[] execute(byte[] body) {
        var requests = new ArrayList<StatementRequest>();
        var capacity = new String[1];
        var given = new boolean[1];
        JsonInput.read(
                body,
                ValueLayer.STATEMENT,
                (name, input) -> {
                    switch (name) {
                        case "Statements" -> {
                            given[0] = true;
                            requests.addAll(input.list(() -> StatementRequest.read(input)));
                        }
                        case "ReturnConsumedCapacity" -> capacity[0] = input.string();
                        default -> input.skip();
                    }
                });
        var parameterValidation =
                new ParameterValidation()
                        .notNull("statements", given[0] ? requests : null)
                        .length("statements", given[0] ? requests : null, 1, STATEMENTS_MAX)
                        .oneOf("returnConsumedCapacity", capacity[0], ParameterValidation.CAPACITY);
        for (int i = 0; i < requests.size(); i++) {
            requests.get(i).check(parameterValidation, "statements." + (i + 1) + ".member.");
        }
        parameterValidation.check();
        return answer(outcomes(requests), capacity[0]);
    }

    private List<Outcome> outcomes(List<StatementRequest> requests) {
        var statements = new ArrayList<@Nullable Statement>();
        var outcomes = new ArrayList<@Nullable Outcome>();
        int readsFound = 0;
        int writesFound = 0;
        for (StatementRequest request : requests) {
            Statement statement = null;
            Outcome outcome = null;
            try {
                statement = request.parse();
                readsFound += statement.isRead() ? 1 : 0;
                writesFound += statement.isRead() ? 0 : 1;
            } catch (ApiException apiException) {
                var statementError =
                        new StatementError(
                                "ValidationError", apiException.message(), Optional.empty());
                outcome = Outcome.of("", statementError);
            }
            statements.add(statement);
            outcomes.add(outcome);
        }
        if (readsFound > 0 && writesFound > 0) {
            throw StatementMessage.MIXED.refusal();
        }
        List<Outcome> done =
                readsFound > 0 ? read(requests, statements) : write(requests, statements);
        var all = new ArrayList<Outcome>();
        int next = 0;
        for (Outcome outcome : outcomes) {
            all.add(outcome == null ? done.get(next++) : outcome);
        }
        return all;
    }

    /** A read, or the reason why it is invalid. */
    private record PreparedRead(
            Optional<StatementReads> read, Optional<Outcome> outcome, String table) {}

    private List<Outcome> read(
            List<StatementRequest> requests, List<@Nullable Statement> statements) {
        return readExecutor.read(tableResolver -> {
            var requested = new ArrayList<PreparedRead>();
            for (int i = 0; i < requests.size(); i++) {
                if (statements.get(i) instanceof Statement.Select select) {
                    requested.add(wanted(tableResolver, select, requests.get(i).isConsistent()));
                }
            }
            var outcomes = new ArrayList<Outcome>();
            for (PreparedRead each : requested) {
                outcomes.add(
                        each.outcome()
                                .orElseGet(() ->
                                        found(
                                                each.table(),
                                                each.read()
                                                        .orElseThrow()
                                                        .page(tableResolver.reader(), 1, null))));
            }
            return outcomes;
        });
    }

    private static PreparedRead wanted(
            TableResolver tableResolver, Statement.Select select, boolean consistent) {
        try {
            TableSchema table = StatementChanges.table(tableResolver, select);
            var keys = new StatementKeys(select.where());
            if (select.index().isPresent() || !keys.isKeyOnly(table)) {
                throw StatementMessage.SELECT_KEY.refusal("BatchExecuteStatement");
            }
            var read = new StatementReads(table, select, consistent);
            return new PreparedRead(Optional.of(read), Optional.empty(), table.name());
        } catch (ApiException apiException) {
            // a statement that is refused before it runs has no table in the response
            boolean found = apiException.type() != ErrorType.VALIDATION;
            var outcome =
                    Outcome.of(
                            found ? select.table() : "", StatementError.of(apiException, select));
            return new PreparedRead(Optional.empty(), Optional.of(outcome), select.table());
        }
    }

    private static Outcome found(String table, StatementReads.Page page) {
        Map<String, Value> item = page.items().isEmpty() ? Map.of() : page.items().getFirst();
        return new Outcome(table, item, Optional.empty(), Optional.of(page.capacity()));
    }

    private List<Outcome> write(
            List<StatementRequest> requests, List<@Nullable Statement> statements) {
        var parsed = new ArrayList<Statement>();
        var functions = new ArrayList<BiFunction<Transaction, TableResolver, Outcome>>();
        for (int i = 0; i < requests.size(); i++) {
            Statement statement = statements.get(i);
            boolean tell = requests.get(i).tellsItem();
            if (statement != null) {
                parsed.add(statement);
                functions.add((tx, tableResolver) -> apply(tx, tableResolver, statement, tell));
            }
        }
        var outcomes = new ArrayList<Outcome>();
        for (ParallelTransactions.Result<Outcome> result :
                parallelTransactions.transact(functions)) {
            Statement statement = parsed.get(outcomes.size());
            outcomes.add(
                    result.value()
                            .orElseGet(() ->
                                    Outcome.of(
                                            statement.table(),
                                            StatementError.of(
                                                    result.failure().orElseThrow(), statement))));
        }
        return outcomes;
    }

    private static Outcome apply(
            Transaction tx, TableResolver tableResolver, Statement statement, boolean tellItem) {
        if (statement instanceof Statement.Exists) {
            throw StatementMessage.EXISTS.refusal();
        }
        TableSchema table = StatementChanges.table(tableResolver, statement);
        ItemChange change = StatementChanges.change(table, statement, tellItem, 0);
        StatementKeys.checkTypes(table, change.attributes());
        ItemWriter.check(table, change);
        var capacity = new Capacity(table.name());
        WriteResult writeResult = ItemWriter.apply(tx, table, change, true, capacity);
        Map<String, Value> shown =
                StatementChanges.shown(StatementChanges.returning(statement), change, writeResult);
        return new Outcome(table.name(), shown, Optional.empty(), Optional.of(capacity));
    }

    private static byte[] answer(List<Outcome> outcomes, @Nullable String report) {
        var capacities = new TreeMap<String, Capacity>();
        for (Outcome outcome : outcomes) {
            outcome.used()
                    .ifPresent(used ->
                            capacities.computeIfAbsent(outcome.table(), Capacity::new).add(used));
        }
        return JsonOutput.object(out -> {
            out.writeName("Responses");
            out.writeStartArray();
            outcomes.forEach(outcome -> write(out, outcome));
            out.writeEndArray();
            Capacity.writeAll(out, report, capacities.values(), false);
        });
    }

    private static void write(JsonGenerator out, Outcome outcome) {
        out.writeStartObject();
        if (outcome.fault().isPresent()) {
            StatementError statementError = outcome.fault().get();
            out.writeName("Error");
            out.writeStartObject();
            out.writeStringProperty("Code", statementError.code());
            out.writeStringProperty("Message", statementError.message());
            if (statementError.item().isPresent()) {
                out.writeName("Item");
                new ValueWriter(out).item(statementError.item().get());
            }
            out.writeEndObject();
        }
        if (!outcome.table().isEmpty()) {
            out.writeStringProperty("TableName", outcome.table());
        }
        if (!outcome.item().isEmpty()) {
            out.writeName("Item");
            new ValueWriter(out).attributes(outcome.item());
        }
        out.writeEndObject();
    }
}
