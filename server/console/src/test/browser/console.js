/** Signs in, asks questions and looks around, as people do. */
import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:http";
import { SERVER_LINK, SERVER_TOKEN, SERVER_URL, api, checkView, context, end, link, page, step } from "./browser.js";
import { dataSteps } from "./data.js";

const SCRIPT_MAX = 300 * 1024;

/** Data that becomes an attack wherever a page takes it for HTML. */
const HOSTILE = '<img src=x onerror="window.attacked=1">';
const SCHEMA = `
node Supplier @description("${HOSTILE.replaceAll('"', "'")}") { @key(code)
    code: String
    name: String
    rating: I32? }
node Part { @key(code)
    code: String }
edge SUPPLIES: Supplier -> Part { price: F64? }`;
const QUERY = "// Suppliers\nMATCH (s:Supplier)-[r:SUPPLIES]->(p:Part) RETURN s, r, p, s.name ORDER BY s.code";

async function createGraph() {
    await api("POST", "/v1/graphs", { name: "supply", schema: SCHEMA });
    const suppliers = [
        ["S1", HOSTILE],
        [HOSTILE, "Nordform"],
        ["S3", "Ostfold"],
    ];
    const ops = suppliers.flatMap(([code, name]) => [
        { type: "Supplier", data: { code, name, rating: 4 } },
        { type: "Part", data: { code: `P-${name}` } },
        { edge: "SUPPLIES", from: code, to: `P-${name}`, data: { price: 7.5 } },
    ]);
    await api("POST", "/v1/graphs/supply/mutate", { ops, message: HOSTILE });
    const changed = { op: "merge", type: "Supplier", data: { code: "S3", rating: 2 } };
    await api("POST", "/v1/graphs/supply/mutate", { ops: [changed], message: "Recount" });
}

const editor = page.getByRole("textbox", { name: "Query" });

await step("the printed link signs in once", async () => {
    await page.goto(SERVER_LINK);
    await page.getByRole("button", { name: "Load the example" }).waitFor();
    const script = await page.evaluate(() =>
        performance
            .getEntriesByType("resource")
            .filter((each) => each.name.endsWith(".js"))
            .reduce((sum, each) => sum + each.encodedBodySize, 0),
    );
    assert.ok(!page.url().includes("code"), page.url());
    assert.ok(script > 10_000 && script < SCRIPT_MAX, `the first page loads ${script} bytes of scripts`);
});

await step("what another port receives is no credential", async () => {
    const other = createServer((_, response) => response.end()).listen(0, new URL(SERVER_URL).hostname);
    await once(other, "listening");
    const tab = await context.newPage();
    const visit = once(other, "request");
    await tab.goto(`http://${new URL(SERVER_URL).hostname}:${other.address().port}/`);
    const [{ headers }] = await visit;
    other.close();
    other.closeAllConnections();
    assert.equal(await tab.evaluate(() => localStorage.length), 0);

    const [, name, value] = /^hedgerow-(\w+)=(\w+)$/.exec(headers.cookie);
    const forged = [{}, { "Hedgerow-Session": `${name}.` }, { Authorization: `Bearer ${value}` }];
    for (const more of forged) {
        for (const [method, path] of [
            ["POST", "/v1/tokens"],
            ["GET", "/v1/graphs"],
            ["GET", "/v1/events"],
            ["GET", "/v1/graphs/g/export"],
        ]) {
            const { status } = await fetch(link(path), {
                method,
                headers: {
                    Cookie: headers.cookie,
                    "Sec-Fetch-Site": "same-origin",
                    "Content-Type": "application/json",
                    ...more,
                },
                body: method === "POST" ? JSON.stringify({ name: "stolen", right: "administer" }) : null,
            });
            assert.equal(status, 401, `${method} ${path}`);
        }
    }

    // another tab of the console has the session, also by the address that an identity provider returns to
    await tab.addInitScript(() => {
        // a page without events polls, so only the worker tells whether its stream was accepted
        window.SharedWorker = class extends SharedWorker {
            constructor(...given) {
                super(...given);
                this.port.addEventListener("message", ({ data }) => data.live && console.log("live"));
            }
        };
    });
    const live = tab.waitForEvent("console", (message) => message.text() === "live");
    await tab.goto(link("/#session=0.forged"));
    await tab.getByRole("button", { name: "Load the example" }).waitFor();
    await live;
    const secret = await tab.evaluate(() => localStorage.getItem("hedgerow:session"));
    await tab.evaluate(() => localStorage.clear());
    await tab.goto("about:blank");
    await tab.goto(link(`/#session=${secret}`));
    await tab.getByRole("button", { name: "Load the example" }).waitFor();
    assert.equal(tab.url(), link("/"));
    await tab.close();
});

