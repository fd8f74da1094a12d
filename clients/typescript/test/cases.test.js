/** Runs clients/cases.json, which TypeScriptTest copies beside this file. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import * as hedgerow from "hedgerow-client";
import { newGraph, proxied, running, token } from "./support.js";

const table = JSON.parse(readFileSync(new URL("cases.json", import.meta.url), "utf8"));
const literal = (text) => new Function(...Object.keys(hedgerow), `return (${text})`)(...Object.values(hedgerow));

async function loaded() {
    const graph = await newGraph(table.schema);
    await graph.query(table.data);
    return graph;
}

const values = await loaded();
for (const { cypher, typescript, typescriptParameter = typescript, parameter = true } of table.values) {
    test(`value ${cypher}`, async () => {
        const { rows } = await values.query(`${table.match} RETURN ${cypher} AS v, valueType(${cypher}) AS type`);
        assert.deepEqual(rows[0].v, literal(typescript));
        if (parameter) {
            const v = literal(typescriptParameter);
            assert.deepEqual((await values.query("RETURN $v AS v, valueType($v) AS type", { v })).rows, rows);
        }
    });
}

for (const [name, steps] of Object.entries(table.cases)) {
    test(name, async (context) => {
        let fault;
        // Elsewhere, a busy machine must not end the retries.
        const retryMs = steps.some((step) => step.fault === "lose all") ? 200 : undefined;
        const proxy = await proxied(context, { token: () => (fault === "wrong token" ? "wrong" : token), retryMs });
        proxy.instead = (request, response) => {
            if (request.url.endsWith("/renew")) {
                return false;
            } else if (fault === "lose one" || fault === "lose all") {
                fault = fault === "lose all" ? fault : undefined;
                return response.destroy();
            }
            return fault === "bad gateway" && response.writeHead(502).end("Bad Gateway");
        };
        const graph = proxy.db.graph((await loaded()).name);
        const control = new AbortController();
        const { signal } = control;
        const transactions = {};

        async function run(step) {
            if (step.in) {
                return (transactions[step.in] ??= await graph.transaction({ signal })).query(step.query);
            } else if (step.query) {
                return graph.query(step.query, {}, { at: step.at, signal: fault === "cancel" ? signal : undefined });
            } else if (step.commit) {
                return transactions[step.commit].commit();
            }
            return step.branch ? graph.createBranch(step.branch) : graph.merge(step.merge);
        }

        for (const step of steps) {
            fault = step.fault;
            const outcome = run(step).catch((error) => (step.error ? error : Promise.reject(error)));
            if (step.fault === "cancel") {
                await running(graph, (all) => all.some((each) => each.cypher === step.query));
                control.abort();
                await running(graph, (all) => all.length === 0);
            }
            const found = await outcome;
            assert.notEqual(fault, "lose one");
            if (step.error) {
                assert.ok(found instanceof hedgerow[step.error.class], found);
                assert.deepEqual({ class: found.name, code: found.code, tookEffect: found.tookEffect }, step.error);
            } else if (step.rows) {
                assert.deepEqual(found.rows.map(Object.values), step.rows);
            }
        }
    });
}
