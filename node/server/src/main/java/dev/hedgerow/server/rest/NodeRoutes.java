package dev.hedgerow.server.rest;

import dev.hedgerow.kernel.Environment;
import dev.hedgerow.operations.Target;
import dev.hedgerow.server.imports.ImportLoad;
import dev.hedgerow.server.node.NodeFiles;
import dev.hedgerow.server.rest.automation.AutomationRoutes;
import dev.hedgerow.server.rest.source.SourceRoutes;
import dev.hedgerow.server.rest.transfer.ArchiveRoutes;
import dev.hedgerow.server.rest.transfer.ExportRoutes;
import dev.hedgerow.server.rest.transfer.MoveRoutes;
import dev.hedgerow.server.route.Route;
import dev.hedgerow.service.Principal;
import dev.hedgerow.service.UseCases;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Creates the routes of all features. */
final class NodeRoutes {

    private NodeRoutes() {}

    static List<Route> of(UseCases all, Path uploads, Environment environment) {
        return Stream.of(
                        core(all, uploads.resolve("..").normalize(), environment),
                        reviews(all, uploads, environment),
                        archives(all),
                        placement(all),
                        new SourceRoutes(all.sources()).routes(),
                        new AutomationRoutes(all.automation()).routes(),
                        new TableRoute(all.tables()).routes(),
                        new KeyRoutes(all.keys()).routes())
                .flatMap(List::stream)
                .toList();
    }

    private static List<Route> core(UseCases all, Path data, Environment environment) {
        var targets =
                new OperationRoutes.Targets() {
                    @Override
                    public Target graph(Principal principal, String name) {
                        return Target.shared("graph", all.fleet().id(principal, name).value());
                    }

                    @Override
                    public Target table(Principal principal, String name) {
                        return all.tables().target(principal, name);
                    }
                };
        return Stream.of(
                        new GraphRoutes(all.graphs(), all.storage(), all.operations()).routes(),
                        new SchemaRoutes(all.schemas(), all.operations(), all.graphs()).routes(),
                        new BranchRoutes(all.graphs(), all.branches(), all.storage()).routes(),
                        new RowRoutes(all.rows(), all.graphs()).routes(),
                        new SearchRoutes(all.cypher(), all.rows()).routes(),
                        new LoadRoute(all.rows()).routes(),
                        new CypherRoutes(all.cypher(), environment.clock()).routes(),
                        new OperationRoutes(
                                        all.operations(),
                                        all.branches(),
                                        targets,
                                        environment.clock())
                                .routes(),
                        new StorageRoutes(all.operations(), all.storage(), all.graphs()).routes(),
                        new BackupRoute(
                                        all.storage(),
                                        folder -> NodeFiles.requireOutsideData(folder, data))
                                .routes(),
                        new TokenRoutes(all.tokens()).routes())
                .flatMap(List::stream)
                .toList();
    }

    private static List<Route> reviews(UseCases all, Path uploads, Environment environment) {
        var target =
                new ImportLoad.Target(
                        all.graphs(),
                        all.branches(),
                        all.schemas(),
                        all.rows(),
                        all.reviews(),
                        all.operations());
        return Stream.of(
                        new MergeRoutes(all.rows(), all.merges()).routes(),
                        new ReviewRoutes(all.reviews(), all.merges(), all.rows()).routes(),
                        new GraphQueryRoutes(all.graphQueries(), all.cypher(), environment.clock())
                                .routes(),
                        new ReleaseRoutes(all.releases(), all.operations()).routes(),
                        new LockRoutes(all.releases()).routes(),
                        new ImportRoutes(target, uploads, environment).routes())
                .flatMap(List::stream)
                .toList();
    }

    private static List<Route> archives(UseCases all) {
        return Stream.of(
                        new ExportRoutes(all.rows(), all.exports(), all.operations()).routes(),
                        new ArchiveRoutes(all.transfers(), all.operations()).routes())
                .flatMap(List::stream)
                .toList();
    }

    private static List<Route> placement(UseCases all) {
        return Stream.of(
                        new MoveRoutes(all.transfers(), all.operations()).routes(),
                        new CellRoutes(all.fleet(), all.operations()).routes(),
                        new FleetRoutes(all.cluster()).routes(),
                        new ProviderRoutes(all.cluster(), all.operations()).routes(),
                        new ClusterRoutes(all.cluster()).routes())
                .flatMap(List::stream)
                .toList();
    }
}
