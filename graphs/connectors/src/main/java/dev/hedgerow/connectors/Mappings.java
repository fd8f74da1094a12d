package dev.hedgerow.connectors;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import tools.jackson.core.JacksonException;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/** The JSON form of a mapping: an array of {@link TableMap}s, without empty members. */
public final class Mappings {
    private static final JsonMapper JSON =
            JsonMapper.builder()
                    .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                    .changeDefaultPropertyInclusion(
                            each -> each.withValueInclusion(JsonInclude.Include.NON_EMPTY))
                    .withConfigOverride(
                            List.class,
                            each ->
                                    each.setNullHandling(
                                            JsonSetter.Value.construct(Nulls.AS_EMPTY, Nulls.FAIL)))
                    .withConfigOverride(
                            Map.class,
                            each ->
                                    each.setNullHandling(
                                            JsonSetter.Value.construct(Nulls.AS_EMPTY, Nulls.FAIL)))
                    .withConfigOverride(
                            String.class,
                            each ->
                                    each.setNullHandling(
                                            JsonSetter.Value.forValueNulls(Nulls.FAIL)))
                    .build();

    private Mappings() {}

    /**
     * @throws HedgerowException INVALID_REQUEST
     */
    public static List<TableMap> parse(List<Map<String, Object>> tree) {
        var tables = new ArrayList<TableMap>();
        for (Map<String, Object> table : tree) {
            try {
                tables.add(
                        JSON.convertValue(
                                Objects.requireNonNullElse(table, Map.of()), TableMap.class));
            } catch (JacksonException e) {
                String path =
                        e.getPath().stream()
                                .map(each ->
                                        each.getPropertyName() == null
                                                ? "[" + each.getIndex() + "]"
                                                : "." + each.getPropertyName())
                                .collect(Collectors.joining());
                throw HedgerowException.of(
                        Failure.INVALID_REQUEST,
                        "mapping[%d]%s is missing, unknown or of the wrong type; see 'hedgerow help source-mappings'"
                                .formatted(tables.size(), path));
            }
        }
        return tables;
    }

    public static List<Map<String, Object>> toJson(List<TableMap> tables) {
        return JSON.convertValue(tables, new TypeReference<>() {});
    }
}
