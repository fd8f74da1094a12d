package dev.hedgerow.bench.served;

import static dev.hedgerow.bench.served.Workload.repeating;

import dev.hedgerow.bench.served.People.Person;
import dev.hedgerow.bench.served.Workload.Client;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** All workloads. Writes change nothing that the reads of other workloads return. */
record Workloads(Dataset data) {
    private static final int MANY = 16;
    private static final int DOCUMENTS = 10_000;
    private static final String EVENTS = "MATCH (e:Event) RETURN count(e)";
    private static final String VISITS = "MATCH (p:Person) RETURN sum(p.visits)";
    private static final String FOLLOWS = "MATCH ()-[f:FOLLOWS]->() RETURN sum(f.n)";
    private static final String UPSERTS = "MATCH (d:Document) RETURN sum(d.n)";
    private static final String MET = "MATCH ()-[m:MET]->() RETURN count(m)";

    List<Workload> all() {
        People large = data.large();
        People small = data.small();
        var all = new ArrayList<Workload>();
        for (int clients : List.of(1, MANY)) {
            all.add(repeating("point", "read", clients, c -> point(c, large)));
        }
        for (int clients : List.of(1, MANY)) {
            all.add(repeating("hop", "read", clients, c -> hop(c, large)));
        }
        for (int clients : List.of(1, MANY)) {
            all.add(repeating("hops", "read", clients, c -> hops(c, large)));
        }
        all.add(repeating("managed-hop", "managed", MANY, c -> hop(c, large).managed()));
        all.add(repeating("aggregate", "scan", 1, this::aggregate));
        all.add(repeating("fleet-point", Workload.FLEET, 1, c -> point(c, small).on(anyGraph(c))));
        all.add(repeating("fleet-hop", Workload.FLEET, MANY, c -> hop(c, small).on(anyGraph(c))));
        for (int clients : List.of(MANY, 1)) {
            String group = clients == 1 ? "write" : "writers";
            all.add(repeating("create", group, clients, this::create).summedBy(EVENTS));
            all.add(repeating("set", group, clients, this::set).summedBy(VISITS));
            all.add(repeating("merge", group, clients, this::merge).summedBy(FOLLOWS));
        }
        for (int clients : List.of(1, MANY)) {
            all.add(new Workload("mix", "mix", clients, this::mix, Optional.empty()));
        }
        for (int rows : List.of(100, 5000)) {
            all.add(repeating("nodes-" + rows, "batch", 1, c -> nodes(c, rows)).summedBy(EVENTS));
            all.add(
                    repeating("upserts-" + rows, "batch", 1, c -> upserts(c, rows))
                            .summedBy(UPSERTS));
            all.add(repeating("links-" + rows, "batch", 1, c -> links(c, rows)).summedBy(MET));
        }
        all.add(repeating("upserts-100", "batch", MANY, c -> upserts(c, 100)).summedBy(UPSERTS));
        return all;
    }

    private String anyGraph(Client client) {
        return data.fleet().get(client.random().nextInt(data.fleet().size()));
    }

    private long exclusivePersonId(Client client) {
        return client.exclusiveKey(data.large().all().size());
    }

    private static Call point(Client client, People people) {
        Person p = people.any(client.random());
        return Call.of("MATCH (p:Person {id: $id}) RETURN p.name, p.email, p.age", "id", p.id())
                .returning(() -> List.of(List.of(p.name(), p.email(), p.age())));
    }

    private static Call hop(Client client, People people) {
        Person p = people.any(client.random());
        String cypher = "MATCH (:Person {id: $id})-[k:KNOWS]->(f) RETURN f.id, f.name, k.since";
        return Call.of(cypher, "id", p.id())
                .returning(() ->
                        people.knownBy(p).map(f -> List.of(f.id(), f.name(), p.since(f))).toList());
    }

    private static Call hops(Client client, People people) {
        Person p = people.any(client.random());
        String cypher =
                "MATCH (:Person {id: $id})-[:KNOWS]->()-[:KNOWS]->(f)"
                        + " RETURN DISTINCT f.id AS id, f.name ORDER BY id LIMIT 10";
        return Call.of(cypher, "id", p.id())
                .returning(() ->
                        people.knownBy(p)
                                .flatMap(people::knownBy)
                                .distinct()
                                .sorted(Comparator.comparingLong(Person::id))
                                .limit(10)
                                .map(f -> List.of(f.id(), f.name()))
                                .toList());
    }

    private Call aggregate(Client client) {
        String city = "city " + client.random().nextInt(People.CITIES);
        long age = client.random().nextLong(70, 85);
        String cypher =
                "MATCH (p:Person) WHERE p.city = $city AND p.age >= $age RETURN p.age, count(*)";
        return Call.of(cypher, "city", city, "age", age).returning(() -> ages(city, age));
    }

