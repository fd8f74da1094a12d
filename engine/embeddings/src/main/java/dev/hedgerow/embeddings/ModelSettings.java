package dev.hedgerow.embeddings;

import dev.hedgerow.kernel.Platform;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * One model as the operator describes it: {@code SOURCE[;option=value]…}.
 *
 * @param location the name on the hub, the directory, or the base URL
 * @param options checked for the source, with percent-encoding resolved
 */
public record ModelSettings(Source source, String location, Map<String, String> options) {
    private static final String SEGMENT = "[A-Za-z0-9][A-Za-z0-9._-]{0,95}";
    private static final String COUNT = "[1-9][0-9]{0,5}";
    private static final String TEXT = "(?s).{1,1000}";
    private static final Map<String, String> COMMON =
            Map.of(
                    "name",
                    "\\S{1,200}",
                    "max-chars",
                    COUNT,
                    "query-prefix",
                    TEXT,
                    "text-prefix",
                    TEXT);
    private static final Map<String, String> LOCAL =
            Map.of(
                    "file",
                    "(%s/){0,3}%s".formatted(SEGMENT, SEGMENT),
                    "pooling",
                    "mean|cls",
                    "max-tokens",
                    "[1-9][0-9]{1,3}",
                    "threads",
                    "[1-9][0-9]?");
    private static final Map<String, String> REMOTE =
            Map.of(
                    "model",
                    "\\S{1,200}",
                    "dimensions",
                    COUNT,
                    "key-file",
                    TEXT,
                    "timeout-ms",
                    COUNT);

    /** The options that change the vectors of stored texts. */
    private static final Set<String> IDENTIFYING =
            Set.of(
                    "max-chars",
                    "text-prefix",
                    "file",
                    "pooling",
                    "max-tokens",
                    "revision",
                    "dimensions");

    /** Where a model comes from. */
    public enum Source {
        HUB,
        DIRECTORY,
        ENDPOINT
    }

    public ModelSettings {
        options = Collections.unmodifiableMap(new TreeMap<>(options));
    }

    /**
     * Parses the descriptions of all models of a server.
     *
     * @throws IllegalArgumentException with what is wrong, such as a local model without the module
     *     {@code onnx}. It quotes no value, which could be a misplaced secret.
     */
    public static List<ModelSettings> parse(List<String> descriptions) {
        List<ModelSettings> all = descriptions.stream().map(ModelSettings::parse).toList();
        require(
                all.stream().map(ModelSettings::name).distinct().count() == all.size(),
                "two models have the same name: give one the option 'name'");
        return all;
    }

    private static ModelSettings parse(String description) {
        List<String> parts = Stream.of(description.split(";", -1)).map(String::strip).toList();
        Source source = source(parts.getFirst());
        var known = new TreeMap<>(COMMON);
        known.putAll(source == Source.ENDPOINT ? REMOTE : LOCAL);
        if (source == Source.HUB) {
            known.put("revision", SEGMENT);
        }
        var options = new TreeMap<String, String>();
        for (String part : parts.subList(1, parts.size())) {
            String[] pair = part.split("=", 2);
            String pattern = known.get(pair[0]);
            if (pair.length < 2 || pattern == null) {
                throw new IllegalArgumentException(
                        "an option of %s is unknown or has no value. Its options are %s"
                                .formatted(parts.getFirst(), String.join(", ", known.keySet())));
            }
            String value = URLDecoder.decode(pair[1].replace("+", "%2B"), StandardCharsets.UTF_8);
            require(
                    value.matches(pattern),
                    "the option '%s' must match %s".formatted(pair[0], pattern));
            require(
                    options.put(pair[0], value) == null,
                    "the option '%s' is given twice".formatted(pair[0]));
        }
        require(
                source != Source.ENDPOINT || options.containsKey("model"),
                "an endpoint needs the name of its model: add ;model=NAME");
        var settings = new ModelSettings(source, parts.getFirst(), options);
        if (source != Source.ENDPOINT) {
            var _ = settings.localFactory();
        }
        return settings;
    }

    /** What runs this model in the process. */
    Provider.LocalFactory localFactory() {
        return ServiceLoader.load(Provider.LocalFactory.class, Provider.class.getClassLoader())
                .findFirst()
                .orElseThrow(() ->
                        new IllegalArgumentException(
                                "the model %s needs the module 'onnx', which is not installed: install the wheel hedgerow_embeddings or the full archive, add dev.hedgerow:hedgerow-onnx to the class path, or give the URL of an endpoint"
                                        .formatted(location)));
    }

    private static Source source(String location) {
        if (location.contains("://")) {
            var _ = baseUrl(location);
            return Source.ENDPOINT;
        }
        if (Platform.isAbsolute(location) || location.startsWith(".")) {
            require(Files.isDirectory(Path.of(location)), location + " is not a directory");
            return Source.DIRECTORY;
        }
        require(
                location.matches(SEGMENT + "/" + SEGMENT),
                "a model must be OWNER/NAME on the hub, a directory that begins with / or ./, or a URL");
        return Source.HUB;
    }

    /**
     * Parses the URL of an endpoint or hub, and removes a final slash.
     *
     * @throws IllegalArgumentException unless it is an HTTP URL without a user, query or fragment
     */
    public static URI baseUrl(String text) {
        require(
                text.matches("https?://[A-Za-z0-9.:\\[\\]-]+(/[A-Za-z0-9._~%/-]*)?")
                        && URI.create(text).getHost() != null,
                "expected an HTTP or HTTPS URL without a user or query. A key belongs in the file of the option 'key-file'");
        return URI.create(text.replaceFirst("/+$", ""));
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw new IllegalArgumentException(problem);
        }
    }

    /** What schemas and queries call the model. */
    public String name() {
        return option("name").orElseGet(this::originalName);
    }

    private String originalName() {
        return switch (source) {
            case HUB -> location;
            case DIRECTORY ->
                    String.valueOf(Path.of(location).toAbsolutePath().normalize().getFileName());
            case ENDPOINT -> option("model").orElseThrow();
        };
    }

    /**
     * Equal for settings that give a text the same vector. A new alias, address or key does not
     * change it.
     */
    String id() {
        var identifying = new TreeMap<>(options);
        identifying.keySet().retainAll(IDENTIFYING);
        return originalName() + (identifying.isEmpty() ? "" : identifying);
    }

    /** Empty if the description does not have the option. */
    public Optional<String> option(String name) {
        return Optional.ofNullable(options.get(name));
    }

    /** An {@link #option} that is a count. */
    public Optional<Integer> number(String name) {
        return option(name).map(Integer::valueOf);
    }
}
