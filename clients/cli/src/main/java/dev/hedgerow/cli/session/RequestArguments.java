package dev.hedgerow.cli.session;

import dev.hedgerow.api.Endpoint;
import dev.hedgerow.api.PageRequest;
import dev.hedgerow.api.RequestFormat;
import dev.hedgerow.api.RequestFormat.Location;
import dev.hedgerow.api.RequestFormat.Part;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/**
 * The arguments of a command for the parameters of an endpoint, and for the fields of its body.
 * Those that are required are positional, booleans are flags, and the others are options. Fields
 * that are objects need a handwritten command.
 */
public final class RequestArguments {

    /** By {@link #key}. */
    private final Map<String, ArgSpec> specs = new LinkedHashMap<>();

    private final Function<ArgSpec, @Nullable Object> values;

    /**
     * @param values gives the value of an argument after parsing
     */
    RequestArguments(Endpoint<?, ?> endpoint, Function<ArgSpec, @Nullable Object> values) {
        this.values = values;
        for (Part part : new RequestFormat<>(endpoint).parts()) {
            if (part.location() == Location.BODY) {
                Stream.of(part.type().getRecordComponents()).forEach(this::add);
            } else if (!isOfPage(part)) {
                add(part.component().orElseThrow());
            }
        }
    }

    private static boolean isOfPage(Part part) {
        return part.component()
                .filter(each -> each.getDeclaringRecord() == PageRequest.class)
                .isPresent();
    }

    private static String key(RecordComponent component) {
        return component.getDeclaringRecord().getName() + "." + component.getName();
    }

    private void add(RecordComponent component) {
        boolean isOptional = component.getType() == Optional.class;
        Class<?> type =
                isOptional
                        ? (Class<?>)
                                ((ParameterizedType) component.getGenericType())
                                        .getActualTypeArguments()[0]
                        : component.getType();
        String words = component.getName().replaceAll("[A-Z]", "-$0");
        String label = words.toUpperCase(Locale.ROOT);
        String option = "--" + words.toLowerCase(Locale.ROOT);

        ArgSpec spec;
        if (type == boolean.class || type == Boolean.class) {
            spec = OptionSpec.builder(option).type(Boolean.class).arity("0").build();

        } else if (isOptional) {
            spec = OptionSpec.builder(option).type(type).paramLabel(label).build();

        } else {
            long index = specs.values().stream().filter(ArgSpec::isPositional).count();
            spec =
                    PositionalParamSpec.builder()
                            .index(Long.toString(index))
                            .arity("1")
                            .required(true)
                            .type(label.equals("GRAPH") ? GraphAddress.class : type)
                            .paramLabel(label)
                            .build();
        }
        specs.put(key(component), spec);
    }

    Collection<ArgSpec> specs() {
        return specs.values();
    }

    /**
     * The request of the parsed arguments.
     *
     * @param after the position of the page, for a list
     */
    <Q> Q request(Endpoint<Q, ?> endpoint, Optional<String> after) {
        return new RequestFormat<>(endpoint)
                .decode(part -> {
                    if (isOfPage(part)) {
                        return part.isOptional() ? after : Optional.of(PageRequest.LIMIT_MAX);
                    }
                    return part.location() == Location.BODY
                            ? Optional.of(body(part.type()))
                            : value(part.component().orElseThrow());
                });
    }

    private Object body(Class<?> type) {
        RecordComponent[] fields = type.getRecordComponents();
        Class<?>[] types = Stream.of(fields).map(RecordComponent::getType).toArray(Class<?>[]::new);
        Object[] all =
                Stream.of(fields)
                        .map(field ->
                                field.getType() == Optional.class
                                        ? value(field)
                                        : value(field).orElseThrow())
                        .toArray();
        try {
            return type.getConstructor(types).newInstance(all);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("The arguments do not fit " + type, e);
        }
    }

    private Optional<Object> value(RecordComponent component) {
        return switch (values.apply(Objects.requireNonNull(specs.get(key(component))))) {
            case null ->
                    component.getType() == boolean.class ? Optional.of(false) : Optional.empty();
            case GraphAddress address -> Optional.of(address.graph());
            case Object value -> Optional.of(value);
        };
    }
}
