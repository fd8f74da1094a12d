package dev.hedgerow.dynamodb.request;

import dev.hedgerow.dynamodb.error.ErrorMessage;
import dev.hedgerow.dynamodb.item.CapacityReport;
import dev.hedgerow.dynamodb.item.SchemaValidation;
import dev.hedgerow.dynamodb.value.Value;
import dev.hedgerow.dynamodb.wire.Attributes;
import dev.hedgerow.dynamodb.wire.JsonInput;
import dev.hedgerow.dynamodb.wire.ValueLayer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The parameters of a request about items, before validation. Parameters that the operation does
 * not have are ignored. A missing parameter is null.
 */
public final class Parameters {
    @Nullable public String tableName;
    @Nullable public String indexName;
    @Nullable public Attributes key;
    @Nullable public Attributes item;
    @Nullable Attributes exclusiveStartKey;
    @Nullable public Boolean consistentRead;
    @Nullable public Boolean scanIndexForward;
    @Nullable public Integer limit;
    @Nullable public Integer segment;
    @Nullable public Integer totalSegments;
    @Nullable public String select;
    @Nullable public String returnValues;
    @Nullable public String returnConsumedCapacity;
    @Nullable public String returnItemCollectionMetrics;
    @Nullable public String returnValuesOnConditionCheckFailure;
    @Nullable public String keyConditionExpression;
    @Nullable String filterExpression;
    @Nullable public String conditionExpression;
    @Nullable public String projectionExpression;
    @Nullable public String updateExpression;
    @Nullable String searchConditionExpression;
    @Nullable public Map<String, String> names;
    @Nullable Attributes values;
    @Nullable public String conditionalOperator;
    @Nullable public List<String> attributesToGet;
    @Nullable Map<String, LegacyCondition> expected;
    @Nullable public Map<String, LegacyCondition> keyConditions;
    @Nullable public Map<String, LegacyCondition> queryFilter;
    @Nullable public Map<String, LegacyCondition> scanFilter;
    @Nullable Map<String, LegacyUpdate> attributeUpdates;

    /** Whether the older layer validates the request. */
    boolean older;

    /** Parses the body of a request. */
    public static Parameters read(byte[] body) {
        var parameters = new Parameters();
        JsonInput.read(
                body,
                (name, input) -> {
                    parameters.member(name, input);
                    parameters.older = input.valueLayer() == ValueLayer.OLDER;
                });
        return parameters;
    }

    /** Parses the structure at the current position of the input. */
    public static Parameters read(JsonInput input) {
        var parameters = new Parameters();
        input.structure(parameters::member);
        return parameters;
    }

    public void member(String name, JsonInput input) {
        switch (name) {
            case "TableName" -> tableName = input.string();
            case "IndexName" -> indexName = input.string();
            case "Key" -> key = input.attributes();
            case "Item" -> item = input.attributes();
            case "ExclusiveStartKey" -> exclusiveStartKey = input.attributes();
            case "ConsistentRead" -> consistentRead = input.bool();
            case "ScanIndexForward" -> scanIndexForward = input.bool();
            case "Limit" -> limit = input.integer();
            case "Segment" -> segment = input.integer();
            case "TotalSegments" -> totalSegments = input.integer();
            case "Select" -> select = input.string();
            case "ReturnValues" -> returnValues = input.string();
            case "ReturnConsumedCapacity" -> returnConsumedCapacity = input.string();
            case "ReturnItemCollectionMetrics" -> returnItemCollectionMetrics = input.string();
            case "ReturnValuesOnConditionCheckFailure" ->
                    returnValuesOnConditionCheckFailure = input.string();
            default -> expressionMember(name, input);
        }
    }

    private void expressionMember(String name, JsonInput input) {
        switch (name) {
            case "KeyConditionExpression" -> keyConditionExpression = input.string();
            case "FilterExpression" -> filterExpression = input.string();
            case "ConditionExpression" -> conditionExpression = input.string();
            case "ProjectionExpression" -> projectionExpression = input.string();
            case "UpdateExpression" -> updateExpression = input.string();
            case "SearchConditionExpression" -> searchConditionExpression = input.string();
            case "ExpressionAttributeNames" -> names = input.map(input::string);
            case "ExpressionAttributeValues" -> values = input.attributes();
            case "ConditionalOperator" -> conditionalOperator = input.string();
            case "AttributesToGet" -> attributesToGet = input.list(input::string);
            case "Expected" -> expected = input.map(() -> LegacyCondition.read(input));
            case "KeyConditions" -> keyConditions = input.map(() -> LegacyCondition.read(input));
            case "QueryFilter" -> queryFilter = input.map(() -> LegacyCondition.read(input));
            case "ScanFilter" -> scanFilter = input.map(() -> LegacyCondition.read(input));
            case "AttributeUpdates" -> attributeUpdates = input.map(() -> LegacyUpdate.read(input));
            default -> input.skip();
        }
    }

    /** The table's name, after the check that it exists. */
    public String table() {
        return SchemaValidation.require(tableName);
    }

    /** The start of a page; null for the first one. */
    @Nullable
    public Map<String, Value> startKey() {
        return exclusiveStartKey == null
                ? null
                : exclusiveStartKey.values(ErrorMessage.START_VALUE.text(), "");
    }

    /** The legacy parameters of a query or scan. */
    public List<String> legacyOfListing(String filterName, boolean filtered) {
        var legacy = new ArrayList<String>();
        if (attributesToGet != null) {
            legacy.add("AttributesToGet");
        }
        if (filtered) {
            legacy.add(filterName);
        }
        if (conditionalOperator != null) {
            legacy.add("ConditionalOperator");
        }
        return legacy;
    }

    /** Refuses {@code ConditionalOperator} without at least two conditions. */
    public void checkOperator(@Nullable Map<String, LegacyCondition> conditions) {
        if (conditionalOperator != null && (conditions == null || conditions.isEmpty())) {
            throw ErrorMessage.OPERATOR_ALONE.refusal();
        }
        if (conditionalOperator != null && SchemaValidation.require(conditions).size() < 2) {
            throw ErrorMessage.OPERATOR_OF_ONE.refusal();
        }
    }

    public boolean isConsistent() {
        return Boolean.TRUE.equals(consistentRead);
    }

    public CapacityReport capacityReport() {
        return CapacityReport.of(returnConsumedCapacity);
    }

    public Optional<String> index() {
        return Optional.ofNullable(indexName);
    }
}
