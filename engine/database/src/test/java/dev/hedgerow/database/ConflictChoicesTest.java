package dev.hedgerow.database;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** Each pair of changes, with each side that its conflicts offer. */
@ParameterizedClass
@ValueSource(booleans = {false, true})
final class ConflictChoicesTest {
    private static final String TYPED =
            """
            node Town { name: String @key  size: I64? }
            edge ROAD: Town -> Town @multi { km: I64 }
            edge CAPITAL: Town -> Town @card(0..1)
            """;
    private static final String TOWNS =
            "MATCH (a:Town {name: 'A'}), (b:Town {name: 'B'}), (c:Town {name: 'C'}) ";
    private static final String DELETE = TOWNS + "DETACH DELETE b";
    private static final String LINK = TOWNS + "CREATE (c)-[:ROAD {km: 3}]->(b)";
    private static final String REVOKE = "MATCH ()-[r:ROAD]->() DELETE r";
    private static final String REWRITE =
            "MATCH (a)-[r:ROAD]->(b) DELETE r CREATE (a)-[:ROAD {km: 9}]->(b)";
    private static final String MOVE =
            TOWNS + "MATCH (a)-[r:CAPITAL]->() DELETE r CREATE (a)-[:CAPITAL]->(%s)";
    private static final List<String> CHANGES =
            List.of(
                    TOWNS + "SET b.size = b.size + 1",
                    TOWNS + "SET b.size = null",
                    "MATCH ()-[r:ROAD]->() SET r.km = 2",
                    DELETE,
                    LINK,
                    REVOKE,
                    REWRITE,
                    MOVE.formatted("b"),
                    MOVE.formatted("a"));

    @TempDir Path folder;
    @Parameter boolean isOpen;
    private Database db;
    private Session main;
    private int branches;
    private final Set<Conflict.Kind> kinds = EnumSet.noneOf(Conflict.Kind.class);

    @BeforeEach
    void open() {
        db = Database.open(folder);
        main = isOpen ? db.createGraph("g") : db.createGraph("g", TYPED);
        if (isOpen) {
            main.applySchema("open\nnode Town { @card(CAPITAL, 0..1) }");
        }
        main.run(
                "CREATE (:Town {name: 'C'})<-[:CAPITAL]-(:Town {name: 'A'})-[:ROAD {km: 1}]->(:Town {name: 'B', size: 5})");
    }

    @AfterEach
    void close() {
        db.close();
    }

    private Session fork(Session from, String... statements) {
        Session branch = from.createBranch("b" + branches++);
        List.of(statements).forEach(branch::run);
        return branch;
    }

    private String last() {
        return "b" + (branches - 1);
    }

    /** Follows each offer, also those of the conflicts that appear only then. */
    private void tryAll(
            String what,
            Session target,
            MergeOptions options,
            List<String> decided,
            BiFunction<Session, MergeOptions, MergeOutcome> merge) {
        MergeOutcome outcome = merge.apply(fork(target), options);
        main.deleteBranch(last());
        if (outcome instanceof MergeOutcome.Conflicts all) {
            Conflict first = all.conflicts().getFirst();
            kinds.add(first.kind());
            assertThat(first.choices()).as(what).contains(Conflict.Side.OURS, Conflict.Side.THEIRS);
            assertThat(decided).as(what).doesNotContain(first.id());
            var next = new ArrayList<>(decided);
            next.add(first.id());
            first.choices()
                    .forEach(side ->
                            tryAll(
                                    "%s; %s: %s".formatted(what, first.description(), side),
                                    target,
                                    options.resolve(first, side),
                                    next,
                                    merge));
        } else {
            assertThat(outcome)
                    .as(what)
                    .isInstanceOfAny(MergeOutcome.Merged.class, MergeOutcome.UpToDate.class);
        }
    }

    @Test
    void everyOfferedSideCanBeMerged() {
        for (String theirs : CHANGES) {
            Session source = fork(main, theirs);
            String name = last();
            String commit = source.head();
            for (String ours : CHANGES) {
                String what = "%s | %s".formatted(ours, theirs);
                Session target = fork(main, ours);
                MergeOptions none = MergeOptions.DEFAULT;
                tryAll(
                        "merge " + what,
                        target,
                        none,
                        List.of(),
                        (into, how) -> into.merge(name, how));
                tryAll(
                        "pick " + what,
                        target,
                        none,
                        List.of(),
                        (into, how) -> into.cherryPick(commit, how));
                tryAll(
                        "revert " + what,
                        fork(source, ours),
                        none,
                        List.of(),
                        (into, how) -> into.revert(commit, how));
            }
        }

        assertThat(kinds)
                .containsExactlyInAnyOrder(
                        Conflict.Kind.PROPERTY,
                        Conflict.Kind.TO_ONE,
                        Conflict.Kind.DELETED_AND_CHANGED);
    }

    private List<Object> roads(Session session) {
        return session.run("MATCH ()-[r:ROAD]->() RETURN r.km ORDER BY r.km").rows().stream()
                .map(row -> row.values().getFirst())
                .toList();
    }

    @Test
    void keptRelationshipBringsBackItsNodeInBothDirections() {
        Session deleting = fork(main, DELETE);
        Session linking = fork(main, LINK);
        Session reverse = fork(linking);
        reverse.merge("b0", MergeOptions.DEFAULT.resolveAll(Conflict.Side.OURS));

        Conflict conflict = ((MergeOutcome.Conflicts) deleting.merge("b1")).conflicts().getFirst();
        deleting.merge("b1", MergeOptions.DEFAULT.resolve(conflict, Conflict.Side.THEIRS));

        assertThat(conflict.description()).matches(".*brings back .*B.*, which \\S+ deleted");
        assertThat(roads(deleting)).containsExactly(1L, 3L).isEqualTo(roads(reverse));
    }

    @Test
    void relationshipThatIsWrittenAgainDoesNotSurviveItsDeletion() {
        for (List<String> changes : List.of(List.of(REVOKE, REWRITE), List.of(REWRITE, REVOKE))) {
            Session target = fork(main, changes.getFirst());
            fork(main, changes.getLast());
            var revoking =
                    changes.getFirst().equals(REVOKE) ? Conflict.Side.OURS : Conflict.Side.THEIRS;

            assertThat(target.merge(last())).isInstanceOf(MergeOutcome.Conflicts.class);
            target.merge(last(), MergeOptions.DEFAULT.resolveAll(revoking));
            assertThat(roads(target)).isEmpty();
        }
    }

    @Test
    void relationshipToAnotherNodeIsNoReplacement() {
        Session target = fork(main, REVOKE);
        fork(main, REVOKE, LINK);

        target.merge(last());

        assertThat(roads(target)).containsExactly(3L);
    }
}
