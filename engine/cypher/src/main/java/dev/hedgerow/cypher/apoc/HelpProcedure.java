package dev.hedgerow.cypher.apoc;

import dev.hedgerow.cypher.function.FunctionLibrary;
import dev.hedgerow.cypher.function.UnicodeConversions;
import dev.hedgerow.cypher.procedure.Call;
import dev.hedgerow.cypher.procedure.Procedure;
import dev.hedgerow.cypher.procedure.Procedures;
import java.util.List;
import java.util.function.BiPredicate;

/** {@code apoc.help}, the one name of APOC that needs the lists of all others. */
final class HelpProcedure {
    static final Procedure PROCEDURE =
            Procedure.reading(
                    "apoc.help(name: STRING) YIELD type: STRING, name: STRING, text: STRING, signature: STRING, roles: LIST, writes: BOOLEAN, core: BOOLEAN, isDeprecated: BOOLEAN",
                    "The procedures and functions of APOC whose names contain a string; after a final `+`, also their descriptions.",
                    HelpProcedure::help);

    private HelpProcedure() {}

    private static void help(Call call) {
        String given = UnicodeConversions.lower(call.get(String.class, 0), call.budget());
        String word = given.endsWith("+") ? given.substring(0, given.length() - 1).strip() : given;
        BiPredicate<String, String> isWanted =
                (name, description) ->
                        name.startsWith("apoc.")
                                && UnicodeConversions.lower(
                                                word.equals(given)
                                                        ? name
                                                        : name + " " + description,
                                                call.budget())
                                        .contains(word);
        for (Procedure each : Procedures.BUILT_IN) {
            if (isWanted.test(each.name(), each.description())) {
                call.emit(
                        "procedure",
                        each.name(),
                        each.description(),
                        each.signature(),
                        null,
                        each.mode() != Procedure.Mode.READ,
                        true,
                        false);
            }
        }
        FunctionLibrary.categories().values().stream()
                .flatMap(List::stream)
                .filter(each -> isWanted.test(each.name(), each.description()))
                .forEach(each ->
                        call.emit(
                                "function",
                                each.text().substring(0, each.name().length()),
                                each.description(),
                                each.text(),
                                null,
                                false,
                                true,
                                false));
    }
}
