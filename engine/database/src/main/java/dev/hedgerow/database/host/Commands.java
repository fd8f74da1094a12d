package dev.hedgerow.database.host;

import dev.hedgerow.cypher.Dbms;
import dev.hedgerow.cypher.SchemaRule.Command;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Reason;
import dev.hedgerow.query.Queries;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.Schema.EmbeddedProperty;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Executes the statements of Cypher that change a schema or the catalog, for REST and Bolt. A
 * command that changes nothing is a read.
 */
public final class Commands {

    private final ChangeRule rules;
    private final Queries queries;

    /**
     * The context of a command.
     *
     * @param mayWrite false if the request only reads, whatever the rights of its caller
     */
    public record Call(Access access, Graph graph, ViewAddress at, boolean mayWrite) {}

    public Commands(ChangeRule rules, Queries queries) {
        this.queries = queries;
        this.rules = rules;
    }

    /** Executes a command, and returns whether it has changed the catalog. */
    boolean execute(Call call, Command.OfDatabase change) {
        return check(call, change)
                && switch (change) {
                    case Command.CreateDatabase create ->
                            create(call.access(), create.name(), create.ifNotExists());
                    case Command.ReplaceDatabase(String name) -> replace(call.access(), name);
                    case Command.ChangeUser user -> call.access().catalog().changeUser(user);
                    case Command.DropDatabase drop -> drop(call.access(), drop);
                };
    }

    /**
     * Executes commands for indexes and constraints as one commit; empty if they have no effect.
     */
    Optional<CommitTimestamp> execute(Call call, List<Command> commands) {
        List<RuleEdit> edits = commands.stream().map(RuleEdit::of).toList();
        return check(call, edits, Optional.empty()).flatMap(_ -> commit(call, edits));
    }

    /**
     * The schema after an edit, without a look at the rows; empty if the edit has no effect. Such
     * an edit needs no right, so it also works on a protected branch or a commit.
     *
     * @param pending the result of the transaction's earlier edits
     */
    Optional<Schema> check(Call call, List<RuleEdit> edits, Optional<Schema> pending) {
        Optional<Schema> edited = RuleEdit.apply(edits, pending.orElseGet(() -> stored(call)));
        if (edited.isPresent()) {
            for (RuleEdit edit : edits) {
                Optional.ofNullable(edit.added())
                        .flatMap(EmbeddedProperty::of)
                        .ifPresent(embedded -> queries.requireModel(embedded.model()));
            }
            var _ = rules.authorize(call.access(), call.graph(), call.at(), edits, call.mayWrite());
        }
        return edited;
    }

    private static Schema stored(Call call) {
        try (GraphView view = call.graph().view(call.at())) {
            return view.schema();
        }
    }

    /** Makes checked edits as one commit; empty if they have no effect. */
    Optional<CommitTimestamp> commit(Call call, List<RuleEdit> edits) {
        return rules.apply(call.access(), call.graph(), call.at(), edits);
    }

    /** Returns whether the command would change the catalog now. */
    boolean check(Call call, Command.OfDatabase command) {
        Dbms.Catalog catalog = call.access().catalog();
        if (command instanceof Command.DropDatabase(String name, _)) {
            refuseAlias(catalog, "drop", name);
        }
        boolean changes =
                switch (command) {
                    case Command.ChangeUser _ -> true;
                    case Command.ReplaceDatabase(String name) -> {
                        refuseAlias(catalog, "replace", name);
                        if (name.contains("@")) {
                            throw HedgerowException.of(
                                    Failure.INVALID_REQUEST,
                                    "Cannot replace '%s': OR REPLACE applies only to graphs. Drop the branch, and create it again."
                                            .formatted(name));
                        }
                        yield true;
                    }
                    case Command.CreateDatabase(String name, boolean ifNotExists) ->
                            !catalog.exists(name) || skip(ifNotExists, existing(name));
                    case Command.DropDatabase(String name, boolean ifExists) ->
                            catalog.exists(name)
                                    || skip(
                                            ifExists,
                                            HedgerowException.of(
                                                    Failure.GRAPH_NOT_FOUND,
                                                    missing(name)
                                                            + " Add IF EXISTS, or look for it with SHOW DATABASES."));
                };
        if (changes && !call.mayWrite()) {
            throw readOnly();
        }
        return changes;
    }

    /** The sentence that libraries for Neo4j look for. */
    public static String missing(String database) {
        return "Database does not exist. Database name: '%s'.".formatted(database);
    }

    private static void refuseAlias(Dbms.Catalog catalog, String verb, String name) {
        if (!catalog.resolve(name).equals(name)) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "Cannot %s '%s': on this connection it is an alias for '%s'. Use the database's real name."
                            .formatted(verb, name, catalog.resolve(name)));
        }
    }

    private static boolean replace(Access access, String name) {
        if (access.catalog().exists(name) || !create(access, name, true)) {
            access.catalog().replace(name);
        }
        return true;
    }

    private static boolean skip(boolean isOptional, HedgerowException otherwise) {
        if (!isOptional) {
            throw otherwise;
        }
        return false;
    }

    private static boolean drop(Access access, Command.DropDatabase command) {
        try {
            access.catalog().drop(command.name());
            return true;
        } catch (HedgerowException e) {
            return skip(
                    command.ifExists()
                            && (e.failure() == Failure.GRAPH_NOT_FOUND
                                    || e.failure() == Failure.BRANCH_NOT_FOUND),
                    e);
        }
    }

    /** The failure of a write in a request that only reads. */
    public static HedgerowException readOnly() {
        return HedgerowException.of(
                Failure.INVALID_REQUEST,
                "Cannot change the graph in a read-only request",
                Reason.READ_ONLY.with(true));
    }

    /**
     * Creates a database, and returns false if it exists already.
     *
     * @throws HedgerowException ALREADY_EXISTS unless it may
     */
    public static boolean create(Access access, String address, boolean mayExist) {
        try {
            access.catalog().create(address);
            return true;
        } catch (HedgerowException e) {
            if (e.failure() != Failure.ALREADY_EXISTS) {
                throw e;
            }
            if (!mayExist) {
                throw existing(address);
            }
            return false;
        }
    }

    private static HedgerowException existing(String address) {
        return HedgerowException.of(
                Failure.ALREADY_EXISTS,
                "The database '%s' already exists. Add IF NOT EXISTS, or choose another name."
                        .formatted(address),
                Map.of("detail", "ExistingDatabaseFound"));
    }

    /** The branch in the name of a database that is created or dropped. */
    public static String branch(ViewAddress.OfGraph address) {
        if (address.view() instanceof ViewAddress.Head(String branch)) {
            return branch;
        }
        throw HedgerowException.of(
                Failure.INVALID_REQUEST,
                "Cannot create or drop '%s': the name refers to a point in history, not a branch. Use GRAPH or GRAPH@BRANCH"
                        .formatted(address));
    }
}
