package dev.hedgerow.bench.served;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/**
 * A graph of people who know five others on average, more often those with low ids.
 *
 * @param all in the order of their ids, which begin at 0
 */
record People(List<Person> all) {
    static final int CITIES = 100;

    private static final int BATCH = 5000;
    private static final String CREATE =
            "UNWIND $rows AS r CREATE (:Person {id: r.id, name: r.name, email: r.email,"
                    + " city: r.city, age: r.age, score: r.score, bio: r.bio, visits: 0})";

    record Person(
            long id, String name, String city, long age, double score, String bio, int[] knows) {
        String email() {
            return "user" + id + "@example.org";
        }

        long since(Person other) {
            return 1990 + (id + other.id) % 35;
        }

        private Map<String, Object> row() {
            return Call.map(
                    "id", id, "name", name, "email", email(), "city", city, "age", age, "score",
                    score, "bio", bio);
        }

        private Map<String, Object> row(Person other) {
            double weight = ((id ^ other.id) % 100) / 100.0;
            return Call.map("a", id, "b", other.id, "since", since(other), "weight", weight);
        }
    }

    static People generate(RandomGenerator random, Words words, int count) {
        var all = new ArrayList<Person>();
        for (int i = 0; i < count; i++) {
            int id = i;
            int[] knows =
                    random.doubles(random.nextInt(1, 10))
                            .mapToInt(share -> (int) (count * share * share))
                            .filter(other -> other != id)
                            .distinct()
                            .toArray();
            all.add(
                    new Person(
                            id,
                            words.text(random, 2),
                            "city " + random.nextInt(CITIES),
                            random.nextInt(18, 90),
                            random.nextInt(10_000) / 1e4,
                            words.text(random, 10),
                            knows));
        }
        return new People(all);
    }

    /** The statement that creates a relationship of this type for each of its {@code $rows}. */
    static String linking(String type) {
        return "UNWIND $rows AS r MATCH (a:Person {id: r.a}), (b:Person {id: r.b})"
                + " CREATE (a)-[:%s {since: r.since, weight: r.weight}]->(b)".formatted(type);
    }

    Person any(RandomGenerator random) {
        return all.get(random.nextInt(all.size()));
    }

    Stream<Person> knownBy(Person person) {
        return Arrays.stream(person.knows()).mapToObj(all::get);
    }

    /** The calls that create the nodes, and then the relationships. */
    Stream<Call> load() {
        return Stream.concat(
                batches(CREATE, all.stream().map(Person::row)),
                batches(linking("KNOWS"), all.stream().flatMap(a -> knownBy(a).map(a::row))));
    }

    private static Stream<Call> batches(String cypher, Stream<Map<String, Object>> rows) {
        return rows.gather(Gatherers.windowFixed(BATCH)).map(each -> Call.of(cypher, "rows", each));
    }
}
