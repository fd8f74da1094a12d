package dev.hedgerow.ec2;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.kernel.VolumeId;
import dev.hedgerow.machines.Disk;
import dev.hedgerow.machines.Machine;
import dev.hedgerow.machines.Provider;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.exception.SdkServiceException;
import software.amazon.awssdk.services.ec2.Ec2Client;
import software.amazon.awssdk.services.ec2.model.DescribeInstancesRequest;
import software.amazon.awssdk.services.ec2.model.Filter;
import software.amazon.awssdk.services.ec2.model.Instance;
import software.amazon.awssdk.services.ec2.model.InstanceStateName;
import software.amazon.awssdk.services.ec2.model.ResourceType;
import software.amazon.awssdk.services.ec2.model.Snapshot;
import software.amazon.awssdk.services.ec2.model.Tag;
import software.amazon.awssdk.services.ec2.model.TagSpecification;
import software.amazon.awssdk.services.ec2.model.Volume;
import software.amazon.awssdk.services.ec2.model.VolumeAttachment;
import software.amazon.awssdk.services.ec2.model.VolumeAttachmentState;
import software.amazon.awssdk.services.ec2.model.VolumeState;
import software.amazon.awssdk.services.ec2.model.VolumeType;

/**
 * EC2 instances and EBS volumes with the tag of one fleet; nothing else is listed or changed. Tags
 * have no compare-and-set, so the epoch only stops late requests. Exclusion comes from EBS, which
 * attaches a gp3 volume to one instance.
 */
final class AwsProvider implements Provider {
    private static final String FLEET = "hedgerow:fleet";
    private static final String ID = "hedgerow:id";
    private static final String EPOCH = "hedgerow:epoch";
    private static final String NEW = "hedgerow:new";
    private static final String LEASE = "hedgerow:lease";
    private static final String NAME = "hedgerow:name";

    private final String fleet;
    private final Supplier<Ec2Client> connect;
    private final Path system;
    private volatile @Nullable Ec2Client client;

    /**
     * @param system the directory with {@code dev} and {@code sys}
     */
    AwsProvider(String fleet, Supplier<Ec2Client> connect, Path system) {
        this.fleet = fleet;
        this.connect = connect;
        this.system = system;
    }

    private <T> T call(Function<Ec2Client, T> request) {
        try {
            Ec2Client known = client;
            if (known == null) {
                known = connect.get();
                client = known;
            }
            return request.apply(known);
        } catch (SdkException e) {
            throw HedgerowException.causedBy(
                    e,
                    Failure.UNAVAILABLE,
                    "A request to EC2 for %s failed: %s".formatted(name(), e.getMessage()));
        }
    }

    @Override
    public String name() {
        return "aws:" + fleet;
    }

    @Override
    public Duration grace() {
        return Duration.ofMinutes(1);
    }

    /** The API is eventually consistent, and AWS states no bound. */
    @Override
    public Duration lag() {
        return Duration.ofMinutes(1);
    }

    private static Tag tag(String key, Object value) {
        return Tag.builder().key(key).value(value.toString()).build();
    }

    private static String value(List<Tag> tags, String key) {
        return tags.stream()
                .filter(tag -> tag.key().equals(key))
                .map(Tag::value)
                .findFirst()
                .orElse("");
    }

    private static Filter filter(String name, Object value) {
        return Filter.builder().name(name).values(value.toString()).build();
    }

    private static Filter having(Object id) {
        return filter("tag:" + ID, id);
    }

    private List<Filter> ofFleet(Filter... more) {
        return Stream.concat(Stream.of(filter("tag:" + FLEET, fleet)), Stream.of(more)).toList();
    }

    private TagSpecification tags(ResourceType type, VolumeId id, Tag more) {
        return TagSpecification.builder()
                .resourceType(type)
                .tags(tag(FLEET, fleet), tag(ID, id), more)
                .build();
    }

    private List<Machine> findMachines(InstanceId id) {
        return findMachines(id.value()::equals, having(id));
    }

