package dev.hedgerow.service.session;

import dev.hedgerow.cypher.SchemaRule.Command;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.service.Principal;
import dev.hedgerow.service.job.ChangeRule;
import java.util.Map;

/**
 * Executes the statements of Cypher that change a schema or the catalog, for REST and Bolt. A
 * command that changes nothing is a read.
 */
public final class Commands {
    private final Databases databases;
    private final ChangeRule rules;

    /**
     * The context of a command.
     *
     * @param mayWrite false if the request only reads, whatever the rights of its caller
     */
    public record Call(Principal principal, Graph graph, ViewAddress at, boolean mayWrite) {}

    public Commands(Databases databases, ChangeRule rules) {
        this.rules = rules;
        this.databases = databases;
    }

    /** Executes a command, and returns whether it has changed anything. */
    public boolean execute(Call call, Command command) {
        return dispatch(call, command, false);
    }

    /** Returns whether a command would change anything now. */
    boolean check(Call call, Command command) {
        return dispatch(call, command, true);
    }

    private boolean dispatch(Call call, Command command, boolean isDryRun) {
        return switch (command) {
            case Command.CreateDatabase create -> createDatabase(call, create, isDryRun);
            case Command.Create _, Command.Drop _ ->
                    rules.apply(
                            call.principal(),
                            call.graph(),
                            call.at(),
                            command,
                            call.mayWrite(),
                            isDryRun);
        };
    }

    private boolean createDatabase(Call call, Command.CreateDatabase command, boolean isDryRun) {
        if (databases.exists(call.principal(), command.name())) {
            if (!command.ifNotExists()) {
                throw Databases.existing(command.name());
            }
            return false;
        }
        if (!call.mayWrite()) {
            throw readOnly();
        }
        return isDryRun
                || databases.create(call.principal(), command.name(), command.ifNotExists());
    }

    /** The failure of a write in a request that only reads. */
    public static HedgerowException readOnly() {
        return HedgerowException.of(
                Failure.INVALID_REQUEST,
                "The query changes the graph, and this request only reads",
                Map.of("readOnly", true));
    }
}