await step("the example is loaded by a click", async () => {
    await page.getByRole("button", { name: "Load the example" }).click();
    await page.getByText("Airports and flights of 2008").waitFor();
    await page.getByText("5,366").waitFor();
});

await createGraph();

await step("a query is completed, checked and run", async () => {
    await page.goto(link("/g/supply/query"));
    await editor.click();
    await page.keyboard.press("Control+A");
    await page.keyboard.type("MATCH (s:Sup");
    await page.getByRole("option", { name: /Supplier/ }).click();
    await page.keyboard.type(") RETURN s.nmae");
    await page.locator(".cm-lintRange-error", { hasText: "nmae" }).waitFor();
    await page.keyboard.press("Control+Enter");
    await page.getByRole("alert").getByText("did you mean `name`").waitFor();
    await page.keyboard.press("Control+A");
    await page.keyboard.insertText(QUERY);
    await page.keyboard.press("Control+Enter");
    await page.getByText("3 rows").waitFor();
    await page.getByRole("img", { name: "6 nodes, 3 relationships" }).waitFor();
});

await step("a node shows its relationships and history", async () => {
    await page.getByRole("region", { name: "Rows" }).getByRole("button", { name: "Ostfold", exact: true }).click();
    const node = page.getByRole("complementary", { name: "Node" });
    await node.getByText("Recount").waitFor();
    await node.getByText("→ SUPPLIES").waitFor();
    await node.getByRole("link", { name: "Open the page of the node" }).click();
    await page.getByRole("heading", { name: "Ostfold" }).waitFor();
    assert.match(page.url(), /\/g\/supply\/node\/Supplier\/S3/);
    await page.getByText("Recount").waitFor();
});

await step("a link opens the same commit and query", async () => {
    await page.goBack();
    await page.getByText("3 rows").waitFor();
    await page.getByRole("button", { name: "Copy link" }).click();
    const copied = await page.evaluate(() => navigator.clipboard.readText());
    assert.match(copied, /at=co_/);
    await api("POST", "/v1/graphs/supply/mutate", { ops: [{ op: "delete", type: "Supplier", data: { code: "S3" } }] });
    const other = await context.newPage();
    await other.goto(copied);
    await other.getByText("3 rows").waitFor();
    await other.close();
});

await step("text from data is never HTML", async () => {
    const name = encodeURIComponent(HOSTILE);
    const query = encodeURIComponent("MATCH (s:Supplier) RETURN s, s.name");
    for (const path of [
        "/g/supply",
        "/g/supply/history",
        "/g/supply/data/Supplier",
        "/g/supply/schema?show=text",
        `/g/supply/node/Supplier/${name}`,
        "/g/supply/node/Supplier/S1",
        `/g/${name}`,
        `/g/supply/query?show=table#q=${query}`,
    ]) {
        await page.goto(link(path));
        await page.getByRole("main").getByText("<img src=x").first().waitFor();
        assert.equal(await page.locator("img, script:not([src])").count(), 0, path);
    }
    assert.equal(await page.evaluate(() => window.attacked), undefined);
});

await step("an operation shows the time of its steps", async () => {
    const { text } = await api("GET", "/v1/graphs/supply/schema");
    // A new property alone needs no step, but a rule for stored rows does.
    const schema = text.replace("rating: I32?", "rating: I32?\n    city: String?\n    @range(rating, -1000..1000)");
    const { operation } = await api("POST", "/v1/graphs/supply/schema/apply", { schema });
    await page.goto(link(`/operations/${operation.id}`));
    await page.getByRole("listitem").filter({ hasText: "done" }).first().waitFor();
});

await step("a schema change shows its plan with the rows that prevent it", async () => {
    const { text } = await api("GET", "/v1/graphs/supply/schema");
    await page.goto(link("/g/supply/schema"));
    await page.getByRole("button", { name: "Change", exact: true }).click();
    const dialog = page.getByRole("dialog");
    await dialog.getByLabel("New schema").fill(text.replace("city: String?", "city: String"));
    await dialog.getByRole("button", { name: "Show the plan" }).click();
    await dialog.getByRole("row").filter({ hasText: "checked" }).waitFor();
    await dialog.getByText("`city` has no value").first().waitFor();
    await dialog.getByLabel("New schema").fill(text.replace("city: String?", ""));
    await dialog.getByRole("button", { name: "Show the plan" }).click();
    await dialog.getByRole("row").filter({ hasText: "soft drop" }).waitFor();
    await dialog.getByRole("button", { name: "Apply" }).click();
    await page.getByRole("listitem").filter({ hasText: "done" }).first().waitFor();
});