    /**
     * During an outage of any zone, DescribeInstances fails unless it names only instances of other
     * zones (EC2 API Reference). Their ids then come from the tags.
     */
    private List<Machine> findMachines(Predicate<String> isWanted, Filter... filters) {
        try {
            return describe(request -> request.filters(ofFleet(filters)));
        } catch (HedgerowException e) {
            if (e.getCause() instanceof SdkServiceException cause
                    && cause.isThrottlingException()) {
                throw e;
            }
            Map<String, String> tagged;
            try {
                tagged = taggedInstances();
            } catch (HedgerowException also) {
                e.addSuppressed(also);
                throw e;
            }
            tagged.values().removeIf(isWanted.negate());
            return describeEach(tagged, e);
        }
    }

    /** Hedgerow's ids of the fleet's instances, by their EC2 instance id. */
    private Map<String, String> taggedInstances() {
        Set<String> own = instanceTags(FLEET, filter("value", fleet)).keySet();
        Map<String, String> ids = instanceTags(ID);
        ids.keySet().retainAll(own);
        ids.values().removeIf(id -> !InstanceId.matches(id));
        return ids;
    }

    private Map<String, String> instanceTags(String key, Filter... more) {
        var filters = new ArrayList<>(List.of(more));
        filters.addAll(List.of(filter("resource-type", "instance"), filter("key", key)));
        return call(ec2 -> {
            var values = new TreeMap<String, String>();
            ec2.describeTagsPaginator(request -> request.filters(filters))
                    .tags()
                    .forEach(each -> values.put(each.resourceId(), each.value()));
            return values;
        });
    }

    /**
     * Describes the instances one by one. One that cannot be described counts as running and
     * without a lease, so it keeps its volume and is no spare. If all fail, it throws {@code
     * failure}.
     */
    private List<Machine> describeEach(Map<String, String> tagged, HedgerowException failure) {
        var found = new ArrayList<Machine>();
        var unknown = new ArrayList<Machine>();
        tagged.forEach((handle, id) -> {
            try {
                found.addAll(describe(request -> request.instanceIds(handle)));
            } catch (HedgerowException _) {
                unknown.add(
                        new Machine(
                                new InstanceId(id),
                                handle,
                                "unknown",
                                false,
                                false,
                                Instant.EPOCH));
            }
        });
        if (found.isEmpty() && !unknown.isEmpty()) {
            throw failure;
        }
        found.addAll(unknown);
        return found;
    }

    private List<Machine> describe(Consumer<DescribeInstancesRequest.Builder> request) {
        return call(ec2 ->
                ec2.describeInstancesPaginator(request).reservations().stream()
                        .flatMap(each -> each.instances().stream())
                        .filter(each -> InstanceId.matches(value(each.tags(), ID)))
                        .map(AwsProvider::view)
                        .toList());
    }

    private static Machine view(Instance instance) {
        InstanceStateName state = instance.state().name();
        String lease = value(instance.tags(), LEASE);
        return new Machine(
                new InstanceId(value(instance.tags(), ID)),
                instance.instanceId(),
                instance.placement().availabilityZone(),
                state == InstanceStateName.STOPPED || state == InstanceStateName.TERMINATED,
                Boolean.parseBoolean(value(instance.tags(), NEW)),
                state == InstanceStateName.RUNNING && lease.matches("[0-9]{1,12}")
                        ? Instant.ofEpochSecond(Long.parseLong(lease))
                        : Instant.EPOCH);
    }

    private static Disk view(Volume volume, List<Machine> machines) {
        Optional<InstanceId> holder =
                attachment(volume)
                        .flatMap(at ->
                                machines.stream()
                                        .filter(each -> each.handle().equals(at.instanceId()))
                                        .findFirst())
                        .map(Machine::id);
        return new Disk(
                new VolumeId(value(volume.tags(), ID)),
                volume.volumeId(),
                volume.availabilityZone(),
                volume.size(),
                Long.parseLong("0" + value(volume.tags(), EPOCH)),
                holder);
    }

    private static Disk.Snapshot view(Snapshot snapshot) {
        return new Disk.Snapshot(
                new VolumeId(value(snapshot.tags(), ID)),
                value(snapshot.tags(), NAME),
                snapshot.snapshotId(),
                snapshot.startTime(),
                snapshot.stateAsString());
    }

    private static Optional<VolumeAttachment> attachment(Volume volume) {
        return volume.attachments().stream()
                .filter(each -> each.state() != VolumeAttachmentState.DETACHED)
                .findFirst();
    }

