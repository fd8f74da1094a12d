package dev.hedgerow.dynamodb.request;

import dev.hedgerow.dynamodb.error.ErrorMessage;
import dev.hedgerow.dynamodb.schema.Arns;
import dev.hedgerow.dynamodb.wire.JsonInput;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The parameters that CreateTable and UpdateTable share. A missing parameter is null. */
public abstract sealed class TableRequest permits CreateTableRequest, UpdateTableRequest {
    public static final List<String> BILLING = List.of("PROVISIONED", "PAY_PER_REQUEST");
    public static final List<String> CLASSES = List.of("STANDARD", "STANDARD_INFREQUENT_ACCESS");
    public static final String ON_DEMAND = "PAY_PER_REQUEST";

    @Nullable String tableName;
    @Nullable public List<KeyMember> definitions;
    @Nullable public String billingMode;
    @Nullable public ThroughputRequest throughput;
    @Nullable public OnDemandRequest maximum;
    @Nullable public EncryptionRequest encryption;
    @Nullable public StreamRequest stream;
    @Nullable public Boolean deletionProtection;
    @Nullable public String tableClass;

    /** Reads a shared parameter. Refuses or ignores others. */
    void member(String name, JsonInput input) {
        switch (name) {
            case "TableName" -> tableName = Arns.tableName(input.string());
            case "AttributeDefinitions" -> definitions = KeyMember.list(input, "AttributeType");
            case "BillingMode" -> billingMode = input.string();
            case "ProvisionedThroughput" -> throughput = ThroughputRequest.read(input);
            case "OnDemandThroughput" -> maximum = OnDemandRequest.read(input);
            case "SSESpecification" -> encryption = EncryptionRequest.read(input);
            case "StreamSpecification" -> stream = StreamRequest.read(input);
            case "TableClass" -> tableClass = input.string();
            case "DeletionProtectionEnabled" -> deletionProtection = input.bool();
            default -> UnsupportedSettings.check(name, input);
        }
    }

    public boolean isOnDemand() {
        return ON_DEMAND.equals(billingMode);
    }

    /** Records the problems of the shared structures. */
    void checkStructures(ParameterValidation parameterValidation) {
        if (throughput != null) {
            throughput.check(parameterValidation, "provisionedThroughput");
        }
        if (stream != null) {
            stream.check(parameterValidation);
        }
        KeyMember.check(
                parameterValidation,
                "attributeDefinitions",
                "attributeType",
                definitions,
                KeyMember.TYPES);
    }

    /** Refuses units for an on-demand table, and units above the limits. */
    void checkThroughput() {
        if (isOnDemand() && throughput != null) {
            throw ErrorMessage.TABLE_THROUGHPUT_ON_DEMAND.refusal();
        }
        if (throughput != null) {
            throughput.checkBounds();
        }
    }
}
