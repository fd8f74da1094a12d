package dev.hedgerow.imports;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.Schemas;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SampleQueriesTest {
    private static final Schema SHOP =
            Schemas.parse(
                    "shop",
                    """
                    node Customer { id: I64 @key name: String }
                    node Product { sku: String @key }
                    node Visit { id: I64 @key }
                    edge HasCustomer: Visit -> Customer
                    edge HasProduct: Visit -> Product
                    """);

    @Test
    void groupsOfNodesHaveTheirKeyBecauseNamesRepeat() {
        var rows = Map.of("Visit", 9L, "HasCustomer", 9L, "HasProduct", 8L);

        assertThat(new SampleQueries(SHOP, rows, Set.of()).all())
                .anyMatch(query -> query.contains("RETURN n.id, n.name, count(*) AS relationships"))
                .anyMatch(query -> query.contains("RETURN n.sku, count(*) AS relationships"))
                .anyMatch(query -> query.contains("RETURN a.sku, b.id, b.name, count(*) AS paths"));
    }

    @Test
    void manyEdgesAreNotGrouped() {
        var schema = Schemas.parse("s", "node A { id: I64 @key } edge R: A -> A edge S: A -> A");

        List<String> queries =
                new SampleQueries(schema, Map.of("A", 9L, "R", 200_000L, "S", 9L), Set.of()).all();

        assertThat(queries)
                .filteredOn(each -> each.contains(":R]"))
                .containsExactly("MATCH (a:A)-[:R]->(b:A) RETURN a.id, b.id LIMIT 5");
    }
}
