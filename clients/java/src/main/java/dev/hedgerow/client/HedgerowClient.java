package dev.hedgerow.client;

import dev.hedgerow.client.http.Transport;
import dev.hedgerow.kernel.Environment;
import java.time.Duration;

/** Client for a node. Calls block. It is thread-safe. */
public final class HedgerowClient {
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private final Transport transport;
    private final Environment environment;

    private HedgerowClient(Transport transport, Environment environment) {
        this.transport = transport;
        this.environment = environment;
    }

    /** Creates a client for the address with the clock of this machine. It does not connect yet. */
    public static HedgerowClient connect(Address address) {
        return connect(address, Environment.system(), PATIENCE);
    }

    /**
     * @param patience how long a call is repeated after its first failure: a lost connection or a
     *     temporary error of the node
     */
    public static HedgerowClient connect(
            Address address, Environment environment, Duration patience) {
        return new HedgerowClient(new Transport(address, environment, patience), environment);
    }

    public Address address() {
        return transport.address();
    }

    /** The graphs of the node. */
    public Graphs graphs() {
        return new Graphs(transport);
    }

    /** One graph, by name or id. This call does not check that it exists. */
    public GraphClient graph(String name) {
        return new GraphClient(transport, name);
    }

    /** The queries that run on the node. */
    public Queries queries() {
        return new Queries(transport);
    }

    /** The operations of the node. */
    public Operations operations() {
        return new Operations(transport, environment);
    }

    /** Schedules and webhooks. */
    public Automations automations() {
        return new Automations(transport);
    }

    /** Instances, volumes and placements. */
    public Fleet fleet() {
        return new Fleet(transport);
    }

    /** The members of the node's cluster. */
    public ClusterMembers cluster() {
        return new ClusterMembers(transport);
    }

    /** Keeps graphs equal to databases and directories. */
    public Sources sources() {
        return new Sources(transport, environment);
    }

    /** Manages access tokens. */
    public Tokens tokens() {
        return new Tokens(transport);
    }

    /** Manages access keys for the DynamoDB API. */
    public AccessKeys keys() {
        return new AccessKeys(transport);
    }

    /** The DynamoDB API, with the token of this client. */
    public Tables tables() {
        return new Tables(transport);
    }

    /** The tools for agents. */
    public McpMessages mcp() {
        return new McpMessages(transport);
    }

    /** The node itself. */
    public Node node() {
        return new Node(transport);
    }

    /** The instances and volumes of the provider. */
    public Machines machines() {
        return new Machines(transport);
    }
}
