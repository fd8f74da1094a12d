package dev.hedgerow.sources;

import static dev.hedgerow.sources.SourcePlanner.require;

import dev.hedgerow.api.Schema.SourceParameters;
import dev.hedgerow.api.Source;
import dev.hedgerow.connectors.Mappings;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.kernel.Digests;
import dev.hedgerow.kernel.Units;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;

/** The members of {@code source.json}. No message repeats its text, which can have a password. */
record SourceFile(
        Optional<String> address,
        Optional<String> tenantColumn,
        Optional<String> mode,
        Optional<String> quietPeriod,
        Optional<String> maxDelay,
        Optional<Boolean> allowProtected,
        Optional<List<Map<String, Object>>> mapping) {
    private static final Pattern PASSWORD = Pattern.compile("(?is)://[^@/:]*:.*@|[?&;]password=");
    private static final JsonMapper JSON =
            JsonMapper.builder()
                    .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                    .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                    .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
                    .build();

    /** Returns the file with the address of the request, if that has one. */
    static SourceFile parse(String text, SourceParameters given) {
        SourceFile file = read(text);
        file.address.ifPresent(each -> requireNoPassword(hasPassword(each)));
        String address =
                given.address()
                        .or(file::address)
                        .orElseThrow(() ->
                                Call.invalid(
                                        "The source must have an 'address': add it to the file, or pass --address"));
        requireNoPassword(hasPassword(address));
        require(
                SourceContext.isFiles(address) || !file.mapping.orElse(List.of()).isEmpty(),
                "The source of a database must have a 'mapping': 'hedgerow source plan ADDRESS --save DIR/source.json' writes one");
        var _ = file.mapping.map(Mappings::parse);
        given.where()
                .ifPresent(filter ->
                        require(
                                file.tenantColumn.equals(Optional.of(filter.column())),
                                "The column of --where must be the file's 'tenantColumn' (%.64s), got '%.64s'"
                                        .formatted(
                                                file.tenantColumn.orElse("it has none"),
                                                filter.column())));
        require(
                !given.allRows().orElse(false) || file.tenantColumn.isEmpty(),
                "Cannot combine --all-rows with a 'tenantColumn': pass --where COLUMN=VALUE");
        return new SourceFile(
                Optional.of(address),
                file.tenantColumn,
                file.mode,
                file.quietPeriod,
                file.maxDelay,
                file.allowProtected,
                file.mapping);
    }

    private static SourceFile read(String text) {
        try {
            JsonNode tree = JSON.readTree(text);
            require(
                    tree.isObject(),
                    "The file must be a JSON object, such as {\"address\": …, \"mapping\": […]}");
            requireNoPassword(tree.has("password"));
            return JSON.treeToValue(tree, SourceFile.class);
        } catch (JacksonException e) {
            throw Call.invalid(
                    e.getPath().isEmpty()
                            ? "The file must be valid JSON with unique members, but has an error in line %d"
                                    .formatted(e.getLocation().getLineNr())
                            : "'%.64s' is unknown or has the wrong type. The members are address, tenantColumn, mode, quietPeriod, maxDelay, allowProtected and mapping"
                                    .formatted(e.getPath().getFirst().getPropertyName()));
        }
    }

    private static boolean hasPassword(String address) {
        SourcePlanner.requireShort(address);
        return PASSWORD.matcher(address).find();
    }

    private static void requireNoPassword(boolean hasPassword) {
        require(
                !hasPassword,
                "The file and the address must not have a password: remove it, and set HEDGEROW_SOURCE_PASSWORD");
    }

    /** The request with which {@code source add} would store this source. */
    Source.AddSource request(
            Optional<Source.Filter> where, Optional<String> password, boolean isConfirmed) {
        return new Source.AddSource(
                new Source.Upstream(
                        address.orElseThrow(), password, mode, Optional.empty(), mapping, where),
                quietPeriod.map(each -> Units.parseDuration(each).toMillis()),
                maxDelay.map(each -> Units.parseDuration(each).toMillis()),
                allowProtected,
                Optional.of(true),
                Optional.of(where.isEmpty()),
                Optional.of(isConfirmed));
    }

    /** It does not depend on white space, or on the order of members. */
    String digest() {
        return HexFormat.of().formatHex(Digests.sha256(JSON.writeValueAsString(this)));
    }
}