    private List<Volume> findVolumes(Filter... filters) {
        return call(ec2 ->
                ec2
                        .describeVolumesPaginator(request -> request.filters(ofFleet(filters)))
                        .volumes()
                        .stream()
                        .filter(each -> VolumeId.matches(value(each.tags(), ID)))
                        .toList());
    }

    private List<Disk.Snapshot> findSnapshots(Filter... filters) {
        return call(ec2 ->
                ec2
                        .describeSnapshotsPaginator(request -> request.filters(ofFleet(filters)))
                        .snapshots()
                        .stream()
                        .filter(each -> VolumeId.matches(value(each.tags(), ID)))
                        .map(AwsProvider::view)
                        .toList());
    }

    /** A copy with the same tags must not be taken for the original. */
    private <T> T only(List<T> found, Object id) {
        if (found.size() != 1) {
            throw HedgerowException.of(
                    Failure.UNAVAILABLE,
                    "Found %d resources of %s with the tag %s=%s, expected exactly one: check in EC2 that the instance or volume exists, and remove the tag from any copies"
                            .formatted(found.size(), name(), ID, id));
        }
        return found.getFirst();
    }

    private Volume volume(VolumeId id) {
        return only(findVolumes(having(id)), id);
    }

    private Machine machine(InstanceId id) {
        return only(findMachines(id), id);
    }

    @Override
    public List<Machine> machines() {
        return findMachines(_ -> true);
    }

    @Override
    public Optional<Machine> findMachine(InstanceId id) {
        return findMachines(id).stream().findFirst();
    }

    @Override
    public List<Disk> disks() {
        List<Machine> machines = machines();
        return findVolumes().stream().map(each -> view(each, machines)).toList();
    }

    @Override
    public List<Disk> disksOf(InstanceId machine) {
        List<Machine> found = findMachines(machine);
        return found.stream()
                .flatMap(each ->
                        findVolumes(filter("attachment.instance-id", each.handle())).stream())
                .map(each -> view(each, found))
                .filter(each -> each.isOn(machine))
                .toList();
    }

    @Override
    public List<Disk.Snapshot> snapshots() {
        return findSnapshots();
    }

    @Override
    public void register(InstanceId id, Optional<String> zone, boolean wantsEmptyVolume) {
        if (zone.isPresent()) {
            throw HedgerowException.of(
                    Failure.INVALID_CONFIGURATION,
                    "Cannot set the zone of an EC2 instance, which uses its availability zone: leave out --zone");
        }
        Path assetTag = system.resolve("sys/devices/virtual/dmi/id/board_asset_tag");
        try {
            String self = Files.readString(assetTag).strip();
            if (findMachines(id).stream().anyMatch(other -> !other.handle().equals(self))) {
                throw HedgerowException.of(
                        Failure.WRONG_STATE,
                        "Another EC2 instance is already registered as %s: start this one with an empty --data"
                                .formatted(id));
            }
            call(ec2 ->
                    ec2.createTags(request ->
                            request.resources(self)
                                    .tags(
                                            tag(FLEET, fleet),
                                            tag(ID, id),
                                            tag(NEW, wantsEmptyVolume),
                                            tag(LEASE, 0))));
        } catch (IOException e) {
            throw HedgerowException.causedBy(
                    e,
                    Failure.INVALID_CONFIGURATION,
                    "%s cannot be read: a server on an EBS volume needs an EC2 instance of the Nitro system"
                            .formatted(assetTag));
        }
    }

    @Override
    public void renew(InstanceId id, Instant lease) {
        String self = machine(id).handle();
        call(ec2 ->
                ec2.createTags(request ->
                        request.resources(self).tags(tag(LEASE, lease.getEpochSecond()))));
    }

    @Override
    public boolean stop(InstanceId machine, boolean isForced) {
        Machine found = machine(machine);
        if (!found.isStopped()) {
            call(ec2 ->
                    ec2.stopInstances(
                            request -> request.instanceIds(found.handle()).force(isForced)));
        }
        return found.isStopped();
    }

