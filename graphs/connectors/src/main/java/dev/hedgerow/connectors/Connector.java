package dev.hedgerow.connectors;

import dev.hedgerow.kernel.Violation;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The way to one database. Each method opens its own connection, and checks the address again. */
public interface Connector {
    /** A session whose reads see one state. */
    Database open();

    /**
     * A database with a change log. A <em>slot</em> is the name under which it keeps the log for
     * one reader.
     */
    interface Followable extends Connector {
        /** A session, and where the log continues its state. */
        record Snapshot(Database database, ChangeLog.Start start) {}

        /** Why tables cannot be followed. Changes nothing. */
        List<Violation> obstacles(List<TableMap> tables, Optional<Database.Tenant> tenant);

        /** Settings of the database that endanger it while it has a slot. */
        List<String> warnings();

        /** Gives the queries of a mapping their {@link TableMap#reads}. Changes nothing. */
        SourcePlan trace(List<TableMap> tables, Optional<Database.Tenant> tenant);

        /**
         * Makes the slot cover the tables.
         *
         * @param beforeNewSlot runs if the slot does not exist, so that earlier positions mean
         *     nothing
         */
        void prepare(String slot, List<TableMap> tables, Runnable beforeNewSlot);

        /** Needs {@link #prepare}. */
        Snapshot snapshot(String slot, List<TableMap> tables, Optional<Database.Tenant> tenant);

        /** The present layouts of those of the tables that exist. */
        Map<String, ChangeLog.Layout> layouts(String slot, Set<String> tables);

        ChangeLog log(String slot);

        /** Removes what {@link #prepare} has created in the database. Idempotent. */
        void drop(String slot);
    }
}
