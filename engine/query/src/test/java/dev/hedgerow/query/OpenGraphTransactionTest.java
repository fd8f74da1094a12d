package dev.hedgerow.query;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.kernel.Failure;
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
    void derivedIdThatAnotherCommitHasTakenIsAConflictAndNoViolation() {
        try (var transaction = serializable()) {
            run(transaction, "MERGE (i:Item {k: 1}) SET i.x = 1");
            auto(otherServer, "MERGE (i:Item {k: 1}) SET i.k = 2");

            QueryFixture.refused(Failure.TRANSACTION_CONFLICT, () -> commit(transaction));
        }
    }

    @Test
    void integerBesideAFloatIsStoredExactlyOrRefused() {
        auto("CREATE (:Item {k: [9007199254740992, 0.5]})");

        assertThatThrownBy(() -> auto("CREATE (:Item {k: [9007199254740993, 0.5]})"))
                .hasMessageContaining("9007199254740993 in a list of floats");
    }

    @Test
    void mergeCreatesOneNodeAlsoIfAllItsDerivedIdsAreTaken() throws Exception {
        for (int i = 0; i < 4; i++) {
            auto("MERGE (i:Item {k: 1}) REMOVE i:Item");
        }

        mergeAndIncrement();
    }
}
