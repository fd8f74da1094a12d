package dev.hedgerow.dynamodb.reference;

import dev.hedgerow.dynamodb.ApiResponse;
import dev.hedgerow.harness.LongTier;
import dev.hedgerow.harness.Repository;
import dev.hedgerow.harness.Scale;
import dev.hedgerow.harness.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * For developers: sends the random requests of the reference model to other servers with the
 * DynamoDB API. {@code -Dpeers=NAME=http://HOST:PORT,…} names them. With {@code =COMMAND} after an
 * address, the test starts the server, and restarts it when it hangs. The differences are in {@code
 * target/peers-NAME.txt}, by kind and with an example; the reader decides which server is correct.
 * After a different effect, the server gets our items again, so that no difference counts twice.
 */
@EnabledIfSystemProperty(named = "peers", matches = ".+")
@LongTier
final class PeersTest {
    private static final Set<String> READS =
            Set.of("GetItem", "Query", "Scan", "BatchGetItem", "TransactGetItems");

    private final long seed = Seeds.next();
    private final Model model = new Model();
    private final AnyRequest requests = new AnyRequest(new SplittableRandom(seed), model);
    private final Map<ExternalServer, Differences> peers = new LinkedHashMap<>();

    @Test
    void sameRequestsAreSentToOthers() throws IOException {
        for (ExternalServer externalServer : ExternalServer.all(System.getProperty("peers", ""))) {
            externalServer.create();
            peers.put(externalServer, new Differences());
        }
        try (var product = new Product()) {
            product.create();
            for (int i = Scale.of(10_000); i > 0; i--) {
                play(product);
            }
        } finally {
            peers.keySet().forEach(ExternalServer::close);
        }
        for (Map.Entry<ExternalServer, Differences> peer : peers.entrySet()) {
            String report = "seed " + seed + "\n" + peer.getValue().report(peer.getKey().name());
            Files.writeString(
                    Repository.file("dynamodb/target/peers-" + peer.getKey().name() + ".txt"),
                    report);
            System.out.println(report.lines().skip(1).findFirst().orElse(""));
        }
    }

    private void play(Product product) {
        Request request = requests.any(false);
        boolean ordered = request.run().get().ordered();
        ApiResponse ours = product.ask(request.operation(), request.json());
        Map<String, ModelValue> items = items(model.all());
        peers.forEach((externalServer, differences) -> {
            Optional<ApiResponse> theirs = externalServer.ask(request.operation(), request.json());
            boolean noted = differences.compare(request, ordered, ours, theirs);
            if (!READS.contains(request.operation()) || theirs.isEmpty()) {
                Map<String, ModelValue> theirItems = externalServer.scan().orElse(Map.of());
                if (!theirItems.equals(items)) {
                    if (!noted) {
                        differences.didOtherwise(request, items, theirItems);
                    }
                    externalServer.become(items);
                }
            }
        });
    }

    private static Map<String, ModelValue> items(List<Map<String, ModelValue>> all) {
        var items = new TreeMap<String, ModelValue>();
        all.forEach(item -> items.put(ExternalServer.key(item), ModelValue.map(item)));
        return items;
    }
}
