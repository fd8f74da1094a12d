package dev.hedgerow.tables;

import dev.hedgerow.core.Core;
import dev.hedgerow.core.Feature;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.route.Route;
import dev.hedgerow.dynamodb.Tables;
import dev.hedgerow.operations.OperationType;
import dev.hedgerow.operations.Target;
import java.util.List;
import java.util.stream.Stream;

/** The DynamoDB API for holders of a token, and the access keys of its own port. */
public final class TableAccess implements Feature {
    private final Tables tables;
    private final TableKeys keys;
    private final TableResource resource;
    private final List<Route> routes;

    public TableAccess(Core core, Tables tables) {
        this.tables = tables;
        keys = new TableKeys(core.store(), core.environment());
        resource = new TableResource(core, tables);
        routes = Feature.join(Stream.of(resource.routes(), new KeyResource(core, keys).routes()));
    }

    @Override
    public List<Route> routes() {
        return routes;
    }

    @Override
    public List<OperationType<?>> operationTypes() {
        return tables.operationTypes();
    }

    @Override
    public void start() {
        tables.scheduleMaintenance();
    }

    public Tables tables() {
        return tables;
    }

    /** The keys that verify signatures. */
    public TableKeys keys() {
        return keys;
    }

    /** The target of the operations of a table that the caller may see. */
    public Target target(Principal principal, String table) {
        return resource.target(principal, table);
    }
}
