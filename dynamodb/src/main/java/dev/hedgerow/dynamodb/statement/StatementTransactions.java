package dev.hedgerow.dynamodb.statement;

import dev.hedgerow.dynamodb.access.ReadExecutor;
import dev.hedgerow.dynamodb.error.StatementMessage;
import dev.hedgerow.dynamodb.item.Capacity;
import dev.hedgerow.dynamodb.item.ItemChange;
import dev.hedgerow.dynamodb.item.SchemaValidation;
import dev.hedgerow.dynamodb.item.TransactionFailed;
import dev.hedgerow.dynamodb.item.TransactionFailed.Reason;
import dev.hedgerow.dynamodb.operation.Transactions;
import dev.hedgerow.dynamodb.partiql.Statement;
import dev.hedgerow.dynamodb.request.ParameterValidation;
import dev.hedgerow.dynamodb.request.RequestDigest;
import dev.hedgerow.dynamodb.request.StatementRequest;
import dev.hedgerow.dynamodb.schema.TableSchema;
import dev.hedgerow.dynamodb.value.Value;
import dev.hedgerow.dynamodb.wire.JsonInput;
import dev.hedgerow.dynamodb.wire.JsonOutput;
import dev.hedgerow.dynamodb.wire.ValueLayer;
import dev.hedgerow.dynamodb.wire.ValueWriter;
import dev.hedgerow.store.Reader;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Implements ExecuteTransaction: reads at one timestamp, or writes and checks that succeed or fail
 * together.
 */
public final class StatementTransactions {
    private final ReadExecutor readExecutor;
    private final Transactions transactions;

    public StatementTransactions(ReadExecutor readExecutor, Transactions transactions) {
        this.readExecutor = readExecutor;
        this.transactions = transactions;
    }

    /** The parameters of the request. */
    private static final class Request {
        private @Nullable List<StatementRequest> statements;
        private @Nullable String token;
        private @Nullable String returnConsumedCapacity;

        static Request read(byte[] body) {
            var request = new Request();
            JsonInput.read(body, ValueLayer.STATEMENT, request::member);
            return request;
        }

        private void member(String name, JsonInput input) {
            switch (name) {
                case "TransactStatements" ->
                        statements = input.list(() -> StatementRequest.read(input));
                case "ClientRequestToken" -> token = input.string();
                case "ReturnConsumedCapacity" -> returnConsumedCapacity = input.string();
                default -> input.skip();
            }
        }

        List<StatementRequest> checked() {
            var parameterValidation =
                    new ParameterValidation()
                            .notNull("transactStatements", statements)
                            .length("transactStatements", statements, 1, Transactions.MEMBERS_MAX)
                            .chars("clientRequestToken", token, 1, Transactions.TOKEN_MAX)
                            .oneOf(
                                    "returnConsumedCapacity",
                                    returnConsumedCapacity,
                                    ParameterValidation.CAPACITY);
            if (statements != null) {
                for (int i = 0; i < statements.size(); i++) {
                    String member = "transactStatements." + (i + 1) + ".member.";
                    statements.get(i).check(parameterValidation, member);
                }
            }
            parameterValidation.check();
            return SchemaValidation.require(statements);
        }
    }

    public byte[] execute(byte[] body) {
        Request request = Request.read(body);
        List<StatementRequest> requests = request.checked();
        var statements = new ArrayList<Statement>();
        for (StatementRequest each : requests) {
            statements.add(each.parse());
        }
        long reading = statements.stream().filter(Statement::isRead).count();
        if (reading > 0 && reading < statements.size()) {
            throw StatementMessage.MIXED.refusal();
        }
        for (int i = 0; i < statements.size(); i++) {
            check(statements.get(i), i);
        }
        return reading > 0 ? read(request, statements) : write(request, requests, statements);
    }

    private static void check(Statement statement, int place) {
        String fault = "";
        if (StatementChanges.returning(statement).isPresent()) {
            fault = "RETURNING clause is not supported in ExecuteTransaction.";
        } else if (statement instanceof Statement.Select select && select.index().isPresent()) {
            fault = "Reads on indices are not supported within transactions.";
        }
        if (!fault.isEmpty()) {
            throw StatementMessage.IN_TRANSACTION.refusal(place, fault);
        }
    }

