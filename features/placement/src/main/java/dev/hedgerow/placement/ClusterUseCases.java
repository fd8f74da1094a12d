package dev.hedgerow.placement;

import dev.hedgerow.cluster.Cluster;
import dev.hedgerow.cluster.ClusterMember;
import dev.hedgerow.cluster.GroupStatus;
import dev.hedgerow.cluster.JoinAnswer;
import dev.hedgerow.cluster.JoinRequest;
import dev.hedgerow.core.AccessLevel;
import dev.hedgerow.core.AccessTokens;
import dev.hedgerow.core.Authorizer;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.Events;
import dev.hedgerow.core.IdempotentExecutor;
import dev.hedgerow.core.Principal;
import dev.hedgerow.dynamodb.TableRanges;
import dev.hedgerow.fleet.Fleet;
import dev.hedgerow.fleet.Instance;
import dev.hedgerow.fleet.Volume;
import dev.hedgerow.fleet.VolumeSpace;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.kernel.Page;
import dev.hedgerow.machines.Inventory;
import dev.hedgerow.machines.Machines;
import dev.hedgerow.machines.Provider;
import dev.hedgerow.operations.Operation;
import dev.hedgerow.operations.OperationType;
import dev.hedgerow.operations.Target;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Store;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Lists and changes the members and the ranges of the node's cluster. */
public final class ClusterUseCases {
    private static final System.Logger LOG = System.getLogger(ClusterUseCases.class.getName());

    /** The longest retention, of a cluster and of a single node. */
    public static final int RETENTION_DAYS_MAX = 3_650;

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

    private Cluster cluster() {
        return core.cluster()
                .orElseThrow(() ->
                        HedgerowException.of(
                                Failure.WRONG_STATE,
                                "This node runs alone; stop it, and make it a cluster with 'hedgerow cluster init'"));
    }

    /** The members of a cluster with its id. */
    public record Members(
            String cluster, List<ClusterMember> members, Duration retention, int format) {
        public Members {
            members = List.copyOf(members);
        }
    }

    /** A join token, which is not shown again. */
    public record CreatedToken(String token, Instant expires) {}

    /**
     * @throws HedgerowException WRONG_STATE if the node runs alone
     */
    public Members members(Principal principal) {
        authorizer.checkOperator(principal, AccessLevel.READ, "list the members of the cluster");
        return shown(cluster().members());
    }

    private Members shown(List<ClusterMember> members) {
        return new Members(cluster().id(), members, cluster().retention(), cluster().format());
    }

    /** Ends a rolling upgrade. See {@link Cluster#upgrade}. */
    public Members upgrade(Principal principal) {
        authorizer.checkOperator(principal, AccessLevel.ADMINISTER, "upgrade the cluster");
        cluster().upgrade();
        LOG.log(Level.INFO, "format {0} activated by {1}", cluster().format(), principal.actor());
        return shown(cluster().members());
    }

    /** See {@link Cluster#rotateKey}. */
    public long rotateKey(Principal principal, String node) {
        authorizer.checkOperator(principal, AccessLevel.ADMINISTER, "rotate keys of members");
        long generation = cluster().rotateKey(new InstanceId(node));
        LOG.log(Level.INFO, "key of {0} rotated by {1}", node, principal.actor());
        return generation;
    }

