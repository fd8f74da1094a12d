package dev.hedgerow.cli.session;

import dev.hedgerow.api.History;
import dev.hedgerow.cli.terminal.Table;
import dev.hedgerow.cli.terminal.TextFormat;
import dev.hedgerow.client.ClientException;
import dev.hedgerow.kernel.ShellWords;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Prints the conflicts of merges and imports, and parses their resolutions. */
public final class Conflicts {
    private static final int PROBLEMS_MAX = 20;
    private static final String DUPLICATE = "duplicate";
    public static final String COLLISION = "id-collision";

    private Conflicts() {}

    /** Lists the conflicts of a refused merge, if it has any, and says how to resolve them. */
    public static void print(Session session, ClientException refusal) {
        print(session, refusal, true);
    }

    /**
     * Like {@link #print}, for an import: also prints problems and the options that resolve them.
     */
    public static void printInFull(Session session, ClientException refusal) {
        print(session, refusal, false);
        explain(session, refusal);
    }

    private static void print(Session session, ClientException refusal, boolean withProblems) {
        if (!session.json() && !refusal.conflicts().isEmpty()) {
            table(refusal.conflicts()).print(session.terminal(), "  ");
            if (withProblems) {
                printProblems(session, refusal.conflicts());
            }
            refusal.conflicts().stream()
                    .filter(each -> !List.of(DUPLICATE, COLLISION).contains(each.kind()))
                    .findFirst()
                    .ifPresent(first ->
                            session.print(
                                    "Resolve one with %s%s, or all with %s"
                                            .formatted(
                                                    option(address(first), choice(first)),
                                                    first.label().isPresent()
                                                                    && !first.property().isEmpty()
                                                            ? ", those of a label with "
                                                                    + option(
                                                                            ":LABEL."
                                                                                    + first
                                                                                            .property(),
                                                                            choice(first))
                                                            : "",
                                                    ShellWords.of("--take", choice(first)))));
            if (refusal.conflicts().stream().anyMatch(each -> each.choices().contains("sum"))) {
                session.print(
                        "For numbers, 'sum' applies the changes of both sides, and @merge(sum) in the schema always does");
            }
            if (refusal.conflicts().stream().anyMatch(each -> each.kind().equals(DUPLICATE))) {
                session.print(
                        "Combine the duplicate nodes with 'hedgerow branch unify', then merge again");
            }
            refusal.conflicts().stream()
                    .filter(each -> each.kind().equals(COLLISION))
                    .findFirst()
                    .ifPresent(first ->
                            session.print(
                                    first.problem()
                                            + ", with "
                                            + option(address(first), "theirs")));
        }
    }

    /** Prints what the table lacks: why a whole row, or two equal values, conflict. */
    public static void printProblems(Session session, List<History.Conflict> conflicts) {
        conflicts.stream()
                .filter(each -> each.property().isEmpty() || hasEqualSides(each))
                .limit(PROBLEMS_MAX)
                .forEach(each -> session.print("  " + TextFormat.plain(each.problem())));
    }

    /** Prints the problem and the resolving option of each conflict whose id the table may omit. */
    private static void explain(Session session, ClientException refusal) {
        for (History.Conflict each :
                session.json() ? List.<History.Conflict>of() : refusal.conflicts()) {
            if (each.property().isEmpty() || each.label().isPresent()) {
                session.print("  " + each.problem());
                session.print("    " + option(address(each), choice(each)));
            }
        }
    }

    private static String option(String address, String side) {
        return ShellWords.of("--resolve", address + "=" + side);
    }

    private static boolean hasEqualSides(History.Conflict conflict) {
        return Objects.equals(conflict.ours().value(), conflict.theirs().value());
    }

    /** The example for a hint, among the choices that the server offers. */
    private static String choice(History.Conflict conflict) {
        return Stream.of(hasEqualSides(conflict) ? "sum" : "theirs", "theirs", "ours")
                .filter(conflict.choices()::contains)
                .findFirst()
                .orElse("theirs");
    }

    public static String address(History.Conflict conflict) {
        return conflict.property().isEmpty()
                ? conflict.entity()
                : conflict.entity() + "." + conflict.property();
    }

    /** Parses the values of {@code --resolve}. */
    public static List<History.Resolution> parsed(List<String> texts) {
        List<History.Resolution> resolutions = new ArrayList<>();
        for (String text : texts) {
            int equals = text.lastIndexOf('=');
            if (equals < 1) {
                throw UsageErrors.of(
                        "Invalid resolution '%s': expected ENTITY.PROPERTY=ours".formatted(text));
            }
            String what = text.substring(0, equals);
            // a key can contain dots, and ends with a bracket
            int dot = what.indexOf('.', what.lastIndexOf(']') + 1);
            String entity = dot < 0 ? what : what.substring(0, dot);
            String property = dot < 0 ? null : what.substring(dot + 1);
            String side = text.substring(equals + 1);
            resolutions.add(
                    new History.Resolution(
                            entity,
                            Optional.ofNullable(property),
                            Optional.of(side),
                            Optional.empty()));
        }
        return resolutions;
    }

    public static Table table(List<History.Conflict> conflicts) {
        // Without a caption, the first two columns are the id. That of an open graph is too long.
        boolean showsIds =
                conflicts.stream()
                        .anyMatch(each -> each.caption().isPresent() && each.label().isEmpty());
        int columns = showsIds ? 6 : 5;
        Table table =
                Table.of(
                        Arrays.copyOf(
                                new String[] {
                                    "CONFLICT", "PROPERTY", "BASE", "OURS", "THEIRS", "ID"
                                },
                                columns));
        for (History.Conflict conflict : conflicts) {
            table.row(
                    List.of(
                                    conflict.caption().orElse(conflict.entity()),
                                    conflict.property().isEmpty()
                                            ? conflict.kind()
                                            : conflict.property(),
                                    conflict.base().text(),
                                    conflict.ours().text(),
                                    conflict.theirs().text(),
                                    address(conflict))
                            .subList(0, columns));
        }
        return table;
    }
}