    private List<?> ages(String city, long least) {
        Map<Long, Long> counts =
                data.large().all().stream()
                        .filter(p -> p.age() >= least && p.city().equals(city))
                        .collect(Collectors.groupingBy(Person::age, Collectors.counting()));
        return counts.entrySet().stream().map(e -> List.of(e.getKey(), e.getValue())).toList();
    }

    private String text(Client client) {
        return data.words().text(client.random(), 10);
    }

    private static long time(Client client) {
        return client.random().nextLong(1L << 40);
    }

    private Object[] event(Client client) {
        String kind = "kind " + client.random().nextInt(12);
        return new Object[] {
            "id", client.nextUnusedNumber(), "kind", kind, "at", time(client), "text", text(client)
        };
    }

    private Call create(Client client) {
        String cypher = "CREATE (:Event {id: $id, kind: $kind, at: $at, text: $text})";
        return Call.of(cypher, event(client)).adding(1);
    }

    private Call set(Client client) {
        String cypher = "MATCH (p:Person {id: $id}) SET p.visits = p.visits + 1, p.seen = $at";
        return Call.of(cypher, "id", exclusivePersonId(client), "at", client.nextUnusedNumber())
                .adding(1);
    }

    private Call merge(Client client) {
        String cypher =
                "MATCH (a:Person {id: $a}), (b:Person {id: $b}) MERGE (a)-[f:FOLLOWS]->(b)"
                        + " ON CREATE SET f.n = 1 ON MATCH SET f.n = f.n + 1";
        return Call.of(cypher, "a", exclusivePersonId(client), "b", exclusivePersonId(client))
                .adding(1);
    }

    private Call nodes(Client client, int rows) {
        return batch(
                "UNWIND $rows AS r CREATE (:Event {id: r.id, kind: r.kind, at: r.at, text: r.text})",
                Stream.generate(() -> Call.map(event(client))).limit(rows));
    }

    /** Half of the keys are new, and the others come from a fixed set. */
    private Call upserts(Client client, int rows) {
        Stream<Long> keys =
                Stream.concat(
                        Stream.generate(() -> client.exclusiveKey(DOCUMENTS))
                                .distinct()
                                .limit(rows / 2),
                        Stream.generate(client::nextUnusedNumber).limit(rows / 2));
        return batch(
                "UNWIND $rows AS r MERGE (d:Document {id: r.id})"
                        + " SET d.text = r.text, d.at = r.at, d.n = coalesce(d.n, 0) + 1",
                keys.map(key -> Call.map("id", key, "text", text(client), "at", time(client))));
    }

    private Call links(Client client, int rows) {
        Supplier<Map<String, Object>> link =
                () ->
                        Call.map(
                                "a",
                                exclusivePersonId(client),
                                "b",
                                exclusivePersonId(client),
                                "since",
                                2026L,
                                "weight",
                                0.5);
        return batch(People.linking("MET"), Stream.generate(link).limit(rows));
    }

    private static Call batch(String cypher, Stream<Map<String, Object>> rows) {
        List<Map<String, Object>> all = rows.toList();
        return Call.of(cypher, "rows", all).adding(all.size());
    }

    /** Of ten calls, one writes, the next reads that write, and eight read other data. */
    private Stream<Call> mix(Client client) {
        return Stream.iterate(true, isLike -> !isLike)
                .flatMap(isLike -> {
                    var calls = new ArrayList<>(isLike ? like(client) : status(client));
                    for (int i = 0; i < 4; i++) {
                        calls.add(point(client, data.large()));
                        calls.add(hop(client, data.large()));
                    }
                    return calls.stream();
                });
    }

    private List<Call> like(Client client) {
        long a = exclusivePersonId(client);
        long b = exclusivePersonId(client);
        long mark = client.nextUnusedNumber();
        String write =
                "MATCH (a:Person {id: $a}), (b:Person {id: $b})"
                        + " CREATE (a)-[:LIKES {at: $mark}]->(b)";
        String read = "MATCH (:Person {id: $a})-[l:LIKES]->(b) WHERE l.at = $mark RETURN b.id";
        return List.of(
                Call.of(write, "a", a, "b", b, "mark", mark),
                Call.of(read, "a", a, "mark", mark).returning(() -> List.of(List.of(b))));
    }

    private List<Call> status(Client client) {
        long id = exclusivePersonId(client);
        long mark = client.nextUnusedNumber();
        return List.of(
                Call.of("MATCH (p:Person {id: $id}) SET p.status = $mark", "id", id, "mark", mark),
                Call.of("MATCH (p:Person {id: $id}) RETURN p.status", "id", id)
                        .returning(() -> List.of(List.of(mark))));
    }
}
