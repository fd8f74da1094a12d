package dev.hedgerow.bench.tables;

import dev.hedgerow.api.AccessKey;
import dev.hedgerow.kernel.Environment;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;

/** PutItem requests to all servers of a cluster at once. */
public final class PutLoad {
    /** The table that gets the items. */
    public static final String TABLE = "single";

    private static final Environment ENVIRONMENT = Environment.system();

    /** How long a new table needs until every server accepts writes to it. */
    private static final Duration SETTLING = Duration.ofSeconds(2);

    private final List<TableTarget> servers;
    private final List<TableRequests> requests;

    /**
     * Creates the tables.
     *
     * @param key with all permissions
     */
    public PutLoad(List<URI> servers, AccessKey key) {
        this.servers =
                servers.stream()
                        .map(url ->
                                new TableTarget(
                                        url.toString(),
                                        url,
                                        Optional.empty(),
                                        key.id(),
                                        key.secret().orElseThrow()))
                        .toList();
        TableTarget first = this.servers.getFirst();
        try (var connection = new DynamoDbConnection(first.url())) {
            for (String table : TableRequests.tables()) {
                connection.send(first.signer().request("CreateTable", table));
            }
        }
        ENVIRONMENT.clock().sleep(SETTLING);
        requests =
                IntStream.range(0, servers.size())
                        .mapToObj(i -> TableRequests.smallPuts(this.servers.get(i).signer(), i))
                        .toList();
    }

    /**
     * Sends requests for this time.
     *
     * @param connections spread evenly over the servers
     * @return the number of successful requests a second
     */
    public double run(int connections, Duration time) throws InterruptedException {
        var loads = new ArrayList<Callable<DynamoDbLoad>>();
        for (int i = 0; i < servers.size(); i++) {
            int own = (connections + i) / servers.size();
            URI url = servers.get(i).url();
            List<byte[]> sent = requests.get(i).bytes();
            loads.add(() -> DynamoDbLoad.of(url, sent, own, time.toNanos()));
        }
        double perSecond = 0;
        try (var threads = Executors.newFixedThreadPool(loads.size())) {
            for (Future<DynamoDbLoad> load : threads.invokeAll(loads)) {
                perSecond += load.get().perSecond();
            }
        } catch (ExecutionException e) {
            throw new IllegalStateException("A request failed", e.getCause());
        }
        return perSecond;
    }
}
