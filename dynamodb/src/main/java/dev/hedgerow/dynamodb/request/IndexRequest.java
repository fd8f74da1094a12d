package dev.hedgerow.dynamodb.request;

import dev.hedgerow.dynamodb.error.ErrorMessage;
import dev.hedgerow.dynamodb.error.VectorMessage;
import dev.hedgerow.dynamodb.item.SchemaValidation;
import dev.hedgerow.dynamodb.schema.IndexSchema;
import dev.hedgerow.dynamodb.schema.Throughput;
import dev.hedgerow.dynamodb.schema.VectorSchema;
import dev.hedgerow.dynamodb.value.Type;
import dev.hedgerow.dynamodb.wire.JsonInput;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** An index in a request, before validation. */
public final class IndexRequest {
    @Nullable public String name;
    @Nullable List<KeyMember> keySchema;
    @Nullable public ThroughputRequest throughput;
    @Nullable public OnDemandRequest maximum;
    private @Nullable ProjectionRequest projection;

    public static IndexRequest read(JsonInput input) {
        var index = new IndexRequest();
        input.structure(index::member);
        return index;
    }

    private void member(String member, JsonInput input) {
        switch (member) {
            case "IndexName" -> name = input.string();
            case "KeySchema" -> keySchema = KeyMember.list(input, "KeyType");
            case "ProvisionedThroughput" -> throughput = ThroughputRequest.read(input);
            case "OnDemandThroughput" -> maximum = OnDemandRequest.read(input);
            case "Projection" -> projection = ProjectionRequest.read(input);
            default -> UnsupportedSettings.check(member, input);
        }
    }

    /** Records the problems of its members. */
    void check(ParameterValidation parameterValidation, String member) {
        parameterValidation
                .notNull(member + "indexName", name)
                .nameInCharacters(member + "indexName", name, 3)
                .notNull(member + "keySchema", keySchema);
        ProjectionRequest.check(parameterValidation, member, projection);
        KeyMember.check(
                parameterValidation, member + "keySchema", "keyType", keySchema, KeyMember.ROLES);
        if (throughput != null) {
            throughput.check(parameterValidation, member + "provisionedThroughput");
        }
    }

    /** Checks the definition of an index for a table with these attributes. */
    public void check(Set<String> defined, Set<String> names, int partsMax) {
        List<KeyMember> keys = SchemaValidation.require(keySchema);
        if (keys.isEmpty()) {
            throw ErrorMessage.TABLE_KEY_FIRST.refusal();
        }
        KeyMember.checkKeys(keys, defined, partsMax);
        SchemaValidation.require(projection).projected();
        if (!names.add(SchemaValidation.require(name))) {
            throw ErrorMessage.INDEX_TWICE.refusal(SchemaValidation.require(name));
        }
    }

    /** Refuses a key that is the vector of another index. */
    public void checkVectors(List<IndexSchema> vectorIndexes, Map<String, Type> types) {
        for (KeyMember key : SchemaValidation.require(keySchema)) {
            String attribute = SchemaValidation.require(key.name());
            for (IndexSchema other : vectorIndexes) {
                VectorSchema vector = other.vector().orElseThrow();
                Type type = types.get(attribute);
                if (vector.attribute().equals(attribute) && type != null) {
                    throw VectorMessage.REDEFINED.refusal(
                            attribute,
                            vector.dimensions(),
                            type,
                            SchemaValidation.require(key.word()));
                }
            }
        }
    }

    /** Refuses units for an on-demand table, and missing units for a provisioned one. */
    public void checkThroughput(boolean provisioned) {
        if (provisioned && throughput == null) {
            throw ErrorMessage.INDEX_NO_THROUGHPUT.refusal(SchemaValidation.require(name));
        }
        if (!provisioned && throughput != null) {
            throw ErrorMessage.INDEX_THROUGHPUT_ON_DEMAND.refusal(SchemaValidation.require(name));
        }
    }

    public IndexSchema schema(
            int number, boolean global, Map<String, Type> types, IndexSchema.State state) {
        return new IndexSchema(
                SchemaValidation.require(name),
                number,
                global,
                KeyMember.keys(SchemaValidation.require(keySchema), types),
                SchemaValidation.require(projection).projected(),
                state,
                OnDemandRequest.apply(
                        maximum, throughput == null ? Throughput.ON_DEMAND : throughput.units()),
                Optional.empty());
    }
}
