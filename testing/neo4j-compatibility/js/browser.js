// Neo4j's driver in Chromium, over WebSocket: the current one, and that of Bolt 4.4, which neovis.js bundles.
import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { chromium } from "playwright-core";

const { NEO4J_URI, NEO4J_USERNAME, NEO4J_PASSWORD, PATH } = process.env;
const executablePath = ["chromium", "chromium-browser", "google-chrome"]
    .flatMap((name) => PATH.split(":").map((folder) => `${folder}/${name}`))
    .find(existsSync);
// the pages come from no server, so the browser would take them for public ones that reach into a private network
const browser = await chromium.launch({ executablePath, args: ["--no-sandbox", "--disable-features=LocalNetworkAccessChecks"] });

async function inPage(origin, library) {
    const page = await browser.newPage();
    await page.route(origin + "/", (route) => route.fulfill({ contentType: "text/html", body: "" }));
    await page.goto(origin);
    await page.addScriptTag({ path: `js/node_modules/${library}/lib/browser/neo4j-web.min.js` });
    return page.evaluate(
        async ([uri, user, password]) => {
            const session = neo4j.driver(uri, neo4j.auth.basic(user, password)).session();
            try {
                const text = "é".repeat(300_000);
                const cypher = "CREATE p = (a:A {text: $text})-[r:R {at: datetime('2031-05-06T07:08+02:00')}]->(:B) RETURN a, r, p";
                const [created] = (await session.run(cypher, { text })).records;
                const many = await session.run("UNWIND range(1, 5000) AS i RETURN i");
                const home = await session.run("SHOW DATABASES WHERE home");
                return [
                    created.get("a").properties.text === text,
                    created.get("r").properties.at.toString(),
                    created.get("p").end.labels[0],
                    many.records.length,
                    home.records[0].get("name"),
                ];
            } catch (error) {
                return error.code;
            }
        },
        [NEO4J_URI, NEO4J_USERNAME, NEO4J_PASSWORD],
    );
}

for (const library of ["neo4j-driver", "neo4j-driver-4"]) {
    assert.deepEqual(await inPage("http://localhost:8080", library), [true, "2031-05-06T07:08:00+02:00", "B", 5000, NEO4J_USERNAME]);
}
assert.equal(await inPage("http://localhost:8081", "neo4j-driver"), "ServiceUnavailable");
await browser.close();
console.log("all as expected");
