package dev.hedgerow.bench.ldbc;

import dev.hedgerow.bench.ldbc.SocialNetwork.Size;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/** The queries with random parameters. */
final class Workload {
    private final Size size;
    private final Random random;

    Workload(Size size, long seed) {
        this.size = size;
        this.random = new Random(seed);
    }

    /** The schema of the social network. */
    static String schema() {
        return resource("schema.pg");
    }

    /** The texts of the queries by their names. */
    static Map<String, String> queries() {
        var queries = new LinkedHashMap<String, String>();
        for (String part : resource("queries.cypher").split("// ", -1)) {
            int end = part.indexOf('\n');
            if (end > 0) {
                queries.put(part.substring(0, end), part.substring(end + 1).strip());
            }
        }
        return queries;
    }

    /**
     * The official texts of the reads by their file names.
     *
     * @param folder {@code cypher/queries} of github.com/ldbc/ldbc_snb_interactive_v1_impls
     */
    static Map<String, String> official(Path folder) throws IOException {
        var queries = new LinkedHashMap<String, String>();
        for (String kind : List.of("short", "complex")) {
            for (int i = 1; i <= (kind.equals("short") ? 7 : 14); i++) {
                String name = "interactive-%s-%d".formatted(kind, i);
                queries.put(name, Files.readString(folder.resolve(name + ".cypher")));
            }
        }
        return queries;
    }

    private static String resource(String name) {
        try (InputStream file = Workload.class.getResourceAsStream("/ldbc/" + name)) {
            return new String(Objects.requireNonNull(file).readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private long person() {
        return random.nextInt(size.persons());
    }

    private long time(double from, double to) {
        double share = random.nextDouble(from, to);
        long seconds = (long) (share * (SocialNetwork.END - SocialNetwork.BEGIN));
        return SocialNetwork.millis(SocialNetwork.BEGIN + seconds);
    }

    /** New values for all parameters of all queries, with the names that the official texts use. */
    Map<String, @Nullable Object> parameters() {
        var all = new LinkedHashMap<String, @Nullable Object>();
        int country = random.nextInt(Math.min(size.countries(), 10));
        long first = person();
        all.put("personId", first);
        all.put("person1Id", first);
        all.put("person2Id", (first + random.nextInt(1, size.persons())) % size.persons());
        all.put("messageId", (long) random.nextInt(size.posts() + size.comments()));
        all.put("firstName", SocialNetwork.firstName((int) person()));
        all.put("countryXName", SocialNetwork.country(country));
        all.put("countryYName", SocialNetwork.country((country + 1) % size.countries()));
        all.put("countryName", SocialNetwork.country(country));
        all.put("tagName", SocialNetwork.tag(random.nextInt(Math.min(size.tags(), 50))));
        all.put(
                "tagClassName",
                SocialNetwork.tagClass(random.nextInt(Math.min(size.tagClasses(), 10))));
        long start = time(0.3, 0.9);
        all.put("startDate", start);
        all.put("endDate", start + Duration.ofDays(random.nextInt(30, 120)).toMillis());
        all.put("minDate", time(0.3, 0.9));
        all.put("maxDate", time(0.5, 1));
        all.put("month", (long) random.nextInt(1, 13));
        all.put("workFromYear", (long) random.nextInt(2_003, 2_012));
        return all;
    }
}
