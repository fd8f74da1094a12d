package dev.hedgerow.database.host;

import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.CatalogEntry;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.query.Queries;
import dev.hedgerow.store.Reader;
import java.util.List;
import java.util.Optional;

/** The names of the embedding models in the schema of main. That of the default model is empty. */
public record ModelNeeds(Graphs graphs, Queries queries) implements GraphPart.Needs {
    @Override
    public List<String> of(Reader reader, CatalogEntry graph) {

        return graphs.peek(graph).schema(Branch.MAIN).embedded().stream()
                .map(vector -> vector.model().orElse(""))
                .distinct()
                .toList();
    }

    @Override
    public Optional<String> lack(String model) {
        return queries.hasModel(Optional.of(model).filter(name -> !name.isEmpty()))
                ? Optional.empty()
                : Optional.of(
                        (model.isEmpty() ? "a model" : "the model '%s'".formatted(model))
                                + " in embedding-models");
    }
}
