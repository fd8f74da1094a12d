package dev.hedgerow.reviews;

import dev.hedgerow.api.ChangeView;
import dev.hedgerow.api.Excerpts;
import dev.hedgerow.core.change.ChangedRow;
import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.SchemaStep;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Reads changed rows in the terms of the feature that owns a graph, such as the facts of a memory.
 * A review shows these entries unfolded and leaves each out as a whole, and a rule counts them. The
 * merge and its digest stay those of the rows.
 */
public interface ChangeInterpreter {
    /** An upper bound of the rows of an entry, by which a rule declines a large review unread. */
    int ROWS_PER_ENTRY = 41;

    boolean appliesTo(Schema schema);

    /** Whether a step adds exactly what the feature itself declares. */
    boolean isBuiltIn(SchemaStep step);

    /**
     * The scope of a fact, link or entity: "" for a global fact, and empty for any other row
     * without one.
     */
    Optional<String> scope(ChangedRow row);

    boolean isFact(ChangedRow row);

    /**
     * @param overruled rows of the merged branch that are in a conflict, or have lost one
     * @param target the state before the changes
     * @param refused the starts of the new texts in entries that reviewers have left out or
     *     rejected
     */
    Interpretation interpret(
            List<ChangedRow> rows,
            List<ChangedRow> overruled,
            GraphView target,
            List<String> refused);

    /**
     * What is made of the rows. Those that it does not name are shown as in any review.
     *
     * @param entries in the order in which they are read
     * @param implied nodes that come and go with their relationships, which are in entries
     */
    record Interpretation(List<Entry> entries, Set<EntityKey> implied) {
        static final Interpretation NONE = new Interpretation(List.of(), Set.of());

        /** The rows of the entries, and the implied ones. */
        Set<EntityKey> rows() {
            var all = new HashSet<>(implied);
            entries.forEach(entry -> all.addAll(entry.rows()));
            return all;
        }
    }

    /**
     * One change that a person accepts or refuses.
     *
     * @param rows the first gives the entry its id, and is the node that an erasure takes
     * @param bytes the approximate heap of its texts. A string that entries share counts in one of
     *     them.
     * @param isErasable see {@link ChangeView.Entry#erasable}
     * @param objection why no rule may merge it, as a sentence without values
     * @param attachesFreely whether every rule allows its relationships. Otherwise a rule must name
     *     their types, also between new nodes, which can stand for existing ones.
     */
    record Entry(
            List<EntityKey> rows,
            Change.Kind kind,
            Texts texts,
            long bytes,
            boolean isErasable,
            Optional<String> objection,
            boolean attachesFreely) {}

    /**
     * Renders an entry on demand, because its output can be much larger than its rows. Immutable.
     */
    interface Texts {
        /**
         * Charges each string to the current account, also for its copy in {@link #text}.
         *
         * @param max the code points of a text. Entities and notes need {@link Excerpts#WHOLE}.
         */
        ChangeView.Entry view(int max);

        /** All of the whole view, for a terminal. */
        String text(ChangeView.Entry view);

        /** A short form, for the record of what was left out. */
        String line();
    }
}
