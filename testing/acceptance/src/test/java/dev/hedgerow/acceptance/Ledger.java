package dev.hedgerow.acceptance;

import dev.hedgerow.api.History;
import dev.hedgerow.api.Row;
import dev.hedgerow.api.WriteResult;
import dev.hedgerow.client.Export;
import dev.hedgerow.client.GraphClient;
import dev.hedgerow.packagedserver.PackagedServer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A graph with entries of writers: each entry consists of two accounts and a payment with the same
 * name. Entries are inserted, so a repeated write is refused. An entry is incomplete if one of its
 * three rows is missing.
 */
record Ledger(GraphClient graph) {
    static final String NAME = "ledger";
    private static final Duration PATIENCE = Duration.ofSeconds(20);
    private static final JsonMapper JSON = JsonMapper.shared();
    private static final String SCHEMA =
            """
            node Account {
                @key(code)
                code: String
                amount: I64
            }
            edge Pays: Account -> Account { amount: I64 }
            """;

    static Ledger create(PackagedServer server) {
        var _ = server.client(PATIENCE).graphs().create(NAME, SCHEMA);
        return new Ledger(server.client(PATIENCE).graph(NAME));
    }

    /** The same ledger on a restarted server. */
    Ledger on(PackagedServer server) {
        return new Ledger(server.client(PATIENCE).graph(NAME));
    }

    /** Writes the entry in one commit, whose message and idempotency key are its name. */
    static WriteResult write(GraphClient graph, String entry) {
        Map<String, @Nullable Object> amount = Map.of("amount", 5);
        List<Row> rows =
                List.of(
                        insert(entry + "-from"),
                        insert(entry + "-to"),
                        new Row("insert", null, "Pays", entry + "-from", entry + "-to", amount));
        return graph.mutate("main", rows, Optional.of(entry), "key-" + entry);
    }

    private static Row insert(String code) {
        return new Row("insert", "Account", null, null, null, Map.of("code", code, "amount", 5));
    }

    /** All rows at the head of the branch. */
    Content content() {
        Set<String> accounts = new TreeSet<>();
        Set<String> payments = new TreeSet<>();
        try (Export export = graph.export(Optional.of("main"))) {
            for (var line = export.next(); line.isPresent(); line = export.next()) {
                JsonNode row = JSON.readTree(line.orElseThrow());
                if (row.has("edge")) {
                    payments.add(row.get("from").asString());
                } else {
                    accounts.add(row.get("data").get("code").asString());
                }
            }
        }
        return new Content(accounts, payments);
    }

    /** The messages and commits of the complete history, newest first. */
    List<History.Commit> commits() {
        List<History.Commit> commits = new ArrayList<>();
        Optional<String> after = Optional.empty();
        do {
            History.Log page = graph.log("main", Optional.of(1000), after);
            commits.addAll(page.commits());
            after = page.next();
        } while (after.isPresent());
        return commits;
    }

    /** The keys of the accounts, and the payers of the payments. */
    record Content(Set<String> keys, Set<String> payers) {
        int accounts() {
            return keys.size();
        }

        boolean holds(String entry) {
            return keys.contains(entry + "-from")
                    && keys.contains(entry + "-to")
                    && payers.contains(entry + "-from");
        }

        boolean holdsAny(String entry) {
            return keys.contains(entry + "-from")
                    || keys.contains(entry + "-to")
                    || payers.contains(entry + "-from");
        }
    }
}
