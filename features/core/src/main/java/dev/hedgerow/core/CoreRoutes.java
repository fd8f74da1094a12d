package dev.hedgerow.core;

import dev.hedgerow.kernel.Clock;
import dev.hedgerow.operations.Target;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The routes of graphs, schemas, branches, rows, Cypher, operations, storage and tokens. */
public final class CoreRoutes {
    private CoreRoutes() {}

    /**
     * @param tables the target of a table's operations, by its name
     * @param checkBackup throws if the node would not keep a backup in that directory
     */
    public static List<Route> of(
            Core core, BiFunction<Principal, String, Target> tables, Consumer<Path> checkBackup) {
        Clock clock = core.environment().clock();
        OperationUseCases operations = core.operationUseCases();
        var targets = new OperationRoutes.Targets(core.locator(), tables);
        return Feature.join(
                Stream.of(
                        new GraphRoutes(core.catalog(), core.storage(), operations).routes(),
                        new SchemaRoutes(core.schemas(), operations, core.catalog()).routes(),
                        new BranchRoutes(core.catalog(), core.branches(), core.storage()).routes(),
                        new RowRoutes(core.rows(), core.catalog()).routes(),
                        new SearchResource(core.engine(), core.authorizer(), core.staleness())
                                .routes(),
                        new LoadRoute(core.rows()).routes(),
                        core.cypher().routes(),
                        new OperationRoutes(operations, core.branches(), targets, clock).routes(),
                        new StorageRoutes(operations, core.storage(), core.catalog()).routes(),
                        new BackupRoute(core.storage(), checkBackup).routes()));
    }
}