await step("a relationship type and its property are added on a branch", async () => {
    await api("POST", "/v1/graphs/supply/branches", { name: "audits" });
    await page.goto(link("/g/supply/schema?at=audits"));
    const dialog = page.getByRole("dialog");
    await page.getByRole("button", { name: "Add relationship" }).click();
    await dialog.getByLabel("Name").fill("Audits");
    await dialog.getByRole("button", { name: "Add" }).click();
    await dialog.waitFor({ state: "detached" });
    await page.getByRole("button", { name: "Add property" }).click();
    await dialog.getByLabel("Name").fill("passed");
    await dialog.getByLabel("Value type").selectOption("Bool");
    await dialog.getByRole("button", { name: "Add" }).click();
    await page.locator("#type-Audits").getByText("Bool?").waitFor();
    assert.doesNotMatch((await api("GET", "/v1/graphs/supply/schema")).text, /Audits/);
    await api("DELETE", "/v1/graphs/supply/branches/audits");
});

await step("a schedule of a graph can be paused", async () => {
    await api("PUT", "/v1/graphs/supply/schedules/leap", { action: "warm", cron: "0 3 29 2 *" });
    await page.goto(link("/operations"));
    await page.getByRole("main").getByRole("combobox", { name: "Graph" }).selectOption("supply");
    const schedules = page.getByRole("region", { name: "Schedules" });
    await schedules.getByRole("button", { name: "Pause" }).click();
    await schedules.getByRole("cell", { name: "paused" }).waitFor();
});

await step("every view is accessible in both themes and fits a phone", async () => {
    const views = {
        graphs: ["/", "supply"],
        operations: ["/operations", "apply-schema"],
        fleet: ["/fleet", "attached"],
        queries: ["/queries", "MATCH (s:Supplier)"],
        tables: ["/tables", "hedgerow-instances"],
        table: ["/tables/hedgerow-instances", "partition"],
        access: ["/access", "administer"],
        overview: ["/g/supply", "Recount"],
        history: ["/g/supply/history", "Recount"],
        schema: ["/g/supply/schema", "Part"],
        node: ["/g/supply/node/Supplier/S1", "price"],
        query: [`/g/supply/query#q=${encodeURIComponent(QUERY)}`, "2 rows"],
    };
    for (const [name, [path, text]] of Object.entries(views)) {
        await page.goto(link(path));
        await page.getByRole("main").getByText(text).filter({ visible: true }).first().waitFor();
        await checkView(name);
    }
});

await step("a result of a million rows keeps the page small and ends its query", async () => {
    const query = "UNWIND range(1, 1000) AS a UNWIND range(1, 1000) AS b RETURN a, b, 'row ' + toString(a * b) AS text";
    await page.goto(link(`/g/supply/query#q=${encodeURIComponent(query)}`));
    await page.getByText(/first 10,000 rows/i).waitFor();
    const {
        totalSize,
        embedderHeapUsedSize = 0,
        backingStorageSize = 0,
    } = await (await context.newCDPSession(page)).send("Runtime.getHeapUsage");
    const megabytes = Math.round((totalSize + embedderHeapUsedSize + backingStorageSize) / 1e6);
    console.log(`  the heaps of the page have ${megabytes} MB`);
    assert.ok(megabytes < 200);
    assert.deepEqual((await api("GET", "/v1/running-queries")).queries, []);
});

await dataSteps();
await step("fleet, tables and audit log are offered only once they are in use", async () => {
    const places = page.getByRole("navigation").getByRole("link", { name: /^(Fleet|Tables|Audit log)$/ });
    const expect = async (...names) => {
        await page.goto(link("/access"));
        await places.filter({ hasText: names.at(-1) }).waitFor();
        await page.getByRole("heading", { name: /^Access keys/ }).waitFor();
        assert.deepEqual(await places.allTextContents(), names);
    };
    assert.deepEqual(await places.allTextContents(), []);
    await api("POST", "/v1/keys", { name: "shop" });
    await expect("Tables");
    await api("POST", "/v1/users", { name: "ida", password: "a long password" });
    await expect("Tables", "Audit log");
});

await step("the side bar asks nothing that the administrator of one graph may not", async () => {
    await api("POST", "/v1/policy", { text: "rules: [{id: own, user: ida, graphs: [supply], actions: [administer]}]" });
    const { token } = await api("POST", "/v1/sign-in", { user: "ida", password: "a long password" });
    const other = await context.browser().newPage({ extraHTTPHeaders: { Authorization: `Bearer ${token}` } });
    const asked = [];
    other.on("request", (request) => /v1\/(cells|tables|keys)/.test(request.url()) && asked.push(request.url()));
    await other.goto(link("/"));
    await other.getByRole("main").getByText("supply").first().waitFor();
    await other.close();
    assert.deepEqual(asked, []);
});