    private byte[] read(Request request, List<Statement> statements) {
        return readExecutor.read(tableResolver -> {
            var requested = new ArrayList<StatementReads>();
            for (Statement statement : statements) {
                TableSchema table = StatementChanges.table(tableResolver, statement);
                var select = (Statement.Select) statement;
                if (!new StatementKeys(select.where()).isKeyOnly(table)) {
                    throw StatementMessage.IN_TRANSACTION.refusal(
                            requested.size(),
                            StatementMessage.SELECT_KEY.text("ExecuteTransaction"));
                }
                requested.add(new StatementReads(table, select, true));
            }
            return got(tableResolver.reader(), request, statements, requested);
        });
    }

    private static byte[] got(
            Reader reader,
            Request request,
            List<Statement> statements,
            List<StatementReads> requested) {
        var capacities = new TreeMap<String, Capacity>();
        var items = new ArrayList<Map<String, Value>>();
        for (int i = 0; i < requested.size(); i++) {
            StatementReads.Page page = requested.get(i).page(reader, 1, null);
            items.add(page.items().isEmpty() ? Map.of() : page.items().getFirst());
            capacities
                    .computeIfAbsent(statements.get(i).table(), Capacity::new)
                    .add(page.capacity());
        }
        capacities.values().forEach(Capacity::doubled);
        return JsonOutput.object(out -> {
            out.writeName("Responses");
            out.writeStartArray();
            for (Map<String, Value> item : items) {
                out.writeStartObject();
                if (!item.isEmpty()) {
                    out.writeName("Item");
                    new ValueWriter(out).attributes(item);
                }
                out.writeEndObject();
            }
            out.writeEndArray();
            Capacity.writeAll(out, request.returnConsumedCapacity, capacities.values(), true);
        });
    }

    private byte[] write(
            Request request, List<StatementRequest> requests, List<Statement> statements) {
        Map<String, TableSchema> tables =
                readExecutor.read(tableResolver -> {
                    var found = new LinkedHashMap<String, TableSchema>();
                    for (Statement each : statements) {
                        found.put(each.table(), StatementChanges.table(tableResolver, each));
                    }
                    return found;
                });
        var changes = new ArrayList<ItemChange>();
        var digest = new RequestDigest();
        for (int i = 0; i < statements.size(); i++) {
            Statement statement = statements.get(i);
            TableSchema table = SchemaValidation.require(tables.get(statement.table()));
            if (statement instanceof Statement.Exists(Statement.Select select)
                    && new StatementKeys(select.where()).isKeyOnly(table)) {
                throw StatementMessage.IN_TRANSACTION.refusal(
                        i, "EXISTS() must contain a single item read with additional condition");
            }
            changes.add(StatementChanges.change(table, statement, requests.get(i).tellsItem(), i));
            digest.add(requests.get(i).text());
            for (Value value : requests.get(i).values()) {
                digest.add(Map.of("value", value));
            }
        }
        try {
            return transactions.write(
                    new Transactions.TransactionSpec(
                            changes,
                            Optional.of(digest.bytes()),
                            request.token,
                            request.returnConsumedCapacity,
                            null,
                            true));
        } catch (TransactionFailed failed) {
            throw withDuplicates(failed, statements);
        }
    }

    /** Reports that the item of an INSERT exists. */
    private static TransactionFailed withDuplicates(
            TransactionFailed failed, List<Statement> statements) {
        var reasons = new ArrayList<Reason>();
        for (int i = 0; i < failed.reasons().size(); i++) {
            Reason reason = failed.reasons().get(i);
            boolean duplicate =
                    statements.get(i) instanceof Statement.Insert
                            && reason.code().equals(Reason.CONDITION);
            reasons.add(
                    duplicate
                            ? new Reason(
                                    "DuplicateItem",
                                    StatementMessage.DUPLICATE.text(),
                                    reason.item())
                            : reason);
        }
        return new TransactionFailed(reasons);
    }
}
