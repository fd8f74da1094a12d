/** The server of the tests, from HEDGEROW_URL and HEDGEROW_TOKEN, and a proxy that injects faults. */
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { createServer, request } from "node:http";
import { setTimeout } from "node:timers/promises";
import { connect } from "hedgerow-client";

export const { HEDGEROW_URL: url, HEDGEROW_TOKEN: token } = process.env;
export const db = await connect(url, { token });
export const newGraph = (schema) => db.createGraph(`g${randomUUID().slice(0, 8)}`, { schema });

/** Polls until the running queries of a graph satisfy the condition. */
export async function running(graph, condition) {
    for (const deadline = Date.now() + 20_000; ; await setTimeout(5)) {
        const all = (await db.request("GET", "/v1/running-queries")).queries;
        const own = all.filter((each) => each.graph === graph.name);
        if (condition(own)) {
            return;
        }
        if (Date.now() > deadline) {
            throw new Error(`Unexpected running queries: ${JSON.stringify(own)}`);
        }
    }
}

/**
 * A client behind a proxy, which the end of the test closes. The proxy awaits `before(request)`, passes the request on,
 * and forwards the response unless `instead(request, response)` returns true. It never closes a connection to the
 * server, so only a cancellation ends a query.
 */
export async function proxied(test, options = {}) {
    const proxy = { before() {}, instead() {} };
    const server = createServer(async (incoming, outgoing) => {
        await proxy.before(incoming);
        const { method, headers } = incoming;
        const passed = request(url + incoming.url, { method, headers }, (response) => {
            if (!proxy.instead(incoming, outgoing)) {
                outgoing.writeHead(response.statusCode, response.headers);
                response.on("data", (chunk) => outgoing.write(chunk)).on("end", () => outgoing.end());
            }
            response.resume();
        });
        incoming.pipe(passed);
    });
    await once(server.listen(0, "127.0.0.1"), "listening");
    proxy.close = () => server.close().closeAllConnections();
    test.after(proxy.close);
    proxy.url = `http://127.0.0.1:${server.address().port}`;
    proxy.db = await connect(proxy.url, { token, ...options });
    return proxy;
}
