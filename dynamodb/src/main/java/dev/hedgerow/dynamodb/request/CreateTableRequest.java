package dev.hedgerow.dynamodb.request;

import dev.hedgerow.dynamodb.error.ErrorMessage;
import dev.hedgerow.dynamodb.item.SchemaValidation;
import dev.hedgerow.dynamodb.schema.IndexSchema;
import dev.hedgerow.dynamodb.schema.KeySchema;
import dev.hedgerow.dynamodb.schema.StreamDefinition;
import dev.hedgerow.dynamodb.schema.TableCatalog;
import dev.hedgerow.dynamodb.schema.TableSchema;
import dev.hedgerow.dynamodb.schema.TableSettings;
import dev.hedgerow.dynamodb.schema.Throughput;
import dev.hedgerow.dynamodb.value.Type;
import dev.hedgerow.dynamodb.wire.JsonInput;
import dev.hedgerow.store.Transaction;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Parses and validates the parameters of CreateTable. */
public final class CreateTableRequest extends TableRequest {
    public static final int GLOBAL_MAX = 20;
    private static final int LOCAL_MAX = 5;

    private @Nullable List<KeyMember> keySchema;
    private @Nullable List<IndexRequest> localIndexes;
    private @Nullable List<IndexRequest> globalIndexes;
    private @Nullable List<VectorIndexRequest> vectorIndexes;
    private List<TagRequest> tags = List.of();

    public static CreateTableRequest read(byte[] body) {
        var request = new CreateTableRequest();
        JsonInput.read(body, request::member);
        return request;
    }

    @Override
    void member(String name, JsonInput input) {
        switch (name) {
            case "KeySchema" -> keySchema = KeyMember.list(input, "KeyType");
            case "LocalSecondaryIndexes" ->
                    localIndexes = input.list(() -> IndexRequest.read(input));
            case "GlobalSecondaryIndexes" ->
                    globalIndexes = input.list(() -> IndexRequest.read(input));
            case "VectorIndexes" ->
                    vectorIndexes = input.list(() -> VectorIndexRequest.read(input));
            case "Tags" -> tags = input.list(() -> TagRequest.read(input));
            default -> super.member(name, input);
        }
    }

    public List<TagRequest> tags() {
        return tags;
    }

    /** The requested table with a new number. */
    public TableSchema schema(Transaction tx, long nowMillis) {
        Optional<StreamDefinition> view =
                stream != null && stream.isOn()
                        ? Optional.of(
                                new StreamDefinition(
                                        TableCatalog.nextId(tx), stream.wanted(), nowMillis))
                        : Optional.empty();
        var settings =
                new TableSettings(
                        OnDemandRequest.apply(
                                maximum,
                                throughput == null ? Throughput.ON_DEMAND : throughput.units()),
                        throughput == null ? nowMillis : 0,
                        Boolean.TRUE.equals(deletionProtection),
                        CLASSES.getLast().equals(tableClass),
                        Optional.empty(),
                        view,
                        0,
                        encryption == null ? Optional.empty() : encryption.key());
        Map<String, Type> types = types();
        List<IndexSchema> indexes = new ArrayList<>();
        addIndexes(indexes, localIndexes, false, types);
        addIndexes(indexes, globalIndexes, true, types);
        if (vectorIndexes != null) {
            for (VectorIndexRequest index : vectorIndexes) {
                indexes.add(index.schema(indexes.size() + 1, types, IndexSchema.State.ACTIVE));
            }
        }
        indexes.sort(Comparator.comparing(IndexSchema::name));
        return new TableSchema(
                SchemaValidation.require(tableName),
                TableCatalog.nextId(tx),
                TableSchema.State.CREATING,
                nowMillis,
                KeyMember.keys(SchemaValidation.require(keySchema), types),
                indexes,
                settings);
    }

    private static void addIndexes(
            List<IndexSchema> all,
            @Nullable List<IndexRequest> indexes,
            boolean global,
            Map<String, Type> types) {
        if (indexes != null) {
            for (IndexRequest index : indexes) {
                all.add(index.schema(all.size() + 1, global, types, IndexSchema.State.ACTIVE));
            }
        }
    }

    private Map<String, Type> types() {
        return KeyMember.types(SchemaValidation.require(definitions));
    }

