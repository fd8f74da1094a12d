package dev.hedgerow.cypher.procedure;

import dev.hedgerow.cypher.Embedder;
import dev.hedgerow.cypher.apoc.Apoc;
import dev.hedgerow.cypher.gds.Gds;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The procedures that queries can call. */
@FunctionalInterface
public interface Procedures {
    /** The procedures that every graph has, by name. */
    List<Procedure> BUILT_IN =
            Stream.of(
                            AlgorithmProcedures.all(),
                            DatabaseProcedures.all(),
                            DbmsProcedures.all(),
                            SearchProcedures.all(),
                            VectorProcedures.all(),
                            VersionProcedures.all(),
                            List.of(EmbedProcedure.of(Embedder.NONE)),
                            Apoc.procedures(),
                            Gds.procedures())
                    .flatMap(List::stream)
                    .sorted(Comparator.comparing(Procedure::name))
                    .toList();

    /**
     * Finds the {@link #BUILT_IN} procedures and the hidden ones, except that of {@code LOAD CSV}.
     */
    Procedures STANDARD =
            of(
                    Stream.of(
                                    BUILT_IN,
                                    ShowProcedures.all(),
                                    DbmsProcedures.tables(),
                                    SearchProcedures.ofClauses(),
                                    DetachedValues.all())
                            .flatMap(List::stream));

    /** The procedure with a name, which has to have the right case. */
    Optional<Procedure> find(String name);

    /** These procedures and one more. */
    default Procedures with(Procedure added) {
        return name -> name.equals(added.name()) ? Optional.of(added) : find(name);
    }

    private static Procedures of(Stream<Procedure> all) {
        Map<String, Procedure> byName =
                all.collect(Collectors.toUnmodifiableMap(Procedure::name, each -> each));
        return name -> Optional.ofNullable(byName.get(name));
    }
}
