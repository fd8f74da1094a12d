package dev.hedgerow.cypher.apoc;

import dev.hedgerow.cypher.CsvSource;
import dev.hedgerow.cypher.procedure.Procedure;
import java.util.List;
import java.util.stream.Stream;

/** The registry of APOC's procedures. */
public final class Apoc {
    private Apoc() {}

    public static List<Procedure> procedures() {
        return Stream.of(
                        MetaProcedures.all(),
                        RuleProcedures.all(),
                        WriteProcedures.all(),
                        PathProcedures.all(),
                        RouteProcedures.all(),
                        Refactorings.all(),
                        DynamicCypher.all(),
                        Periodic.all(),
                        Exports.all(),
                        VirtualEntities.all(),
                        Utilities.all(),
                        List.of(
                                HelpProcedure.PROCEDURE,
                                NodeMerge.NODES,
                                NodeMerge.RELATIONSHIPS,
                                SchemaAssertion.PROCEDURE,
                                loadJson(CsvSource.NONE)))
                .flatMap(List::stream)
                .toList();
    }

    /** {@code apoc.load.json} on the files that a server allows. */
    public static Procedure loadJson(CsvSource files) {
        return JsonInput.load(files);
    }
}
