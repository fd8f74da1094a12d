package dev.hedgerow.sources.clone;

import dev.hedgerow.exports.Manifest;
import dev.hedgerow.files.JsonRows;
import dev.hedgerow.files.Row;
import dev.hedgerow.files.SourceLocation;
import dev.hedgerow.graph.Commit;
import dev.hedgerow.graph.Migration;
import dev.hedgerow.kernel.AppliedMigration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * What a commit changes, or a part of that, from another server. The change feed, the log of a
 * publication and a push all have this form.
 *
 * @param schema the whole text, if it changes
 * @param migrations all records, if they change
 * @param isLast false if the commit continues in the next patch
 * @param derivation has the identity of the migration that the commit has run, and in a push the
 *     properties that were computed from their old values
 */
record Patch(
        String message,
        Optional<String> schema,
        Optional<List<AppliedMigration>> migrations,
        List<Row> rows,
        boolean isLast,
        Commit.Derivation derivation) {
    /** The members of its JSON. */
    static final Set<String> FIELDS =
            Set.of(
                    "message",
                    "schema",
                    "migrations",
                    "ranMigration",
                    "changes",
                    "last",
                    "computed");

    /** The parts of one commit, which is 200 million rows. */
    private static final int PARTS_MAX = 20_000;

    /**
     * @param place names its rows in violations
     */
    static Patch of(Untrusted json, String place) {
        var rows = new ArrayList<Row>();
        for (Untrusted each : json.get("changes").items()) {
            rows.add(JsonRows.read(new SourceLocation(place, rows.size() + 1L), each.members()));
        }
        Optional<List<AppliedMigration>> records =
                json.find("migrations")
                        .map(all -> all.items().stream().map(Patch::migration).toList());
        Set<String> computed =
                json.find("computed").stream()
                        .flatMap(all -> all.items().stream())
                        .map(name -> name.as(String.class))
                        .collect(Collectors.toSet());
        long identity =
                json.find("ranMigration")
                        .map(number -> identity(number.as(Long.class), records.orElse(List.of())))
                        .orElse(0L);
        return new Patch(
                json.get("message").text(4_096),
                json.find("schema").map(each -> each.text(Manifest.BYTES_MAX)),
                records,
                rows,
                json.get("last").as(Boolean.class),
                new Commit.Derivation(computed, identity));
    }

    private static long identity(long number, List<AppliedMigration> records) {
        return records.stream()
                .filter(each -> each.number() == number)
                .findFirst()
                .map(each -> Migration.of(each).identity())
                .orElseThrow(() -> Untrusted.damaged("a commit has run an unlisted migration"));
    }

    private static AppliedMigration migration(Untrusted json) {
        return new AppliedMigration(
                json.get("number").as(Long.class),
                json.get("file").as(String.class),
                json.get("checksum").as(String.class),
                json.find("execution").map(each -> each.as(String.class)));
    }

    boolean hasOnlyRows() {
        return schema.isEmpty() && migrations.isEmpty();
    }

    /**
     * The rows of the commit that begins with this patch.
     *
     * @param rest gives the further parts on demand
     */
    Iterator<Row> rows(Supplier<Patch> rest) {
        return new Iterator<>() {
            private Patch part = Patch.this;
            private Iterator<Row> unread = rows.iterator();
            private int parts;

            @Override
            public boolean hasNext() {
                while (!unread.hasNext() && !part.isLast()) {
                    part = rest.get();
                    if (++parts > PARTS_MAX || !part.hasOnlyRows()) {
                        throw Untrusted.damaged("a commit is incomplete");
                    }
                    unread = part.rows().iterator();
                }
                return unread.hasNext();
            }

            @Override
            public Row next() {
                return unread.next();
            }
        };
    }
}