await step("a token is shown once, and revoked", async () => {
    await page.goto(link("/access"));
    await page.getByRole("button", { name: "Create a token" }).click();
    await page.getByLabel("Name, which commits record").fill("robin");
    await page.getByRole("button", { name: "Create", exact: true }).click();
    const secret = await page.getByRole("dialog").getByText(/^hg_/).textContent();
    assert.equal((await api("GET", "/v1/tokens/self", undefined, secret)).name, "robin");
    await page.getByRole("button", { name: "Done" }).click();
    await page.getByText(secret).waitFor({ state: "detached" });
    await page.getByRole("button", { name: "Revoke robin" }).click();
    await page.getByRole("button", { name: "Revoke", exact: true }).click();
    await page.getByRole("button", { name: "Revoke robin" }).waitFor({ state: "hidden" });
    await assert.rejects(api("GET", "/v1/tokens/self", undefined, secret));
});

await step("a slow query shows its plan", async () => {
    await page.getByRole("link", { name: "Query statistics" }).click();
    await page
        .getByRole("button", { name: /MATCH \(s:Supplier\)-/ })
        .first()
        .click();
    await page.getByText("Last plan").waitFor();
    await page.getByText("NodeScan").first().waitFor();
});

await step("the search leads to nodes by keyboard", async () => {
    await page.goto(link("/g/supply"));
    await page.getByText("Begin with a query").waitFor();
    await page.keyboard.press("Control+K");
    await page.keyboard.type("nordf");
    await page.getByRole("option", { name: "Nordform Supplier" }).waitFor();
    await page.keyboard.press("Enter");
    await page.getByRole("heading", { name: "Nordform" }).waitFor();
});

await step("the search finds words in a full-text index, and marks them", async () => {
    await api("POST", "/v1/graphs", {
        name: "notes",
        schema: "node Note { code: String @key  body: String @index(text) }",
    });
    const ops = [{ type: "Note", data: { code: "N1", body: `${HOSTILE} hedges shelter birds` } }];
    await api("POST", "/v1/graphs/notes/mutate", { ops });
    await page.goto(link("/g/notes"));
    await page.getByText("Begin with a query").waitFor();
    await page.keyboard.press("Control+K");
    await page.keyboard.type("birds shelter");
    const marks = page.getByRole("option", { name: "hedges shelter birds" }).locator("mark");
    await marks.first().waitFor();
    assert.deepEqual(await marks.allTextContents(), ["shelter", "birds"]);
    await page.keyboard.press("Enter");
    await page.waitForURL(/N1/);
    await page.goto(link("/g/supply"));
    await api("DELETE", "/v1/graphs/notes");
});

await step("a stored query runs by its name, with typed parameters", async () => {
    await api("PUT", "/v1/graphs/supply/stored-queries/weekday", {
        cypher: "RETURN $day.dayOfWeek * 111 AS number",
        types: { day: "Date" },
    });
    await page.goto(link("/g/supply"));
    await page.getByRole("heading", { name: "supply" }).first().waitFor();
    await page.keyboard.press("Control+K");
    await page.keyboard.type("weekday");
    await page.getByRole("option", { name: "weekday" }).click();
    await page.getByLabel("$day: Date").fill("2026-01-31");
    await page.getByRole("button", { name: "Run", exact: true }).click();
    await page.getByRole("cell", { name: "666" }).waitFor();
    await page.getByRole("button", { name: "Close", exact: true }).click();
});

await step("an ended session loses nothing that was typed", async () => {
    await page.goto(link("/g/supply/query"));
    await editor.click();
    await page.keyboard.press("Control+A");
    await page.keyboard.insertText("RETURN 41 + 1 AS answer");
    await context.clearCookies();
    await page.keyboard.press("Control+Enter");
    await page.getByRole("heading", { name: "Your session has ended" }).waitFor();
    await page.getByLabel("Access token").fill("hg_wrong");
    await page.getByRole("button", { name: "Sign in" }).click();
    await page.getByText("Unknown access token").waitFor();
    await page.getByLabel("Access token").fill(SERVER_TOKEN);
    await page.getByRole("button", { name: "Sign in" }).click();
    await page.getByRole("heading", { name: "Your session has ended" }).waitFor({ state: "hidden" });
    await editor.click();
    await page.keyboard.press("Control+Enter");
    await page.getByRole("region", { name: "Rows" }).getByText("42").waitFor();
});

await step("a signed-out browser sees nothing", async () => {
    await page.getByRole("button", { name: "Sign out" }).click();
    await page.getByRole("heading", { name: "Sign in to Hedgerow" }).waitFor();
    await checkView("sign-in");
    await page.goto(SERVER_LINK);
    await page.getByText("The sign-in link was already used").waitFor();
});

await end();
