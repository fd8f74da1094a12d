package dev.hedgerow.cli.command;

import dev.hedgerow.api.History;
import dev.hedgerow.api.Review;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.terminal.CellFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Prints the conflicts about the facts of a memory with their whole texts, which no table fits. */
record RivalFacts(Session session, Review review) {
    private static final String TEXT = "text";

    /** Two agents have replaced one fact, or one has changed what the other has forgotten. */
    static boolean matches(History.Conflict conflict) {
        return conflict.label().filter("Fact"::equals).isPresent()
                && (conflict.property().equals(TEXT)
                        || conflict.kind().equals("deleted-and-changed"));
    }

    void print(List<History.Conflict> conflicts) {
        for (History.Conflict conflict : conflicts) {
            session.paragraph(
                    "This fact was %s. Which version holds?"
                            .formatted(
                                    conflict.property().isEmpty()
                                            ? "both changed and forgotten"
                                            : "replaced twice"));
            print("Before", conflict, conflict.base());
            print("Now in " + review.into(), conflict, conflict.ours());
            offer(conflict, "ours");
            print("In this review", conflict, conflict.theirs());
            offer(conflict, "theirs");
        }
        if (!conflicts.isEmpty()) {
            session.print("");
        }
    }

    private void print(String name, History.Conflict conflict, History.Side side) {
        session.print(
                "  %s%s: %s"
                        .formatted(
                                name,
                                side.actor().map(", by "::concat).orElse(""),
                                conflict.property().isEmpty()
                                        ? fact(side.value())
                                        : quoted(side.value())));
    }

    private void offer(History.Conflict conflict, String side) {
        session.print(
                "    Choose it with: "
                        + session.command(
                                "review resolve",
                                review.graph(),
                                review.id(),
                                conflict.id() + "=" + side));
    }

    /** The text of a whole fact, and then its scope, time and pin. */
    private static String fact(@Nullable Object value) {
        if (!(value instanceof Map<?, ?> properties)) {
            return "the fact is forgotten";
        }
        var others = new TreeMap<Object, Object>(properties);
        others.keySet().removeAll(List.of(TEXT, "earlier"));
        return quoted(properties.get(TEXT))
                + (others.isEmpty() ? "" : "  " + CellFormat.text(others));
    }

    private static String quoted(@Nullable Object value) {
        return '"' + CellFormat.text(value).replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }
}
