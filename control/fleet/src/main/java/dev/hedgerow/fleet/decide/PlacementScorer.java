package dev.hedgerow.fleet.decide;

import dev.hedgerow.fleet.Instance;
import dev.hedgerow.fleet.InstanceState;
import dev.hedgerow.fleet.Owner;
import dev.hedgerow.fleet.Tier;
import dev.hedgerow.fleet.Volume;
import dev.hedgerow.fleet.VolumeSpace;
import dev.hedgerow.fleet.VolumeState;
import dev.hedgerow.fleet.decide.Explanation.Reason;
import dev.hedgerow.fleet.decide.Explanation.Verdict;
import dev.hedgerow.fleet.registry.GraphCounters;
import dev.hedgerow.fleet.registry.InstanceRows;
import dev.hedgerow.fleet.registry.Keys;
import dev.hedgerow.fleet.registry.PlacementRows;
import dev.hedgerow.fleet.registry.RegistryRowCodec;
import dev.hedgerow.fleet.registry.VolumeRows;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.kernel.VolumeId;
import dev.hedgerow.store.Reader;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Decides whether a volume can take a graph of a tier, and computes a score. */
final class PlacementScorer {
    /** The maximum number of the owner's graphs that influence the spread over zones. */
    private static final int SPREAD_MAX = 50;

    private final Reader reader;
    private final Tier tier;
    private final Map<String, Integer> ownGraphs = new TreeMap<>();
    private int ownGraphsAll;

    PlacementScorer(Reader reader, Owner owner, Tier tier) {
        this.reader = reader;
        this.tier = tier;
        for (Reader.Entry entry :
                reader.scan(Keys.graphsOf(owner), SPREAD_MAX, Reader.Direction.ASCENDING)) {
            VolumeId volume = PlacementRows.named(reader, entry).volume();
            ownGraphs.merge(VolumeRows.named(reader, volume, owner).spec().zone(), 1, Integer::sum);
            ownGraphsAll++;
        }
    }

    Verdict volume(VolumeId id) {
        Volume volume = VolumeRows.named(reader, id, "the index of tier " + tier.name());
        if (volume.expanding()) {
            return rejected(Reason.EXPANDING, "it is being expanded");
        }
        Optional<InstanceId> holder =
                volume.instance().filter(_ -> volume.state() == VolumeState.ATTACHED);
        if (holder.isEmpty()) {
            return rejected(Reason.NOT_ATTACHED, "it is " + RegistryRowCodec.name(volume.state()));
        }
        Instance instance = InstanceRows.holder(reader, holder.get(), id);
        if (instance.state() != InstanceState.READY) {
            return rejected(
                    Reason.INSTANCE_NOT_READY,
                    "its instance %s is %s"
                            .formatted(instance.id(), RegistryRowCodec.name(instance.state())));
        }
        long taken = GraphCounters.graphs(reader, id);
        if (taken >= tier.slots()) {
            return rejected(
                    Reason.NO_FREE_SLOT, "all of its %d slots are taken".formatted(tier.slots()));
        }
        if (GraphCounters.graphs(reader, instance.id()) >= instance.spec().capacity().graphs()) {
            return rejected(
                    Reason.INSTANCE_FULL,
                    "instance %s has %d graphs, as many as it may"
                            .formatted(instance.id(), instance.spec().capacity().graphs()));
        }
        return disk(volume, taken);
    }

    /** Places a subgraph on its parent's volume, without a slot. */
    Verdict subgraph(VolumeId id) {
        Volume volume = VolumeRows.named(reader, id, "the parent graph");
        return new Verdict.Eligible(0, slots(GraphCounters.graphs(reader, id)), free(volume));
    }

    private Verdict disk(Volume volume, long taken) {
        Optional<VolumeSpace> space = VolumeRows.space(reader, volume.id());
        if (space.isEmpty()) {
            return rejected(Reason.DISK_UNKNOWN, "its free disk was never reported");
        }
        long free = free(volume);
        if (free < tier.reservedBytes()) {
            return rejected(
                    Reason.TOO_LITTLE_DISK,
                    "%d bytes of its disk are free, a new graph needs %d"
                            .formatted(free, tier.reservedBytes()));
        }
        int slots = slots(taken);
        return new Verdict.Eligible(score(volume, space.get(), slots, free), slots, free);
    }

    private int score(Volume volume, VolumeSpace space, int slots, long free) {
        double slotShare = (double) slots / tier.slots();
        double diskShare = (double) free / Math.max(1, space.bytes());
        int inZone = ownGraphs.getOrDefault(volume.spec().zone(), 0);
        double spread = 1 - (double) inZone / Math.max(1, ownGraphsAll);
        return (int) Math.round(500 * slotShare + 300 * diskShare + 200 * spread);
    }

    private long free(Volume volume) {
        long free = VolumeRows.space(reader, volume.id()).map(VolumeSpace::freeBytes).orElse(0L);
        return Math.max(0, free - GraphCounters.promisedBytes(reader, volume.id()));
    }

    private int slots(long taken) {
        return Math.toIntExact(Math.max(0, tier.slots() - taken));
    }

    private static Verdict rejected(Reason reason, String sentence) {
        return new Verdict.Rejected(reason, sentence);
    }
}