    /** Checks the definition of the table. */
    public String check() {
        checkMembers();
        boolean provisioned = !isOnDemand();
        if (provisioned && throughput == null) {
            throw ErrorMessage.TABLE_NO_THROUGHPUT.refusal();
        }
        checkThroughput();
        Set<String> defined = types().keySet();
        List<KeyMember> keys = SchemaValidation.require(keySchema);
        KeyMember.checkKeys(keys, defined, 1);
        var used = new LinkedHashSet<>(KeyMember.names(keys));
        var indexNames = new LinkedHashSet<String>();
        if (localIndexes != null) {
            checkLocal(localIndexes, keys);
            for (IndexRequest index : localIndexes) {
                index.check(defined, indexNames, 1);
                used.addAll(KeyMember.names(SchemaValidation.require(index.keySchema)));
            }
        }
        if (globalIndexes != null) {
            checkGlobal(globalIndexes, provisioned, defined, indexNames);
            for (IndexRequest index : globalIndexes) {
                used.addAll(KeyMember.names(SchemaValidation.require(index.keySchema)));
            }
        }
        if (vectorIndexes != null) {
            VectorIndexRequest.checkAll(vectorIndexes, !provisioned, types(), indexNames);
            vectorIndexes.forEach(index -> used.addAll(index.searched()));
        }
        if (!used.containsAll(defined)) {
            throw localIndexes == null && globalIndexes == null
                    ? ErrorMessage.TABLE_DEFINITIONS.refusal()
                    : ErrorMessage.TABLE_DEFINITIONS_INDEXES.refusal(
                            String.join(", ", used), String.join(", ", defined));
        }
        if (stream != null) {
            stream.checkTogether();
        }
        TagRequest.check(tags);
        return SchemaValidation.require(tableName);
    }

    private static void checkGlobal(
            List<IndexRequest> indexes,
            boolean provisioned,
            Set<String> defined,
            Set<String> names) {
        if (indexes.isEmpty()) {
            throw ErrorMessage.INDEXES_EMPTY.refusal("GlobalSecondaryIndexes");
        }
        if (indexes.size() > GLOBAL_MAX) {
            throw ErrorMessage.INDEXES_TOO_MANY.refusal("GlobalSecondaryIndex", GLOBAL_MAX);
        }
        for (IndexRequest index : indexes) {
            index.check(defined, names, KeySchema.PARTS_MAX);
            index.checkThroughput(provisioned);
        }
    }

    private void checkMembers() {
        var parameterValidation =
                new ParameterValidation()
                        .notNull("attributeDefinitions", definitions)
                        .notNull("tableName", tableName)
                        .name("tableName", tableName, 3)
                        .oneOf("billingMode", billingMode, BILLING)
                        .oneOf("tableClass", tableClass, CLASSES)
                        .notNull("keySchema", keySchema)
                        .length("keySchema", keySchema, 1, 2);
        checkStructures(parameterValidation);
        KeyMember.check(parameterValidation, "keySchema", "keyType", keySchema, KeyMember.ROLES);
        checkMembers(parameterValidation, "globalSecondaryIndexes", globalIndexes);
        checkMembers(parameterValidation, "localSecondaryIndexes", localIndexes);
        for (int i = 0; vectorIndexes != null && i < vectorIndexes.size(); i++) {
            String member = "vectorIndexes." + (i + 1) + ".member.";
            vectorIndexes.get(i).check(parameterValidation, member);
        }
        parameterValidation.check();
    }

    private static void checkMembers(
            ParameterValidation parameterValidation,
            String place,
            @Nullable List<IndexRequest> indexes) {
        if (indexes != null) {
            for (int i = 0; i < indexes.size(); i++) {
                indexes.get(i).check(parameterValidation, place + "." + (i + 1) + ".member.");
            }
        }
    }

    private static void checkLocal(List<IndexRequest> indexes, List<KeyMember> tableKeys) {
        if (indexes.isEmpty()) {
            throw ErrorMessage.INDEXES_EMPTY.refusal("LocalSecondaryIndexes");
        }
        if (tableKeys.size() < 2) {
            throw ErrorMessage.LOCAL_NO_RANGE.refusal();
        }
        if (indexes.size() > LOCAL_MAX) {
            throw ErrorMessage.INDEXES_TOO_MANY.refusal("LocalSecondaryIndex", LOCAL_MAX);
        }
        for (IndexRequest index : indexes) {
            if (index.maximum != null) {
                throw ErrorMessage.TABLE_SETTING.refusal("OnDemandThroughput of a local index");
            }
            List<String> keys = KeyMember.names(SchemaValidation.require(index.keySchema));
            if (keys.size() < 2) {
                throw ErrorMessage.LOCAL_INDEX_NO_RANGE.refusal(
                        SchemaValidation.require(index.name));
            }
            String tableHash = KeyMember.names(tableKeys).getFirst();
            if (!keys.getFirst().equals(tableHash)) {
                throw ErrorMessage.LOCAL_OTHER_HASH.refusal(
                        SchemaValidation.require(index.name), keys.getFirst(), tableHash);
            }
        }
    }
}