    @Override
    public boolean create(VolumeId id, String zone, int gibibytes) {
        List<Volume> found = findVolumes(having(id));
        if (found.isEmpty()) {
            call(ec2 ->
                    ec2.createVolume(request ->
                            request.clientToken(id.value())
                                    .availabilityZone(zone)
                                    .size(gibibytes)
                                    .volumeType(VolumeType.GP3)
                                    .encrypted(true)
                                    .tagSpecifications(
                                            tags(ResourceType.VOLUME, id, tag(EPOCH, 0)))));
        }
        return found.stream()
                .anyMatch(each ->
                        each.state() == VolumeState.AVAILABLE
                                || each.state() == VolumeState.IN_USE);
    }

    @Override
    public boolean attach(VolumeId id, InstanceId machine, long epoch) {
        Volume volume = volume(id);
        Machine wanted = machine(machine);
        String target = wanted.handle();
        boolean isElsewhere =
                attachment(volume).filter(at -> !at.instanceId().equals(target)).isPresent();
        view(volume, isElsewhere ? machines() : List.of(wanted)).checkAttach(machine, epoch);
        Optional<VolumeAttachment> present =
                attachment(volume).filter(at -> at.instanceId().equals(target));
        if (present.isEmpty()) {
            call(ec2 ->
                    ec2.createTags(request ->
                            request.resources(volume.volumeId()).tags(tag(EPOCH, epoch))));
            call(ec2 ->
                    ec2.attachVolume(request ->
                            request.volumeId(volume.volumeId())
                                    .instanceId(target)
                                    .device("/dev/sdh")));
        }
        return present.filter(at -> at.state() == VolumeAttachmentState.ATTACHED).isPresent();
    }

    @Override
    public boolean detach(VolumeId id, InstanceId machine) {
        Volume volume = volume(id);
        List<Machine> found = findMachines(machine);
        if (!view(volume, found).isOn(machine)) {
            return true;
        }
        Machine holder = only(found, machine);
        if (!holder.isStopped()) {
            throw HedgerowException.of(
                    Failure.LOCKED,
                    holder.handle()
                            + " is still running, so its volume cannot be detached: stop that EC2 instance first");
        }
        VolumeAttachment at = attachment(volume).orElseThrow();
        if (at.state() == VolumeAttachmentState.ATTACHED) {
            call(ec2 ->
                    ec2.detachVolume(request ->
                            request.volumeId(volume.volumeId())
                                    .instanceId(at.instanceId())
                                    .device(at.device())));
        }
        return false;
    }

    @Override
    public boolean grow(VolumeId id, int gibibytes) {
        Volume volume = volume(id);
        if (volume.size() < gibibytes) {
            call(ec2 ->
                    ec2.modifyVolume(
                            request -> request.volumeId(volume.volumeId()).size(gibibytes)));
        }
        return volume.size() >= gibibytes;
    }

    @Override
    public void snapshot(VolumeId id, String name, Consumer<Path> backup) {
        if (findSnapshots(having(id), filter("tag:" + NAME, name)).isEmpty()) {
            String volume = volume(id).volumeId();
            call(ec2 ->
                    ec2.createSnapshot(request ->
                            request.volumeId(volume)
                                    .tagSpecifications(
                                            tags(ResourceType.SNAPSHOT, id, tag(NAME, name)))));
        }
    }

    @Override
    public void deleteSnapshot(VolumeId id, String name) {
        for (Disk.Snapshot each : findSnapshots(having(id), filter("tag:" + NAME, name))) {
            call(ec2 -> ec2.deleteSnapshot(request -> request.snapshotId(each.handle())));
        }
    }

    /**
     * The serial number of the NVMe device is the id of the volume (EBS User Guide, "Map Amazon EBS
     * volumes to NVMe device names").
     */
    private BlockDevice device(Disk disk) {
        return new BlockDevice(
                system.resolve(
                        "dev/disk/by-id/nvme-Amazon_Elastic_Block_Store_"
                                + disk.handle().replace("-", "")));
    }

    @Override
    public Optional<Path> mount(Disk disk, Path place, boolean mayFormat) {
        if (!Files.exists(device(disk).path())) {
            return Optional.empty();
        }
        device(disk).mount(place, mayFormat);
        return Optional.of(place.resolve("data"));
    }

    @Override
    public boolean fill(Disk disk) {
        return device(disk).fill((long) disk.gibibytes() << 30);
    }
}
