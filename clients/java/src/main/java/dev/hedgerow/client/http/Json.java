package dev.hedgerow.client.http;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * Maps JSON of the REST API to records. Unknown fields are ignored, and absent lists and texts are
 * empty.
 */
public final class Json {
    private static final JsonSetter.Value EMPTY = JsonSetter.Value.forValueNulls(Nulls.AS_EMPTY);

    public static final JsonMapper MAPPER =
            JsonMapper.builder()
                    .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                    .disable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
                    .withConfigOverride(String.class, o -> o.setNullHandling(EMPTY))
                    .withConfigOverride(List.class, o -> o.setNullHandling(EMPTY))
                    .withConfigOverride(Map.class, o -> o.setNullHandling(EMPTY))
                    .changeDefaultPropertyInclusion(
                            i -> i.withValueInclusion(JsonInclude.Include.NON_ABSENT))
                    .build();

    private Json() {}

    /** The JSON objects of records or maps. */
    public static List<Map<String, @Nullable Object>> objects(List<?> values) {
        return MAPPER.convertValue(values, new TypeReference<>() {});
    }
}
