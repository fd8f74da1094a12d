package dev.hedgerow.fleet.decide;

import dev.hedgerow.fleet.AllocateRequest;
import dev.hedgerow.fleet.Instance;
import dev.hedgerow.fleet.Placement;
import dev.hedgerow.fleet.Route;
import dev.hedgerow.fleet.Volume;
import dev.hedgerow.fleet.VolumeState;
import dev.hedgerow.fleet.registry.InstanceRows;
import dev.hedgerow.fleet.registry.Keys;
import dev.hedgerow.fleet.registry.PlacementRow;
import dev.hedgerow.fleet.registry.PlacementRows;
import dev.hedgerow.fleet.registry.RegistryRowCodec;
import dev.hedgerow.fleet.registry.VolumeRows;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Page;
import dev.hedgerow.kernel.VolumeId;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.Reader;
import java.util.Optional;

/**
 * Resolves a placement to its volume, the instance that has the volume, and the address of the
 * instance.
 */
public final class PlacementResolver {
    private static final String SLOT = "g:";
    private static final String SUBGRAPH = "s:";

    public Placement locate(Reader reader, GraphId graph) {
        PlacementRow row = PlacementRows.require(reader, graph);
        row.removed()
                .ifPresent(at -> {
                    throw HedgerowException.of(
                            Failure.PLACEMENT_NOT_FOUND,
                            "graph %s was deleted at %s".formatted(graph, at));
                });
        return placement(reader, row);
    }

    public Placement placement(Reader reader, PlacementRow row) {
        AllocateRequest request = row.request();
        return new Placement(
                row.graph(),
                request.owner(),
                request.tier(),
                request.parent(),
                row.state(),
                route(reader, row),
                row.epoch());
    }

    private static Route route(Reader reader, PlacementRow row) {
        Volume volume = VolumeRows.named(reader, row.volume(), row.graph());
        Optional<Route.Host> host =
                volume.instance()
                        .filter(_ -> volume.state() == VolumeState.ATTACHED)
                        .map(id -> InstanceRows.holder(reader, id, volume.id()))
                        .filter(PlacementResolver::serves)
                        .map(instance -> new Route.Host(instance.id(), instance.spec().address()));
        return new Route(volume.id(), volume.epoch(), host);
    }

    static boolean serves(Instance instance) {
        return switch (instance.state()) {
            case JOINING, READY, CORDONED, DRAINING -> true;
            case LOST, RETIRED -> false;
        };
    }

    public Page<Placement> on(Reader reader, VolumeId volume, Page.Request page) {
        VolumeRows.require(reader, volume);
        return RegistryRowCodec.page(
                reader,
                Keys.graphsOn(volume),
                page,
                after -> key(volume, after),
                PlacementResolver::token,
                entry -> placement(reader, PlacementRows.named(reader, entry)));
    }

    public Page<Placement> all(Reader reader, Page.Request page) {
        return RegistryRowCodec.page(
                reader,
                Keys.PLACEMENTS,
                page,
                after -> Keys.placement(new GraphId(after)),
                Keys::last,
                entry -> placement(reader, PlacementRows.row(entry)));
    }

    private static String token(Key index) {
        return (index.tuple().bool(2) ? SUBGRAPH : SLOT) + Keys.last(index);
    }

    private static Key key(VolumeId volume, String token) {
        boolean subgraph = token.startsWith(SUBGRAPH);
        if (!subgraph && !token.startsWith(SLOT)) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "'%s' is not the end of a page; use the value of the previous page"
                            .formatted(token));
        }
        return Keys.volumeGraph(volume, subgraph, new GraphId(token.substring(SLOT.length())));
    }
}
