package dev.hedgerow.dynamodb.statement;

import dev.hedgerow.dynamodb.access.ReadExecutor;
import dev.hedgerow.dynamodb.access.WriteExecutor;
import dev.hedgerow.dynamodb.error.StatementMessage;
import dev.hedgerow.dynamodb.item.Capacity;
import dev.hedgerow.dynamodb.item.CapacityReport;
import dev.hedgerow.dynamodb.item.ConditionFailed;
import dev.hedgerow.dynamodb.item.ItemChange;
import dev.hedgerow.dynamodb.item.ItemWriter;
import dev.hedgerow.dynamodb.item.ItemWriter.WriteResult;
import dev.hedgerow.dynamodb.partiql.Statement;
import dev.hedgerow.dynamodb.request.ParameterValidation;
import dev.hedgerow.dynamodb.request.StatementRequest;
import dev.hedgerow.dynamodb.schema.TableSchema;
import dev.hedgerow.dynamodb.value.Value;
import dev.hedgerow.dynamodb.wire.JsonInput;
import dev.hedgerow.dynamodb.wire.JsonOutput;
import dev.hedgerow.dynamodb.wire.ValueLayer;
import dev.hedgerow.dynamodb.wire.ValueWriter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Implements ExecuteStatement, which runs one PartiQL statement. */
public final class Statements {
    private final ReadExecutor readExecutor;
    private final WriteExecutor writeExecutor;

    public Statements(ReadExecutor readExecutor, WriteExecutor writeExecutor) {
        this.readExecutor = readExecutor;
        this.writeExecutor = writeExecutor;
    }

    /** The parameters of the request. */
    private static final class Request {
        private final StatementRequest statement = new StatementRequest();
        private @Nullable Integer limit;
        private @Nullable String nextToken;
        private @Nullable String returnConsumedCapacity;

        static Request read(byte[] body) {
            var request = new Request();
            JsonInput.read(body, ValueLayer.STATEMENT, request::member);
            var parameterValidation =
                    new ParameterValidation()
                            .atLeast("limit", request.limit, 1)
                            .chars("nextToken", request.nextToken, 1, 32_768)
                            .oneOf(
                                    "returnConsumedCapacity",
                                    request.returnConsumedCapacity,
                                    ParameterValidation.CAPACITY);
            request.statement.check(parameterValidation, "");
            parameterValidation.check();
            return request;
        }

        private void member(String name, JsonInput input) {
            switch (name) {
                case "Limit" -> limit = input.integer();
                case "NextToken" -> nextToken = input.string();
                case "ReturnConsumedCapacity" -> returnConsumedCapacity = input.string();
                default -> statement.member(name, input);
            }
        }
    }

    public byte[] execute(byte[] body) {
        Request request = Request.read(body);
        Statement statement = request.statement.parse();
        return switch (statement) {
            case Statement.Select select -> select(request, select);
            case Statement.Exists _ -> throw StatementMessage.EXISTS.refusal();
            case Statement.Insert _, Statement.Update _, Statement.Delete _ ->
                    change(request, statement);
        };
    }

    private byte[] select(Request request, Statement.Select select) {
        return readExecutor.read(tableResolver -> {
            var requested =
                    new StatementReads(
                            StatementChanges.table(tableResolver, select),
                            select,
                            request.statement.isConsistent());
            int limit = request.limit == null ? Integer.MAX_VALUE : request.limit;
            StatementReads.Page page =
                    requested.page(tableResolver.reader(), limit, request.nextToken);
            return answer(request, page.items(), Optional.of(page), page.capacity());
        });
    }

    private byte[] change(Request request, Statement statement) {
        try {
            return writeExecutor.transact((tx, tableResolver) -> {
                TableSchema table = StatementChanges.table(tableResolver, statement);
                ItemChange change =
                        StatementChanges.change(table, statement, request.statement.tellsItem(), 0);
                StatementKeys.checkTypes(table, change.attributes());
                ItemWriter.check(table, change);
                var capacity = new Capacity(table.name());
                WriteResult writeResult = ItemWriter.apply(tx, table, change, true, capacity);
                Map<String, Value> shown =
                        StatementChanges.shown(
                                StatementChanges.returning(statement), change, writeResult);
                return answer(
                        request,
                        shown.isEmpty() ? List.of() : List.of(shown),
                        Optional.empty(),
                        capacity);
            });
        } catch (ConditionFailed failed) {
            if (statement instanceof Statement.Insert) {
                throw StatementMessage.DUPLICATE.refusal();
            }
            throw failed;
        }
    }

    private static byte[] answer(
            Request request,
            List<Map<String, Value>> items,
            Optional<StatementReads.Page> page,
            Capacity capacity) {
        return JsonOutput.object(out -> {
            out.writeName("Items");
            out.writeStartArray();
            items.forEach(item -> new ValueWriter(out).attributes(item));
            out.writeEndArray();
            Optional<String> next = page.flatMap(StatementReads.Page::next);
            if (next.isPresent()) {
                out.writeStringProperty("NextToken", next.get());
                out.writeName("LastEvaluatedKey");
                new ValueWriter(out).attributes(page.get().last());
            }
            CapacityReport report = CapacityReport.of(request.returnConsumedCapacity);
            if (report != CapacityReport.NONE) {
                out.writeName("ConsumedCapacity");
                capacity.write(out, report, false);
            }
        });
    }
}
