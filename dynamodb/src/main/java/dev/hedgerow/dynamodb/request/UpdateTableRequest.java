package dev.hedgerow.dynamodb.request;

import dev.hedgerow.dynamodb.error.ErrorMessage;
import dev.hedgerow.dynamodb.error.VectorMessage;
import dev.hedgerow.dynamodb.item.SchemaValidation;
import dev.hedgerow.dynamodb.wire.JsonInput;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Parses the parameters of UpdateTable and validates them as far as this needs no table. */
public final class UpdateTableRequest extends TableRequest {
    private static final int NAME_LEAST = 3;

    private List<IndexUpdate> indexUpdates = List.of();
    private List<VectorIndexUpdate> vectorIndexUpdates = List.of();

    /**
     * A parsed change of a vector index.
     *
     * @param delete the definition of an index to delete, which has only a name
     */
    public record VectorIndexUpdate(
            @Nullable VectorIndexRequest create, @Nullable VectorIndexRequest delete) {
        static VectorIndexUpdate read(JsonInput input) {
            var parts = new VectorIndexRequest[2];
            input.structure((name, value) -> {
                switch (name) {
                    case "Create" -> parts[0] = VectorIndexRequest.read(value);
                    case "Delete" -> parts[1] = VectorIndexRequest.read(value);
                    default -> value.skip();
                }
            });
            return new VectorIndexUpdate(parts[0], parts[1]);
        }

        void check(ParameterValidation parameterValidation, String member) {
            if (create != null) {
                create.check(parameterValidation, member + "create.");
            }
            if (delete != null) {
                delete.checkName(parameterValidation, member + "delete.");
            }
        }

        void check() {
            if (create == null && delete == null) {
                throw VectorMessage.UPDATE_ONE_OF.refusal();
            }
            if (create != null && delete != null) {
                throw VectorMessage.UPDATE_BOTH.refusal();
            }
        }
    }

    /** A parsed change of an index. */
    public static final class IndexUpdate {
        @Nullable public IndexRequest create;
        @Nullable public IndexRequest update;
        @Nullable public IndexRequest delete;

        static IndexUpdate read(JsonInput input) {
            var update = new IndexUpdate();
            input.structure((name, value) -> {
                switch (name) {
                    case "Create" -> update.create = IndexRequest.read(value);
                    case "Update" -> update.update = IndexRequest.read(value);
                    case "Delete" -> update.delete = IndexRequest.read(value);
                    default -> value.skip();
                }
            });
            return update;
        }

        private List<IndexRequest> all() {
            var all = new ArrayList<IndexRequest>();
            for (IndexRequest each : new IndexRequest[] {create, update, delete}) {
                if (each != null) {
                    all.add(each);
                }
            }
            return all;
        }

        boolean isOnline() {
            return create != null || delete != null;
        }
    }

    public static UpdateTableRequest read(byte[] body) {
        var request = new UpdateTableRequest();
        JsonInput.read(body, request::member);
        return request;
    }

    @Override
    void member(String name, JsonInput input) {
        switch (name) {
            case "GlobalSecondaryIndexUpdates" ->
                    indexUpdates = input.list(() -> IndexUpdate.read(input));
            case "VectorIndexUpdates" ->
                    vectorIndexUpdates = input.list(() -> VectorIndexUpdate.read(input));
            default -> super.member(name, input);
        }
    }

    public List<IndexUpdate> indexUpdates() {
        return indexUpdates;
    }

    public List<VectorIndexUpdate> vectorIndexUpdates() {
        return vectorIndexUpdates;
    }

    /** Checks the request without the table. Returns the name of the table. */
    public String check() {
        String name = tableName;
        if (name == null) {
            throw ErrorMessage.UPDATE_NAME_MISSING.refusal();
        }
        if (name.length() < NAME_LEAST) {
            throw ErrorMessage.UPDATE_NAME_LENGTH.refusal();
        }
        checkMembers(name);
        boolean other =
                billingMode != null
                        || throughput != null
                        || stream != null
                        || maximum != null
                        || encryption != null;
        boolean alone = deletionProtection != null || tableClass != null;
        boolean indexes = !indexUpdates.isEmpty() || !vectorIndexUpdates.isEmpty();
        if (!other && !alone && !indexes) {
            throw ErrorMessage.UPDATE_NOTHING.refusal();
        }
        checkThroughput();
        if (stream != null) {
            stream.checkTogether();
        }
        checkIndexes();
        vectorIndexUpdates.forEach(VectorIndexUpdate::check);
        checkTogether(other || indexes);
        return name;
    }

    private void checkMembers(String name) {
        var parameterValidation =
                new ParameterValidation()
                        .name("tableName", name, NAME_LEAST)
                        .oneOf("billingMode", billingMode, BILLING)
                        .oneOf("tableClass", tableClass, CLASSES);
        checkStructures(parameterValidation);
        for (int i = 0; i < indexUpdates.size(); i++) {
            IndexUpdate update = indexUpdates.get(i);
            String member = "globalSecondaryIndexUpdates." + (i + 1) + ".member.";
            if (update.create != null) {
                update.create.check(parameterValidation, member + "create.");
            }
            if (update.update != null) {
                parameterValidation
                        .notNull(member + "update.indexName", update.update.name)
                        .nameInCharacters(
                                member + "update.indexName", update.update.name, NAME_LEAST);
                if (update.update.maximum == null) {
                    parameterValidation.notNull(
                            member + "update.provisionedThroughput", update.update.throughput);
                }
                if (update.update.throughput != null) {
                    update.update.throughput.check(
                            parameterValidation, member + "update.provisionedThroughput");
                }
            }
            if (update.delete != null) {
                parameterValidation
                        .notNull(member + "delete.indexName", update.delete.name)
                        .nameInCharacters(
                                member + "delete.indexName", update.delete.name, NAME_LEAST);
            }
        }
        for (int i = 0; i < vectorIndexUpdates.size(); i++) {
            String member = "vectorIndexUpdates." + (i + 1) + ".member.";
            vectorIndexUpdates.get(i).check(parameterValidation, member);
        }
        parameterValidation.check();
    }

    private void checkIndexes() {
        var names = new HashSet<String>();
        long online = 0;
        for (IndexUpdate update : indexUpdates) {
            if (update.all().isEmpty()) {
                throw ErrorMessage.UPDATE_INDEX_ONE_OF.refusal();
            }
            for (IndexRequest each : update.all()) {
                String name = SchemaValidation.require(each.name);
                if (!names.add(name)) {
                    throw ErrorMessage.UPDATE_INDEX_TWICE.refusal(name);
                }
            }
            online += update.isOnline() ? 1 : 0;
        }
        if (online > 1) {
            throw ErrorMessage.UPDATE_ONE_INDEX.refusal();
        }
    }

    private void checkTogether(boolean more) {
        if (indexUpdates.stream().anyMatch(IndexUpdate::isOnline)) {
            if (throughput != null && billingMode == null) {
                throw ErrorMessage.UPDATE_INDEX_WITH_UNITS.refusal();
            }
            if (stream != null) {
                throw ErrorMessage.UPDATE_INDEX_WITH_STREAM.refusal();
            }
        }
        if (deletionProtection != null && (more || tableClass != null)) {
            throw ErrorMessage.UPDATE_ALONE.refusal("DeletionProtection");
        }
        if (tableClass != null && more) {
            throw ErrorMessage.UPDATE_ALONE.refusal("TableClass");
        }
    }
}
