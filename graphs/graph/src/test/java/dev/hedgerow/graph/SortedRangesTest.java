package dev.hedgerow.graph;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.files.Row;
import dev.hedgerow.graph.storage.BranchKeys;
import dev.hedgerow.graph.storage.BranchSnapshot;
import dev.hedgerow.graph.storage.SortedRanges;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader.Entry;
import dev.hedgerow.store.Tuple;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.function.Function;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Ranges that are read in ascending order have the rows that a scan of each has. */
class SortedRangesTest {
    private static final int PEOPLE = 400;

    @TempDir private Path folder;

    private static String name(int person) {
        return "p%03d".formatted(person);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 5, 40})
    void rangesOfAForkEqualTheirScans(int step) {
        try (var test = new TestGraph(StoreKind.MEMORY, folder)) {
            var rows = new ArrayList<Row>();
            var changes = new ArrayList<Row>();
            for (int person = 0; person < PEOPLE; person++) {
                rows.add(test.person(name(person)));
                for (int other = 0; other < person % 4 * 3; other++) {
                    rows.add(test.knows(name(person), name(other)));
                }
                if (person % 7 == 0) {
                    changes.add(test.knows(name(person), name(2), "since", person));
                }
            }
            test.commit(rows.toArray(Row[]::new));
            test.graph.createBranch(CreateBranch.of("dev", "ann"));
            test.commitTo("dev", changes.toArray(Row[]::new));
            test.commitTo("dev", test.noPerson(name(1)));

            EntityType knows = test.graph.schema("dev").edges().getFirst();
            try (var open =
                    BranchSnapshot.open(test.graph.graphContext, new ViewAddress.Head("dev"))) {
                var ranges = new SortedRanges(open.layers(), space -> space.rows(knows));
                var found = new ArrayList<Key>();
                var scanned = new ArrayList<Key>();
                for (int person = 0; person < PEOPLE + step; person += step) {
                    Tuple source = Tuple.of(name(person));
                    Function<BranchKeys, KeyRange> range =
                            space -> space.outgoing(knows.number(), source);
                    ranges.read(range, entry -> found.add(entry.key()));
                    for (Entry entry : open.layers().scan(range)) {
                        scanned.add(entry.key());
                    }
                }
                assertThat(found).isNotEmpty().isEqualTo(scanned);
            }
        }
    }
}
