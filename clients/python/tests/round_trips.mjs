/**
 * Reads the rows of a query with the TypeScript client, and prints them as JSON Lines for `test_round_trips.py`. Each
 * value must also find its row as a parameter.
 */
import { deepStrictEqual } from "node:assert";

const [client, name, cypher] = process.argv.slice(2);
const { connect, Point, TypedValue } = await import(client);
const db = await connect(process.env.HEDGEROW_URL, { token: process.env.HEDGEROW_TOKEN });
const graph = db.graph(name);
const { rows } = await graph.query(cypher);

function plain(_, value) {
    if (typeof value === "bigint") {
        return JSON.rawJSON(`${value}`);
    } else if (value instanceof TypedValue) {
        return value.text;
    } else if (value instanceof Point) {
        return [value.srid, ...value.coordinates];
    }
    return value instanceof Uint8Array ? value.toBase64() : value;
}

const labelled = await graph.query("MATCH (n) RETURN labels(n)[0] AS label, collect(n {.id, .v}) AS own");
const searches = labelled.rows.map(async ({ label, own }) => {
    const missed = `UNWIND $own AS row WITH row WHERE NOT EXISTS { (:${label} {id: row.id, v: row.v}) } RETURN row`;
    deepStrictEqual((await graph.query(missed, { own })).rows, []);
});
await Promise.all(searches);
for (const row of rows) {
    console.log(JSON.stringify(row, plain));
}
