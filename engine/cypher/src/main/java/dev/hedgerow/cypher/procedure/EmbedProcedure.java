package dev.hedgerow.cypher.procedure;

import dev.hedgerow.cypher.Embedder;
import dev.hedgerow.kernel.VectorValue;
import java.util.Optional;

/** {@code hedgerow.embed}: the vector of a search text. */
public final class EmbedProcedure {
    private EmbedProcedure() {}

    public static Procedure of(Embedder embedder) {
        return Procedure.reading(
                "hedgerow.embed(text: STRING, model?: STRING) YIELD vector: ANY",
                "The vector of a search text, from an embedding model of the server. Null for null.",
                call -> {
                    Optional<String> model =
                            Optional.ofNullable(call.value(1)).map(_ -> call.get(String.class, 1));
                    VectorValue vector =
                            call.value(0) == null
                                    ? null
                                    : new VectorValue(
                                            embedder.embed(
                                                    call.get(String.class, 0),
                                                    model,
                                                    call.budget().forStorage()));
                    call.emit(vector);
                });
    }
}
