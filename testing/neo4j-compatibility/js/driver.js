// Neo4j's driver for JavaScript, with routing: values, transactions, streams and errors.
import assert from "node:assert/strict";
import neo4j from "neo4j-driver";

const { NEO4J_URI, NEO4J_USERNAME, NEO4J_PASSWORD } = process.env;
const driver = neo4j.driver(NEO4J_URI.replace("bolt:", "neo4j:"), neo4j.auth.basic(NEO4J_USERNAME, NEO4J_PASSWORD));
assert.match((await driver.getServerInfo()).agent, /Hedgerow/);

const properties = {
    name: "Émile 🙂",
    big: neo4j.int("9007199254740993"),
    ratio: 0.5,
    tags: ["a", "b"],
    born: new neo4j.types.Date(neo4j.int(1988), neo4j.int(2), neo4j.int(29)),
    place: new neo4j.types.Point(neo4j.int(4326), 10.75, 59.91),
    bytes: Int8Array.from([1, -2, 3]),
};
const created = await driver.executeQuery("CREATE p = (a:Person $properties)<-[:KNOWS]-(:Person) RETURN a, p, id(a) AS id", { properties });
const [record] = created.records;
assert.deepEqual(record.get("a").properties, properties);
assert.equal(record.get("p").segments[0].relationship.endNodeElementId, record.get("a").elementId);
assert.ok(record.get("id").inSafeRange());
assert.equal(created.summary.counters.updates().nodesCreated, 2);

await Promise.all(
    Array.from({ length: 10 }, async () => {
        const own = driver.session();
        await own.executeWrite((tx) => tx.run("MERGE (c:Counter {name: 'visits'}) SET c.n = coalesce(c.n, 0) + 1"));
        await own.close();
    }),
);

const session = driver.session();
const counters = await session.run("MATCH (c:Counter) RETURN c.n");
assert.deepEqual(
    counters.records.map((each) => each.get(0).toNumber()),
    [10],
);

const transaction = await session.beginTransaction();
await transaction.run("MATCH (n) DETACH DELETE n");
await transaction.rollback();

let rows = 0;
for await (const _ of session.run("MATCH (n) UNWIND range(1, 1000) AS i RETURN i")) {
    rows++;
}
assert.equal(rows, 3000);
await assert.rejects(session.run("RETURN 1 / 0"), { code: "Neo.ClientError.Statement.ArithmeticError" });

await session.close();
await driver.close();
console.log("all as expected");
