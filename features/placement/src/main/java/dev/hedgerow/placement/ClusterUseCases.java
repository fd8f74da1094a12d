package dev.hedgerow.placement;

import dev.hedgerow.api.Cluster;
import dev.hedgerow.api.Instance;
import dev.hedgerow.api.Operation;
import dev.hedgerow.api.PageRequest;
import dev.hedgerow.api.Volume;
import dev.hedgerow.cluster.ClusterMember;
import dev.hedgerow.cluster.GroupStatus;
import dev.hedgerow.cluster.JoinAnswer;
import dev.hedgerow.cluster.JoinRequest;
import dev.hedgerow.core.AccessTokens;
import dev.hedgerow.core.Authorizer;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.Events;
import dev.hedgerow.core.OperationViews;
import dev.hedgerow.core.Principal;
import dev.hedgerow.core.Privilege;
import dev.hedgerow.core.ResponseFormats;
import dev.hedgerow.dynamodb.TableRanges;
import dev.hedgerow.fleet.Fleet;
import dev.hedgerow.fleet.VolumeSpace;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.kernel.Page;
import dev.hedgerow.machines.AutomaticReplacement;
import dev.hedgerow.machines.Inventory;
import dev.hedgerow.machines.Machines;
import dev.hedgerow.machines.Provider;
import dev.hedgerow.operations.OperationType;
import dev.hedgerow.operations.Origin;
import dev.hedgerow.operations.Target;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Store;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/** Lists and changes the members and the ranges of the node's cluster. */
final class ClusterUseCases {
    private static final int CRC_DIGITS = 8;
    private static final System.Logger LOG = System.getLogger(ClusterUseCases.class.getName());

    private final Core core;
    private final Fleet fleet;
    private final Authorizer authorizer;
    private final Optional<Machines> machines;

    ClusterUseCases(Core core, Fleet fleet, Events events, Optional<Provider> provider) {
        this.fleet = fleet;
        this.machines = provider.map(new MachineLayers(core, events, AccessTokens.TENANT)::open);
        this.core = core;
        this.authorizer = core.authorizer();
    }

    private dev.hedgerow.cluster.Cluster cluster() {
        return core.cluster()
                .orElseThrow(() ->
                        HedgerowException.of(
                                Failure.WRONG_STATE,
                                "This node runs alone; stop it, and make it a cluster with 'hedgerow cluster init'"));
    }

    /**
     * @throws HedgerowException WRONG_STATE if the node runs alone
     */
    public Cluster members(Principal principal) {
        authorizer.checkOperator(principal, Privilege.READ, "list the members of the cluster");
        return shown(cluster().members());
    }

    private Cluster shown(List<ClusterMember> members) {
        return new Cluster(
                cluster().id(),
                members.stream().map(ClusterUseCases::member).toList(),
                (int) cluster().retention().toDays(),
                cluster().format());
    }

    private static Cluster.Member member(ClusterMember member) {
        String voter = member.votes() ? "voter" : "learner";
        return new Cluster.Member(
                member.node(),
                member.address(),
                member.leads() ? "leader" : voter,
                member.silentMillis());
    }

    /** Ends a rolling upgrade. See {@link dev.hedgerow.cluster.Cluster#upgrade}. */
    public Cluster upgrade(Principal principal) {
        authorizer.checkOperator(principal, Privilege.ADMINISTER, "upgrade the cluster");
        cluster().upgrade();
        LOG.log(Level.INFO, "format {0} activated by {1}", cluster().format(), principal.actor());
        return shown(cluster().members());
    }

    /** See {@link dev.hedgerow.cluster.Cluster#rotateKey}. */
    public long rotateKey(Principal principal, String node) {
        authorizer.checkOperator(principal, Privilege.ADMINISTER, "rotate keys of members");
        long generation = cluster().rotateKey(new InstanceId(node));
        LOG.log(Level.INFO, "key of {0} rotated by {1}", node, principal.actor());
        return generation;
    }

