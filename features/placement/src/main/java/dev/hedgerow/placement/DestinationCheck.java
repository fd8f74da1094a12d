package dev.hedgerow.placement;

import dev.hedgerow.archives.Hibernation;
import dev.hedgerow.cells.CellLink;
import dev.hedgerow.core.Core;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.Reader;
import java.util.List;
import java.util.stream.Stream;

/**
 * Checks that the destination of a move has the settings that its graphs use. What the source lacks
 * too does not count, so a graph that is already without its model can leave a cell.
 */
final class DestinationCheck {
    private static final CellLink.Method<Texts, NeedList> NEEDS =
            new CellLink.Method<>("move.needs", Texts.class, NeedList.class);
    private static final CellLink.Method<NeedList, Texts> LACKS =
            new CellLink.Method<>("move.lacks", NeedList.class, Texts.class);

    record Texts(List<String> all) {}

    record Need(String part, String value) {}

    record NeedList(List<Need> all) {}

    private final Core core;

    DestinationCheck(Core core) {
        this.core = core;
        core.cells()
                .link()
                .serve(
                        NEEDS,
                        graphs -> {
                            try (var now = core.store().snapshot()) {
                                return new NeedList(
                                        graphs.all().stream()
                                                .flatMap(graph -> needs(now, new GraphId(graph)))
                                                .distinct()
                                                .filter(need -> lack(need).findAny().isEmpty())
                                                .toList());
                            }
                        });
        core.cells()
                .link()
                .serve(
                        LACKS,
                        needs -> new Texts(needs.all().stream().flatMap(this::lack).toList()));
    }

    /** A hibernated graph has no schema here. The move checks it again once it is awake. */
    private Stream<Need> needs(Reader now, GraphId graph) {
        if (Hibernation.outline(now, graph).isPresent()) {
            return Stream.empty();
        }
        var entry = core.graphs().entry(now, graph);
        return core.engine().parts().all().stream()
                .flatMap(part ->
                        part.needs().stream()
                                .flatMap(needs -> needs.of(now, entry).stream())
                                .map(value -> new Need(part.name(), value)));
    }

    private Stream<String> lack(Need need) {
        return core.engine().parts().all().stream()
                .filter(part -> part.name().equals(need.part()))
                .flatMap(part -> part.needs().flatMap(needs -> needs.lack(need.value())).stream());
    }

    /**
     * @throws HedgerowException WRONG_STATE
     */
    void require(List<String> graphs, int from, int to, String name) {
        CellLink link = core.cells().link();
        NeedList needs = link.call(from, NEEDS, new Texts(graphs));
        List<String> lacking =
                needs.all().isEmpty() ? List.of() : link.call(to, LACKS, needs).all();
        if (!lacking.isEmpty()) {
            throw HedgerowException.of(
                    Failure.WRONG_STATE,
                    ("The cell %s lacks settings that the graph uses: restart its servers with %s, or"
                                    + " choose another cell")
                            .formatted(name, String.join(" and ", lacking)));
        }
    }
}
