package dev.hedgerow.cypher.apoc;

import dev.hedgerow.cypher.CsvSource;
import dev.hedgerow.cypher.function.FunctionLibrary;
import dev.hedgerow.cypher.procedure.Procedure;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** The registry of APOC's functions and procedures. */
public final class Apoc {
    private Apoc() {}

    /**
     * @param categories gives the registry for a title, and for whether a null argument makes the
     *     result null
     */
    public static void registerFunctions(
            BiFunction<String, Boolean, FunctionLibrary.Registry> categories) {
        ApocListFunctions.register(categories.apply("APOC: lists", false));
        ApocMapFunctions.register(categories.apply("APOC: maps", false));
        ApocDateFunctions.register(categories.apply("APOC: dates", true));
        ApocTextFunctions.register(categories.apply("APOC: strings", true));
        StringMetrics.register(categories.apply("APOC: strings", true));
        StringParts.register(categories.apply("APOC: strings", false));
        ApocTypes.register(categories.apply("APOC: types and nodes", false));
        FunctionLibrary.Registry others =
                categories.apply("APOC: JSON, Cypher and utilities", false);
        JsonInput.register(others);
        JsonOutput.register(others);
        DynamicCypher.register(others);
        VirtualEntities.register(others);
        Utilities.register(others);
    }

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
                                NodeMerge.NODES,
                                NodeMerge.RELATIONSHIPS,
                                SchemaAssertion.PROCEDURE,
                                loadJson(CsvSource.NONE)))
                .flatMap(List::stream)
                .toList();
    }

    /** {@code apoc.load.json} on the files that a node allows. */
    public static Procedure loadJson(CsvSource files) {
        return JsonInput.load(files);
    }
}
