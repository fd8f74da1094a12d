package dev.hedgerow.query;

import org.junit.jupiter.api.Test;

/** The same transactions on an open graph, where {@code MERGE} derives ids. */
final class OpenGraphTransactionTest extends GraphTransactionTest {
    @Override
    String schema(String rule) {
        return """
        open
        node Item { k: Any? @index  %s }
        node User { mail: Any? @unique }
        """
                .formatted(rule.isEmpty() ? "" : "n: Any? " + rule);
    }

    @Test
    void mergeCreatesOneNodeAlsoIfAllItsDerivedIdsAreTaken() throws Exception {
        for (int i = 0; i < 4; i++) {
            auto("MERGE (i:Item {k: 1}) REMOVE i:Item");
        }

        mergeAndIncrement();
    }
}
