package dev.hedgerow.cypher.apoc;

import static dev.hedgerow.cypher.function.Arguments.list;
import static dev.hedgerow.cypher.function.Arguments.optional;
import static dev.hedgerow.cypher.function.Arguments.text;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.ast.Keywords;
import dev.hedgerow.cypher.function.FunctionRegistry;
import dev.hedgerow.cypher.procedure.Call;
import dev.hedgerow.cypher.procedure.DatabaseProcedures;
import dev.hedgerow.cypher.procedure.Procedure;
import dev.hedgerow.cypher.value.Budget;
import dev.hedgerow.kernel.Clock;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** {@code apoc.util}, {@code apoc.version} and {@code apoc.help}. */
final class Utilities {
    private static final String NAME = "apoc.util";
    private static final long SLEEP_SLICE_MILLIS = 20;

    private Utilities() {}

    static void register(FunctionRegistry registry) {
        registry.add(
                "apoc.version(): STRING",
                "The release of APOC that these functions and procedures follow.",
                (_, _) -> DatabaseProcedures.COMPATIBLE_VERSION);
        registry.add(
                "apoc.util.validatePredicate(predicate: BOOLEAN, message: STRING, params: LIST): BOOLEAN",
                "Fails like the procedure `apoc.util.validate`, or else returns true.",
                (c, a) -> validate("function `apoc.util.validatePredicate`", a, c.budget()));
        for (String algorithm : List.of("MD5", "SHA-1", "SHA-256", "SHA-384", "SHA-512")) {
            registry.add(
                    "apoc.util.%s(values: LIST): STRING"
                            .formatted(Keywords.lower(algorithm).replace("-", "")),
                    "The %s hash of the concatenated values, in hexadecimal.".formatted(algorithm),
                    (c, a) -> hash(algorithm, list(NAME, a[0]), c.budget()));
        }
    }

    static List<Procedure> all() {
        return List.of(
                Procedure.reading(
                        "apoc.util.sleep(duration: INTEGER)",
                        "Waits for some milliseconds, within the query's deadline.",
                        Utilities::sleep),
                Procedure.reading(
                        "apoc.util.validate(predicate: BOOLEAN, message: STRING, params: LIST)",
                        "Fails if the predicate is true. The message is a template for `apoc.text.format`.",
                        call ->
                                validate(
                                        "procedure `apoc.util.validate`",
                                        new @Nullable Object[] {
                                            call.value(0), call.value(1), call.value(2)
                                        },
                                        call.budget())));
    }

    /** Clients, such as @neo4j/graphql, find the message after the name of this exception. */
    private static boolean validate(String what, @Nullable Object[] arguments, Budget budget) {
        if (optional(Boolean.class, NAME, arguments, 0, false)) {
            List<?> values = optional(List.class, NAME, arguments, 2, List.of());
            String message = text(NAME, arguments[1]);
            throw CypherError.PROCEDURE_CALL_FAILED.of(
                    "Failed to invoke %s: Caused by: java.lang.RuntimeException: %.10000s"
                            .formatted(
                                    what,
                                    values.isEmpty()
                                            ? message
                                            : StringParts.format(message, values, budget)));
        }
        return true;
    }

    private static String hash(String algorithm, List<?> values, Budget budget) {
        var text = new TextBuffer(budget);
        values.stream().filter(Objects::nonNull).forEach(text::print);
        try {
            return HexFormat.of()
                    .formatHex(
                            MessageDigest.getInstance(algorithm)
                                    .digest(text.toString().getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    private static void sleep(Call call) {
        Clock clock = call.execution().context().clock();
        for (long left = call.get(Long.class, 0); left > 0; left -= SLEEP_SLICE_MILLIS) {
            Duration slice = Duration.ofMillis(Math.min(left, SLEEP_SLICE_MILLIS));
            var _ =
                    call.budget()
                            .account()
                            .offCpu(() -> {
                                clock.sleep(slice);
                                return true;
                            });
            call.budget().check();
        }
    }
}
