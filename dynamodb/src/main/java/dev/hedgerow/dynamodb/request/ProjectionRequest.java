package dev.hedgerow.dynamodb.request;

import dev.hedgerow.dynamodb.error.ErrorMessage;
import dev.hedgerow.dynamodb.schema.IndexSchema.Projected;
import dev.hedgerow.dynamodb.schema.IndexSchema.ProjectionType;
import dev.hedgerow.dynamodb.wire.JsonInput;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The projection of an index in a request, before validation. */
final class ProjectionRequest {
    private static final List<String> TYPES = List.of("ALL", "INCLUDE", "KEYS_ONLY");

    private @Nullable String type;
    private @Nullable List<String> nonKeyAttributes;

    static ProjectionRequest read(JsonInput input) {
        var projection = new ProjectionRequest();
        input.structure((member, value) -> {
            switch (member) {
                case "ProjectionType" -> projection.type = value.string();
                case "NonKeyAttributes" -> projection.nonKeyAttributes = value.list(value::string);
                default -> value.skip();
            }
        });
        return projection;
    }

    /** Records the problems of its members. */
    static void check(
            ParameterValidation parameterValidation,
            String member,
            @Nullable ProjectionRequest projection) {
        parameterValidation
                .notNull(member + "projection", projection)
                .oneOf(
                        member + "projection.projectionType",
                        projection == null ? null : projection.type,
                        TYPES);
    }

    /** The valid projection. */
    Projected projected() {
        if (type == null) {
            throw ErrorMessage.INDEX_PROJECTION_UNKNOWN.refusal();
        }
        boolean include = type.equals("INCLUDE");
        if (!include && nonKeyAttributes != null) {
            throw ErrorMessage.INDEX_PROJECTION_ATTRIBUTES.refusal(type);
        }
        if (include && nonKeyAttributes == null) {
            throw ErrorMessage.INDEX_PROJECTION_NOTHING.refusal();
        }
        return new Projected(
                ProjectionType.valueOf(type),
                nonKeyAttributes == null ? List.of() : List.copyOf(nonKeyAttributes));
    }
}