    /** Sets how long old versions stay readable on all members. */
    public Cluster setRetention(Principal principal, int days) {
        authorizer.checkOperator(principal, Privilege.ADMINISTER, "change the retention");
        if (days < 1 || days > GraphPlacement.RETENTION_DAYS_MAX) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "The retention is 1 to %d days, not %d"
                            .formatted(GraphPlacement.RETENTION_DAYS_MAX, days));
        }
        cluster().setRetention(Duration.ofDays(days));
        LOG.log(Level.INFO, "retention set to {0} days by {1}", days, principal.actor());
        return shown(cluster().members());
    }

    /** What moves to another group. */
    public sealed interface Keys {

        record OfTable(String name) implements Keys {}

        /** The items of a table in one segment of a parallel scan. */
        record OfSegment(String table, int segment, int segments) implements Keys {}

        /** A range, by the text of its first key. */
        record OfRange(String from) implements Keys {}
    }

    /**
     * @throws HedgerowException WRONG_STATE if the node runs alone
     */
    public Cluster.Ranges ranges(Principal principal) {
        authorizer.checkOperator(principal, Privilege.READ, "list the ranges of the cluster");
        List<Store.Range> stored = store().ranges();
        List<TableRanges> tables =
                stored.size() == 1
                        ? List.of()
                        : store().transact(tx -> TableRanges.list(tx.snapshot()));
        return new Cluster.Ranges(
                stored.stream().map(range -> view(range, tables)).toList(),
                cluster().groups().stream().map(ClusterUseCases::group).toList());
    }

    private static Cluster.Range view(Store.Range stored, List<TableRanges> tables) {
        return new Cluster.Range(
                stored.keys().from().toString(),
                stored.keys().to().toString(),
                stored.group(),
                Optional.of(stored.generation())
                        .filter(moved -> moved.isAfter(CommitTimestamp.ZERO))
                        .map(CommitTimestamp::toString),
                content(stored, tables));
    }

    private static Cluster.Group group(GroupStatus group) {
        return new Cluster.Group(
                group.group(),
                group.term(),
                group.committed(),
                group.replicas().stream().map(each -> replica(each, group.committed())).toList());
    }

    private static Cluster.Replica replica(GroupStatus.Replica replica, long committed) {
        Cluster.Member member = member(replica.member());
        return new Cluster.Replica(
                member.node(),
                member.address(),
                member.role(),
                replica.applied().map(applied -> Math.max(0, committed - applied)),
                replica.bytes(),
                replica.clockOffsetMillis());
    }

    private Store store() {
        return core.store();
    }

    /** What was moved; empty in the system group, and after its deletion. */
    private static Optional<String> content(Store.Range range, List<TableRanges> tables) {
        if (range.group() == 0) {
            return Optional.empty();
        }
        return tables.stream()
                .filter(each -> each.all().stream().anyMatch(range.keys()::intersects))
                .map(each -> "table " + each.name())
                .findFirst();
    }

    /** Splits keys from their range, and gives them to a group. See {@link Store#move}. */
    public Cluster.Ranges move(Principal principal, Keys keys, int group) {
        authorizer.checkOperator(principal, Privilege.ADMINISTER, "move ranges");
        var _ = cluster();
        store().move(find(keys), group);
        LOG.log(Level.INFO, "{0} moved to group {1} by {2}", keys, group, principal.actor());
        return ranges(principal);
    }

    private List<KeyRange> find(Keys keys) {
        return switch (keys) {
            case Keys.OfTable(String table) -> table(table).all();
            case Keys.OfSegment(String table, int segment, int segments) ->
                    List.of(table(table).segment(segment, segments));
            case Keys.OfRange(String from) -> List.of(range(from));
        };
    }

    private TableRanges table(String name) {
        return store().transact(tx -> TableRanges.of(tx, name));
    }

    private KeyRange range(String from) {
        return store().ranges().stream()
                .map(Store.Range::keys)
                .filter(keys -> keys.from().toString().equals(from))
                .findFirst()
                .orElseThrow(() ->
                        HedgerowException.of(
                                Failure.NOT_FOUND,
                                "No range begins at %s; 'hedgerow cluster ranges' lists them"
                                        .formatted(from)));
    }

    /** Creates a token with which one node can join the cluster. */
    public Cluster.JoinToken createToken(Principal principal) {
        authorizer.checkOperator(principal, Privilege.ADMINISTER, "let nodes join the cluster");
        Instant now = core.environment().clock().instant();
        String token = cluster().createToken();
        LOG.log(Level.INFO, "join token created by {0}", principal.actor());
        return new Cluster.JoinToken(
                token, ResponseFormats.time(now.plus(dev.hedgerow.cluster.Cluster.TOKEN_VALID)));
    }

    /** Gives a new node its certificate. The request proves itself with a join token. */
    public JoinAnswer admit(JoinRequest request) {
        JoinAnswer answer = cluster().admit(request);
        LOG.log(Level.INFO, "{0} at {1} joins the cluster", request.node(), request.address());
        return answer;
    }

    /** Makes another member the leader of a group. */
    public Cluster transfer(Principal principal, int group, String node) {
        authorizer.checkOperator(principal, Privilege.ADMINISTER, "change the leader");
        return shown(cluster().transfer(group, new InstanceId(node)));
    }

    /**
     * Reads all data of a member.
     *
     * @param at the timestamp of an earlier checksum, to compare with it
     */
    public Cluster.Checksum checksum(
            Principal principal, String node, Optional<CommitTimestamp> at) {
        authorizer.checkOperator(principal, Privilege.ADMINISTER, "verify the members");
        CommitTimestamp read = at.orElseGet(cluster()::now);
        Store.Checksum sum = cluster().checksum(new InstanceId(node), read);
        return new Cluster.Checksum(
                node,
                read.toString(),
                sum.rows(),
                HexFormat.of().toHexDigits(sum.crc(), CRC_DIGITS));
    }

    /**
     * Removes a member permanently.
     *
     * @throws HedgerowException WRONG_STATE if the members that run would be no majority
     */
    public Cluster remove(Principal principal, String node) {
        authorizer.checkOperator(principal, Privilege.ADMINISTER, "remove nodes");
        List<ClusterMember> left = cluster().remove(new InstanceId(node));
        fleet.retire(new InstanceId(node));
        LOG.log(Level.INFO, "{0} removed from the cluster by {1}", node, principal.actor());
        return shown(left);
    }

    public Instance.Page instances(Principal principal, PageRequest page) {
        authorizer.checkOperator(principal, Privilege.READ, "list instances");
        var found = fleet.instances(new Page.Request(page.limit(), page.after()));
        return new Instance.Page(
                found.items().stream().map(each -> instance(principal, each)).toList(),
                found.next());
    }

    private Instance instance(Principal principal, dev.hedgerow.fleet.Instance instance) {
        var spec = instance.spec();
        var capacity = spec.capacity();
        return new Instance(
                instance.id().value(),
                ResponseFormats.word(instance.state()),
                spec.address(),
                spec.zone(),
                spec.tier(),
                Optional.of(
                        new Instance.Capacity(
                                capacity.graphs(), capacity.bytes(), capacity.memoryBytes())),
                Optional.of(ResponseFormats.time(instance.beat())),
                instance.epoch(),
                fleet.volumesOf(instance.id()).stream().map(each -> each.id().value()).toList(),
                lastOperation(principal, "instance", instance.id().value()));
    }

    public Volume.Page volumes(Principal principal, PageRequest page) {
        authorizer.checkOperator(principal, Privilege.READ, "list volumes");
        var found = fleet.volumes(new Page.Request(page.limit(), page.after()));
        return new Volume.Page(
                found.items().stream().map(each -> volume(principal, each)).toList(), found.next());
    }

    private Volume volume(Principal principal, dev.hedgerow.fleet.Volume volume) {
        Optional<VolumeSpace> space = fleet.space(volume.id());
        return new Volume(
                space.map(VolumeSpace::bytes),
                space.map(each -> each.bytes() - each.freeBytes()),
                volume.id().value(),
                ResponseFormats.word(volume.state()),
                volume.spec().zone(),
                volume.spec().tier(),
                volume.instance().isPresent() ? Math.toIntExact(core.graphs().count()) : 0,
                core.cells().link().topology().tier().slots(),
                volume.instance().map(InstanceId::value),
                volume.epoch(),
                lastOperation(principal, "volume", volume.id().value()));
    }

    public Optional<Operation> lastOperation(Principal principal, String kind, String id) {
        authorizer.checkOperator(principal, Privilege.READ, "list instances");
        return core.operations()
                .latest(Target.shared(kind, id))
                .filter(each -> each.origin().tenant().equals(principal.tenant()))
                .map(OperationViews::withoutSteps);
    }

    /** Empty without a provider. */
    Optional<AutomaticReplacement> automatic(Duration after) {
        return machines.map(
                each -> each.automatic(after, Origin.of("replace-after", AccessTokens.TENANT)));
    }

    /** The operations of the provider, for the runner. */
    public List<OperationType<?>> operationTypes() {
        return machines.map(Machines::operationTypes).orElse(List.of());
    }

    /** What the provider has; nothing without one. Runs in the control cell. */
    public Inventory inventory(Principal principal) {
        authorizer.checkOperator(principal, Privilege.READ, "list instances");
        return machines.map(Machines::inventory)
                .orElseGet(() ->
                        new Inventory(
                                "none", List.of(), List.of(), List.of(), List.of(), Instant.EPOCH));
    }

    /** Starts a change of an instance or a volume. Runs in the control cell. */
    public OperationId start(Principal principal, Machines.Change change, Optional<String> key) {
        authorizer.checkOperator(principal, Privilege.ADMINISTER, "change instances and volumes");
        Machines provided =
                machines.orElseThrow(() ->
                        HedgerowException.of(
                                Failure.WRONG_STATE,
                                "This fleet has no provider of volumes: start the nodes of its control cell with --provider"));
        Inventory known = provided.inventory();
        var origin = principal.origin();
        return new OperationId(
                core.once()
                        .execute(
                                principal,
                                key,
                                change.toString(),
                                tx -> provided.start(tx, change, known, origin).value())
                        .text());
    }
}
