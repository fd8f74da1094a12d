// Neo4j's library for GraphQL, with DateTime fields and an authorization rule.
import assert from "node:assert/strict";
import { Neo4jGraphQL } from "@neo4j/graphql";
import { graphql } from "graphql";
import neo4j from "neo4j-driver";

const { NEO4J_URI, NEO4J_USERNAME, NEO4J_PASSWORD } = process.env;
const driver = neo4j.driver(NEO4J_URI, neo4j.auth.basic(NEO4J_USERNAME, NEO4J_PASSWORD));
const typeDefs = `
    type Note @node @authorization(validate: [{ where: { node: { owner: { eq: "$jwt.sub" } } } }]) {
        owner: String!
        title: String!
        tags: [String!]
        due: DateTime!
        written: DateTime! @timestamp(operations: [CREATE])
    }`;
const library = new Neo4jGraphQL({ typeDefs, driver, features: { authorization: { key: "unused" } } });
const schema = await library.getSchema();
await library.checkNeo4jCompat();

async function as(sub, source) {
    const { data, errors } = await graphql({ schema, source, contextValue: { jwt: { sub } } });
    return errors?.[0].message ?? JSON.parse(JSON.stringify(data));
}

const create = (owner) => `mutation {
    createNotes(input: [{ owner: "${owner}", title: "of ${owner}", tags: [], due: "2031-05-06T07:08:09.123Z" }]) { notes { due written } }
}`;
const [note] = (await as("ann", create("ann"))).createNotes.notes;
assert.equal(note.due, "2031-05-06T07:08:09.123Z");
assert.ok(Date.parse(note.written) > 0);
await as("bob", create("bob"));
assert.equal(await as("bob", create("ann")), "Forbidden");

// the rule must not see the note that the filter leaves out
const ofAnn = 'where: { title: { eq: "of ann" } }';
const push = `mutation { updateNotes(${ofAnn}, update: { tags: { push: ["a"] } }) { notes { tags } } }`;
assert.deepEqual(await as("ann", push), { updateNotes: { notes: [{ tags: ["a"] }] } });
assert.equal(await as("bob", push), "Forbidden");
assert.deepEqual(await as("ann", `{ notes(${ofAnn}) { tags due } }`), { notes: [{ tags: ["a"], due: note.due }] });
assert.equal(await as("ann", "{ notes { title } }"), "Forbidden");

await driver.close();
console.log("all as expected");