    /** Sets how long old versions stay readable on all members. */
    public Members setRetention(Principal principal, int days) {
        authorizer.checkOperator(principal, AccessLevel.ADMINISTER, "change the retention");
        if (days < 1 || days > RETENTION_DAYS_MAX) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "The retention is 1 to %d days, not %d".formatted(RETENTION_DAYS_MAX, days));
        }
        cluster().setRetention(Duration.ofDays(days));
        LOG.log(Level.INFO, "retention set to {0} days by {1}", days, principal.actor());
        return shown(cluster().members());
    }

    /**
     * A range of the store.
     *
     * @param content what was moved, for example {@code graph shop}; empty in the system group, and
     *     after its deletion
     */
    public record Range(Store.Range stored, Optional<String> content) {}

    /** The ranges in the order of their keys, and the groups that own them. */
    public record Ranges(List<Range> ranges, List<GroupStatus> groups) {}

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
    public Ranges ranges(Principal principal) {
        authorizer.checkOperator(principal, AccessLevel.READ, "list the ranges of the cluster");
        List<Store.Range> stored = store().ranges();
        List<TableRanges> tables =
                stored.size() == 1
                        ? List.of()
                        : store().transact(tx -> TableRanges.list(tx.snapshot()));
        return new Ranges(
                stored.stream().map(range -> new Range(range, content(range, tables))).toList(),
                cluster().groups());
    }

    private Store store() {
        return core.store();
    }

    private Optional<String> content(Store.Range range, List<TableRanges> tables) {
        if (range.group() == 0) {
            return Optional.empty();
        }
        return tables.stream()
                .filter(each -> each.all().stream().anyMatch(range.keys()::intersects))
                .map(each -> "table " + each.name())
                .findFirst();
    }

    /** Splits keys from their range, and gives them to a group. See {@link Store#move}. */
    public Ranges move(Principal principal, Keys keys, int group) {
        authorizer.checkOperator(principal, AccessLevel.ADMINISTER, "move ranges");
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
    public CreatedToken createToken(Principal principal) {
        authorizer.checkOperator(principal, AccessLevel.ADMINISTER, "let nodes join the cluster");
        Instant now = core.environment().clock().instant();
        String token = cluster().createToken();
        LOG.log(Level.INFO, "join token created by {0}", principal.actor());
        return new CreatedToken(token, now.plus(Cluster.TOKEN_VALID));
    }

    /** Gives a new node its certificate. The request proves itself with a join token. */
    public JoinAnswer admit(JoinRequest request) {
        JoinAnswer answer = cluster().admit(request);
        LOG.log(Level.INFO, "{0} at {1} joins the cluster", request.node(), request.address());
        return answer;
    }

    /** Makes another member the leader of a group. */
    public Members transfer(Principal principal, int group, String node) {
        authorizer.checkOperator(principal, AccessLevel.ADMINISTER, "change the leader");
        return shown(cluster().transfer(group, new InstanceId(node)));
    }

    /** The checksum of a member's data at a timestamp. */
    public record MemberChecksum(String node, CommitTimestamp at, Store.Checksum checksum) {}

    /**
     * Reads all data of a member.
     *
     * @param at the timestamp of an earlier checksum, to compare with it
     */
    public MemberChecksum checksum(Principal principal, String node, Optional<CommitTimestamp> at) {
        authorizer.checkOperator(principal, AccessLevel.ADMINISTER, "verify the members");
        CommitTimestamp read = at.orElseGet(cluster()::now);
        return new MemberChecksum(node, read, cluster().checksum(new InstanceId(node), read));
    }

    /**
     * Removes a member permanently.
     *
     * @throws HedgerowException WRONG_STATE if the members that run would be no majority
     */
    public Members remove(Principal principal, String node) {
        authorizer.checkOperator(principal, AccessLevel.ADMINISTER, "remove nodes");
        List<ClusterMember> left = cluster().remove(new InstanceId(node));
        fleet.retire(new InstanceId(node));
        LOG.log(Level.INFO, "{0} removed from the cluster by {1}", node, principal.actor());
        return shown(left);
    }

    /**
     * A volume and its usage.
     *
     * @param graphs the number of graphs on it with subgraphs
     * @param slots the maximum number of graphs of its cell
     * @param space of its disk, as last reported
     */
    public record VolumeUsage(Volume volume, int graphs, int slots, Optional<VolumeSpace> space) {}

    /** The volume and its usage. */
    public VolumeUsage filled(Principal principal, Volume volume) {
        authorizer.checkOperator(principal, AccessLevel.READ, "list volumes");
        int graphs = volume.instance().isPresent() ? Math.toIntExact(core.graphs().count()) : 0;
        int slots = core.cells().link().topology().tier().slots();
        return new VolumeUsage(volume, graphs, slots, fleet.space(volume.id()));
    }

    public Page<Instance> instances(Principal principal, Page.Request page) {
        authorizer.checkOperator(principal, AccessLevel.READ, "list instances");
        return fleet.instances(page);
    }

    public Page<Volume> volumes(Principal principal, Page.Request page) {
        authorizer.checkOperator(principal, AccessLevel.READ, "list volumes");
        return fleet.volumes(page);
    }

    /** The live volumes of an instance. */
    public List<Volume> volumesOf(Principal principal, InstanceId instance) {
        authorizer.checkOperator(principal, AccessLevel.READ, "list volumes");
        return fleet.volumesOf(instance);
    }

    public Optional<Operation> lastOperation(Principal principal, Target target) {
        authorizer.checkOperator(principal, AccessLevel.READ, "list instances");
        return core.operations()
                .latest(target)
                .filter(each -> each.origin().tenant().equals(principal.tenant()));
    }

    /** The operations of the provider, for the runner. */
    public List<OperationType<?>> operationTypes() {
        return machines.map(Machines::operationTypes).orElse(List.of());
    }

    /** What the provider has; nothing without one. Runs in the control cell. */
    public Inventory inventory(Principal principal) {
        authorizer.checkOperator(principal, AccessLevel.READ, "list instances");
        return machines.map(Machines::inventory)
                .orElseGet(() ->
                        new Inventory(
                                "none", List.of(), List.of(), List.of(), List.of(), Instant.EPOCH));
    }

    /** Starts a change of an instance or a volume. Runs in the control cell. */
    public OperationId start(Principal principal, Machines.Change change, Optional<String> key) {
        authorizer.checkOperator(principal, AccessLevel.ADMINISTER, "change instances and volumes");
        Machines provided =
                machines.orElseThrow(() ->
                        HedgerowException.of(
                                Failure.WRONG_STATE,
                                "This fleet has no provider of volumes: start the nodes of its control cell with --provider"));
        Inventory known = provided.inventory();
        var origin = principal.origin();
        var once = new IdempotentExecutor(store(), core.environment());
        return new OperationId(
                once.execute(
                                principal,
                                key,
                                change.toString(),
                                tx -> provided.start(tx, change, known, origin).value())
                        .text());
    }
}
