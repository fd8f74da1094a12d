package dev.hedgerow.dynamodb.operation;

import dev.hedgerow.dynamodb.access.ReadExecutor;
import dev.hedgerow.dynamodb.access.RequestContext;
import dev.hedgerow.dynamodb.access.SystemTables;
import dev.hedgerow.dynamodb.access.WriteExecutor;
import dev.hedgerow.dynamodb.error.ErrorMessage;
import dev.hedgerow.dynamodb.item.SchemaValidation;
import dev.hedgerow.dynamodb.job.TableLifecycleJob;
import dev.hedgerow.dynamodb.request.CreateTableRequest;
import dev.hedgerow.dynamodb.request.ParameterValidation;
import dev.hedgerow.dynamodb.request.UpdateTableRequest;
import dev.hedgerow.dynamodb.schema.Arns;
import dev.hedgerow.dynamodb.schema.StreamCatalog;
import dev.hedgerow.dynamodb.schema.TableCatalog;
import dev.hedgerow.dynamodb.schema.TableSchema;
import dev.hedgerow.dynamodb.schema.TableSchema.State;
import dev.hedgerow.dynamodb.wire.JsonInput;
import dev.hedgerow.dynamodb.wire.JsonOutput;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.store.Reader;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Implements CreateTable, DescribeTable, UpdateTable, DeleteTable and ListTables. */
public final class TableOperations {
    static final int LIST_MAX = 100;

    private final ReadExecutor readExecutor;
    private final WriteExecutor writeExecutor;
    private final TableCatalog rows;
    private final SystemTables system;
    private final TableLifecycleJob tableLifecycleJob;
    private final Environment environment;

    public TableOperations(
            ReadExecutor readExecutor,
            WriteExecutor writeExecutor,
            TableCatalog rows,
            SystemTables system,
            TableLifecycleJob tableLifecycleJob,
            Environment environment) {
        this.readExecutor = readExecutor;
        this.writeExecutor = writeExecutor;
        this.rows = rows;
        this.system = system;
        this.tableLifecycleJob = tableLifecycleJob;
        this.environment = environment;
    }

    public byte[] create(byte[] body) {
        CreateTableRequest request = CreateTableRequest.read(body);
        String name = request.check();
        RequestContext.check(name);
        long now = environment.clock().millis();
        return writeExecutor.transact((tx, _) -> {
            if (rows.find(tx, name).isPresent()) {
                throw ErrorMessage.TABLE_EXISTS.refusal(name);
            }
            TableSchema table = request.schema(tx, now);
            TableCatalog.put(tx, table);
            StreamCatalog.open(tx, table);
            Tags.put(tx, table.id(), request.tags());
            tableLifecycleJob.enqueue(tx, table);
            return TableDescription.answer("TableDescription", tx, table);
        });
    }

    public byte[] describe(byte[] body) {
        String name = name(body);
        return readExecutor.read(tableResolver -> {
            TableSchema table = tableResolver.require(name);
            return TableDescription.answer("Table", tableResolver.reader(), table);
        });
    }

    public byte[] update(byte[] body) {
        UpdateTableRequest request = UpdateTableRequest.read(body);
        String name = request.check();
        long now = environment.clock().millis();
        return writeExecutor.transact((tx, tableResolver) -> {
            TableSchema table =
                    new TableUpdate(tx, request, now).apply(tableResolver.require(name));
            TableCatalog.put(tx, table);
            tableLifecycleJob.enqueue(tx, table);
            return TableDescription.answer("TableDescription", tx, table);
        });
    }

    public byte[] delete(byte[] body) {
        String name = name(body);
        return writeExecutor.transact((tx, tableResolver) -> {
            TableSchema table = tableResolver.require(name);
            if (table.state() != State.ACTIVE && table.state() != State.DELETING) {
                throw ErrorMessage.TABLE_BUSY.refusal(name, table.state());
            }
            if (table.settings().deletionProtection()) {
                throw ErrorMessage.TABLE_PROTECTED.refusal();
            }
            TableSchema deleting = table.with(State.DELETING);
            if (table.state() == State.ACTIVE) {
                TableCatalog.put(tx, deleting);
                tableLifecycleJob.enqueue(tx, deleting);
            }
            return TableDescription.answer("TableDescription", tx, deleting);
        });
    }

    public byte[] list(byte[] body) {
        var request = new ListRequest();
        JsonInput.read(body, request::member);
        new ParameterValidation()
                .nameInCharacters("exclusiveStartTableName", request.after, 3)
                .atLeast("limit", request.limit, 1)
                .atMost("limit", request.limit, LIST_MAX)
                .check();
        RequestContext.checkAll();
        int limit = request.limit == null ? LIST_MAX : request.limit;
        return readExecutor.read(tableResolver ->
                listed(names(tableResolver.reader(), request.after, limit + 1), limit));
    }

    /** The names of tables and system tables after the given one, in one order. */
    private List<String> names(Reader reader, @Nullable String after, int max) {
        Stream<String> stored =
                rows.list(reader, Optional.ofNullable(after), max).stream().map(TableSchema::name);
        Stream<String> shown =
                system.names().stream().filter(name -> after == null || name.compareTo(after) > 0);
        return Stream.concat(stored, shown).sorted().limit(max).toList();
    }

    private static final class ListRequest {
        private @Nullable String after;
        private @Nullable Integer limit;

        void member(String name, JsonInput input) {
            switch (name) {
                case "ExclusiveStartTableName" -> after = input.string();
                case "Limit" -> limit = input.integer();
                default -> input.skip();
            }
        }
    }

    private static byte[] listed(List<String> names, int limit) {
        return JsonOutput.object(out -> {
            out.writeName("TableNames");
            out.writeStartArray();
            names.stream().limit(limit).forEach(out::writeString);
            out.writeEndArray();
            if (names.size() > limit) {
                out.writeStringProperty("LastEvaluatedTableName", names.get(limit - 1));
            }
        });
    }

    /** Parses a request whose only parameter is the name of a table. */
    static String name(byte[] body) {
        var name = new String[1];
        JsonInput.read(
                body,
                (member, input) -> {
                    if (member.equals("TableName")) {
                        name[0] = Arns.tableName(input.string());
                    } else {
                        input.skip();
                    }
                });
        new ParameterValidation()
                .notNull("tableName", name[0])
                .name("tableName", name[0], 1)
                .check();
        return SchemaValidation.require(name[0]);
    }
}
