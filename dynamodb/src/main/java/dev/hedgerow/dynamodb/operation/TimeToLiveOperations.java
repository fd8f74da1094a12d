package dev.hedgerow.dynamodb.operation;

import dev.hedgerow.dynamodb.access.ReadExecutor;
import dev.hedgerow.dynamodb.access.WriteExecutor;
import dev.hedgerow.dynamodb.error.ErrorMessage;
import dev.hedgerow.dynamodb.item.SchemaValidation;
import dev.hedgerow.dynamodb.job.TableLifecycleJob;
import dev.hedgerow.dynamodb.request.ParameterValidation;
import dev.hedgerow.dynamodb.schema.Arns;
import dev.hedgerow.dynamodb.schema.TableCatalog;
import dev.hedgerow.dynamodb.schema.TableSchema;
import dev.hedgerow.dynamodb.schema.TableSchema.State;
import dev.hedgerow.dynamodb.schema.TimeToLive;
import dev.hedgerow.dynamodb.wire.JsonInput;
import dev.hedgerow.dynamodb.wire.JsonOutput;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.store.Transaction;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Implements UpdateTimeToLive and DescribeTimeToLive. */
public final class TimeToLiveOperations {
    private static final int ATTRIBUTE_MAX = 255;

    private final ReadExecutor readExecutor;
    private final WriteExecutor writeExecutor;
    private final TableLifecycleJob tableLifecycleJob;
    private final Environment environment;

    public TimeToLiveOperations(
            ReadExecutor readExecutor,
            WriteExecutor writeExecutor,
            TableLifecycleJob tableLifecycleJob,
            Environment environment) {
        this.readExecutor = readExecutor;
        this.writeExecutor = writeExecutor;
        this.tableLifecycleJob = tableLifecycleJob;
        this.environment = environment;
    }

    /** The parameters of a request. */
    private static final class Request {
        private @Nullable String tableName;
        private @Nullable String attribute;
        private @Nullable Boolean enabled;
        private boolean specified;

        static Request read(byte[] body) {
            var request = new Request();
            JsonInput.read(
                    body,
                    (name, input) -> {
                        switch (name) {
                            case "TableName" -> request.tableName = Arns.tableName(input.string());
                            case "TimeToLiveSpecification" -> request.specification(input);
                            default -> input.skip();
                        }
                    });
            return request;
        }

        private void specification(JsonInput input) {
            specified = true;
            input.structure((name, value) -> {
                switch (name) {
                    case "AttributeName" -> attribute = value.string();
                    case "Enabled" -> enabled = value.bool();
                    default -> value.skip();
                }
            });
        }
    }

    public byte[] update(byte[] body) {
        Request request = Request.read(body);
        var parameterValidation =
                new ParameterValidation()
                        .notNull("tableName", request.tableName)
                        .name("tableName", request.tableName, 1)
                        .notNull("timeToLiveSpecification", request.specified ? request : null);
        if (request.specified) {
            parameterValidation
                    .notNull("timeToLiveSpecification.attributeName", request.attribute)
                    .chars(
                            "timeToLiveSpecification.attributeName",
                            request.attribute,
                            1,
                            ATTRIBUTE_MAX)
                    .notNull("timeToLiveSpecification.enabled", request.enabled);
        }
        parameterValidation.check();
        String attribute = SchemaValidation.require(request.attribute);
        boolean enabled = SchemaValidation.require(request.enabled);
        return writeExecutor.transact((tx, tableResolver) -> {
            TableSchema table = tableResolver.require(SchemaValidation.require(request.tableName));
            if (table.state() != State.ACTIVE) {
                throw ErrorMessage.TABLE_CHANGING.refusal("updated", table.name());
            }
            TimeToLive timeToLive = expiry(tx, table, attribute, enabled);
            TableSchema changed = table.with(table.settings().withExpiry(Optional.of(timeToLive)));
            TableCatalog.put(tx, changed);
            tableLifecycleJob.enqueue(tx, changed);
            return JsonOutput.object(out -> {
                out.writeName("TimeToLiveSpecification");
                out.writeStartObject();
                out.writeBooleanProperty("Enabled", enabled);
                out.writeStringProperty("AttributeName", attribute);
                out.writeEndObject();
            });
        });
    }

    private TimeToLive expiry(
            Transaction tx, TableSchema table, String attribute, boolean enabled) {
        Optional<TimeToLive> before = table.settings().expiry();
        if (before.isEmpty()) {
            if (!enabled) {
                throw ErrorMessage.EXPIRY_OFF.refusal();
            }
            return new TimeToLive(
                    attribute,
                    TableCatalog.nextPlace(tx),
                    TimeToLive.State.ENABLING,
                    environment.clock().millis());
        }
        if (before.get().state() != TimeToLive.State.ENABLED) {
            throw ErrorMessage.EXPIRY_BUSY.refusal();
        }
        if (!before.get().attribute().equals(attribute)) {
            throw ErrorMessage.EXPIRY_OTHER.refusal(before.get().attribute());
        }
        if (enabled) {
            throw ErrorMessage.EXPIRY_ON.refusal();
        }
        return before.get().with(TimeToLive.State.DISABLING);
    }

    public byte[] describe(byte[] body) {
        Request request = Request.read(body);
        new ParameterValidation()
                .notNull("tableName", request.tableName)
                .name("tableName", request.tableName, 1)
                .check();
        return readExecutor.read(tableResolver -> {
            Optional<TimeToLive> expiry =
                    tableResolver
                            .require(SchemaValidation.require(request.tableName))
                            .settings()
                            .expiry();
            return JsonOutput.object(out -> {
                out.writeName("TimeToLiveDescription");
                out.writeStartObject();
                if (expiry.isPresent()) {
                    out.writeStringProperty("AttributeName", expiry.get().attribute());
                }
                out.writeStringProperty(
                        "TimeToLiveStatus",
                        expiry.map(found -> found.state().name()).orElse("DISABLED"));
                out.writeEndObject();
            });
        });
    }
}
