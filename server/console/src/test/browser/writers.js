/** Values and edits under a second writer, a delayed answer, a lost answer, a double click and a change of user. */
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { SERVER_LINK, SERVER_TOKEN, SERVER_URL, api, context, end, link, page, picture, step } from "./browser.js";

const BIG = "1234567890123456789";
const SCHEMA = `
node Customer { ref: I64 @key  name: String  city: String?  vip: Bool?  credit: I64?  more: Json? }
edge Knows: Customer -> Customer { @key(since) since: I64  weight: I64? }`;
const ROWS = `CREATE (a:Customer {ref: 9007199254740995, name: 'Ada', city: 'Paris', vip: true, credit: 1}),
    (b:Customer {ref: 9007199254740996, name: 'Bob', city: 'Bonn', vip: false, credit: 2}),
    (a)-[:Knows {since: 2020, weight: 1}]->(b)`;

let graphs = 0;

/** A new graph with two customers. `ask` runs a query as a second writer. */
async function shop(kind = "typed") {
    const name = `shop${++graphs}`;
    const path = `/v1/graphs/${name}`;
    await api("POST", "/v1/graphs", { name, schema: kind === "typed" ? SCHEMA : undefined });
    const ask = async (cypher, at) => (await api("POST", `${path}/query`, { cypher, at })).rows;
    await ask(ROWS);
    return {
        name,
        path,
        ask,
        open: (view) => page.goto(link(`/g/${name}/${view}`)),
        branch: () => api("POST", `${path}/branches`, { name: "b" }),
        commits: async (on = "main") => (await api("GET", `${path}/log?on=${on}`)).commits.length,
    };
}

const query = (cypher, options = "") => `query?show=table${options}#q=${encodeURIComponent(cypher)}`;
const button = (name) => page.getByRole("button", { name });
const editor = page.getByRole("textbox", { name: "Query" });
const table = page.getByRole("region", { name: "Rows", exact: true });
const grid = page.getByRole("grid");
const bar = page.getByRole("form", { name: "Changes" });
const row = (name) => grid.getByRole("row").filter({ hasText: name });

async function cell(of, column) {
    await of.first().waitFor();
    const names = await grid.locator("th > button").allTextContents();
    return of.first().locator(`[data-cell$=" ${names.indexOf(column)}"]`);
}

async function type(of, column, text, last = "Enter") {
    await (await cell(of, column)).dblclick();
    await grid.locator("td.editing").waitFor();
    await page.keyboard.press("Control+A");
    await page.keyboard.insertText(text);
    await page.keyboard.press(last);
}

async function write(cypher) {
    await editor.click();
    await page.keyboard.press("Control+A");
    await page.keyboard.insertText(cypher);
}

async function exported(format) {
    const download = page.waitForEvent("download");
    await button("Export").click();
    await page.getByRole("option", { name: format }).click();
    return readFile(await (await download).path(), "utf8");
}

const isWrite = (request) =>
    /\/(mutate|resolutions|run)\b/.test(request.url()) ||
    (/\/query\?/.test(request.url()) && /\b(CREATE|SET) /.test(request.postData()));

/** Lets the server handle the next write, and keeps its answer. Returns how to deliver or lose that. */
async function holdAnswer() {
    const held = Promise.withResolvers();
    let isTaken = false;
    await page.route("**/v1/graphs/**", async (route) => {
        if (isTaken || !isWrite(route.request())) {
            return route.fallback();
        }
        isTaken = true;
        const response = await route.fetch({ headers: { ...route.request().headers(), Origin: SERVER_URL } });
        assert.ok(response.ok(), await response.text());
        return held.resolve({
            deliver: () => route.fulfill({ response }),
            lose: () => route.abort(),
            replace: (other) => route.fulfill(other),
        });
    });
    return () => held.promise;
}

/** Advances the clock of the page until it repeats its write. */
async function skipToRetry() {
    const repeated = page.waitForRequest(isWrite);
    while (!(await Promise.race([repeated, page.waitForTimeout(50)]))) {
        await page.clock.fastForward(1500);
    }
}

async function signIn(user, secret, on = page) {
    await on.getByLabel("User name").fill(user);
    await on.getByLabel("Password, or an access token").fill(secret);
    await on.getByRole("button", { name: "Sign in", exact: true }).click();
}

const kept = () => page.evaluate(() => JSON.stringify([{ ...localStorage }, { ...sessionStorage }, location.href]));

/** Each way to write a value: `fill` types BIG and returns the button that sends it; `done` waits for the end. */
const FORMS = {
    cell: {
        fill: async ({ open }) => {
            await open("data/Customer");
            await type(row("Ada"), "credit", BIG);
            return button("Commit to main");
        },
        done: () => bar.waitFor({ state: "detached" }),
    },
    parameter: {
        fill: async ({ open }) => {
            await open(query("MATCH (c:Customer {ref: $ref}) SET c.credit = c.credit - 1 + $credit"));
            await page.getByLabel("$ref").fill("9007199254740995");
            await page.getByLabel("$credit").fill(BIG);
            return button(/^Run/);
        },
        done: () => page.getByText(/~1|Committed once/).waitFor(),
    },
    "stored query": {
        fill: async ({ path, open }) => {
            await api("PUT", `${path}/stored-queries/raise`, {
                cypher: "MATCH (c:Customer {name: 'Ada'}) SET c.credit = c.credit - 1 + $credit",
                types: { credit: "I64" },
                kind: "mutation",
            });
            await open("history");
            await button(/^Find or run/).click();
            await page.getByRole("option", { name: "raise" }).click();
            await page.getByLabel("$credit: I64").fill("abc");
            assert.ok(await button("Run").last().isDisabled());
            await page.getByLabel("$credit: I64").fill(BIG);
            return button("Run").last();
        },
        done: () => page.getByRole("dialog").getByText("1 updated").waitFor(),
    },
    correction: {
        at: "b",
        fill: async ({ path, ask, branch, open }) => {
            await branch();
            await ask("MATCH (c {name: 'Ada'}) SET c.credit = 5", "b");
            await api("POST", `${path}/reviews`, { from: "b" });
            await open("reviews/1");
            await page.locator(".editable").click();
            await page.getByLabel("credit on b").fill("1.5");
            await page.getByText("The value must be an integer, got '1.5'").waitFor();
            assert.ok(await button(/^Save/).isDisabled());
            await page.getByLabel("credit on b").fill(BIG);
            return button(/^Save/);
        },
        done: () => page.locator(".editable", { hasText: BIG }).waitFor(),
    },
};

/** What happens between the click and its answer. */
const TROUBLES = {
    "a lost answer": async (send) => {
        const answer = await holdAnswer();
        await send.click();
        await (await answer()).lose();
        await skipToRetry();
    },
    "a proxy's error": async (send) => {
        const answer = await holdAnswer();
        await send.click();
        await (await answer()).replace({ status: 504, contentType: "text/html", body: "<h1>Timeout</h1>" });
        await skipToRetry();
    },
    "a double click and a delayed answer": async (send) => {
        const answer = await holdAnswer();
        await send.dblclick();
        await (await answer()).deliver();
    },
};

await page.clock.install();
await page.goto(SERVER_LINK);
await button("Sign out").waitFor();

for (const [index, [form, { at = "main", fill, done }]] of Object.entries(FORMS).entries()) {
    for (const [other, [trouble, suffer]] of Object.entries(TROUBLES).entries()) {
        if (trouble.includes("proxy") && index > 0) {
            // all forms share the code for it
            continue;
        }
        const kind = (index + Math.floor(other / 2)) % 2 ? "typed" : "open";
        await step(`a ${form} writes its exact value once in a graph that is ${kind}, with ${trouble}`, async () => {
            const graph = await shop(kind);
            const send = await fill(graph);
            await graph.ask("MATCH (c {name: 'Bob'}) SET c.credit = 3", at);
            const before = await graph.commits(at);
            await suffer(send);
            await done();
            await page.unrouteAll();
            const credits = await graph.ask("MATCH (c:Customer) RETURN toString(c.credit) ORDER BY c.name", at);
            assert.deepEqual([credits, await graph.commits(at)], [[[BIG], ["3"]], before + 1]);
        });
    }
}

await step("an open editor stays with its row, and with the value that the user saw", async () => {
    const { ask, open } = await shop();
    await open("data/Customer");
    await (await cell(row("Bonn"), "city")).click();
    await page.keyboard.type("Ham");
    await ask("MATCH (c {name: 'Bob'}) SET c.city = 'Kiel' CREATE (:Customer {ref: 1, name: 'Zoe'})");
    await page.getByText("1 to 3 of 3").waitFor();
    await page.keyboard.type("burg");
    await page.keyboard.press("Control+Enter");
    await button("yours Hamburg").click();
    await button("Commit to main").click();
    await bar.waitFor({ state: "detached" });
    assert.deepEqual(await ask("MATCH (c) RETURN c.city ORDER BY c.name"), [["Paris"], ["Hamburg"], [null]]);
});

await step("a commit removes only its own edits, and a reload settles its lost answer", async () => {
    const { ask, open } = await shop("open");
    await open("data/Customer");
    await button("Add a row").click();
    await type(grid.locator("tr.added"), "name", "Fay");
    const answer = await holdAnswer();
    await button("Commit to main").click();
    await answer();
    await type(row("Bonn"), "city", "Ulm");
    assert.equal(await (await cell(grid.locator("tr.added"), "city")).getAttribute("aria-readonly"), "true");
    await page.reload();
    await bar.getByText("1 changed row").waitFor();
    await page.unrouteAll();
    await type(row("Fay"), "city", "Hof");
    await button("Commit to main").click();
    await bar.waitFor({ state: "detached" });
    assert.deepEqual(await ask("MATCH (c) RETURN c.city ORDER BY c.name"), [["Paris"], ["Ulm"], ["Hof"]]);
});

await step("a node is one row under all its labels, and its deletion sees what others have added", async () => {
    const { ask, open } = await shop("open");
    await ask("MATCH (c {name: 'Ada'}) SET c:Person, c.constructor = 'Ferrari'");
    await open("data/Person");
    await type(row("Ada"), "city", "Ulm");
    await open("data/Customer");
    await row("Ulm").getByText("Ferrari").waitFor();
    await (await cell(row("Bonn"), "city")).press("Delete");
    await ask("MATCH (c {name: 'Bob'}) SET c.constructor = 'Lotus'");
    await button("Commit to main").click();
    await button("now Lotus").click();
    await row("Ada").getByRole("button", { name: /^Undo/ }).dblclick();
    await bar.waitFor({ state: "detached" });
});

await step("the review of a protected branch's edits is opened after a reload", async () => {
    const { path, open } = await shop();
    await api("PUT", `${path}/branches/main`, { protected: true });
    await open("data/Customer");
    await type(row("Ada"), "city", "Ulm");
    const asked = Promise.withResolvers();
    await page.route("**/reviews", asked.resolve, { times: 1 });
    await button("Open a review").click();
    await asked.promise;
    await page.reload();
    await button("Merge 1 change").waitFor();
});

await step("a write runs once after a slow double click or a cut answer, and outlasts its view", async () => {
    const { ask, open } = await shop();
    await open(query("// create user credit\nMATCH (c:Customer) SET c.credit = c.credit + 10 RETURN 1"));
    await button(/^Run/).click();
    await page.getByText("~2").waitFor();
    await page.mouse.down({ clickCount: 2 });
    await page.mouse.up({ clickCount: 2 });
    const answer = await holdAnswer();
    await editor.press("Control+Enter");
    const { replace } = await answer();
    await page.getByRole("link", { name: "History" }).click();
    await page.getByRole("link", { name: "Query", exact: true }).click();
    await button("Stop").waitFor();
    await replace({ contentType: "application/x-ndjson", body: "" });
    await page.getByText("Committed once").waitFor();
    await page.unrouteAll();
    assert.deepEqual(await ask("MATCH (c) RETURN c.credit ORDER BY c.name"), [[21], [22]]);
    await editor.getByText("RETURN").waitFor();
});

await step("cells know their types, and a deletion says what it takes", async () => {
    const { path, ask, open } = await shop();
    await open("data/Customer#where.vip=t");
    await page.getByText("Not applied. The value must be true or false, got 't'").waitFor();
    await (await cell(row("Bonn"), "vip")).click();
    await page.keyboard.type("true");
    await page.keyboard.press("Enter");
    const more = `{"a":{"$date":"x"},"b":${BIG}${BIG},"c":0.${BIG}${BIG}}`;
    await type(row("Bonn"), "more", more);
    await type(row("Bonn"), "credit", "9223372036854775808");
    await bar.getByText("1 row to correct first").waitFor();
    await page.keyboard.press("Delete");
    await bar.getByText("This also deletes 1 relationship").waitFor();
    await button("Undo the changes of row 2").click();
    await api("POST", `${path}/schema/apply`, { schema: SCHEMA.replace("credit: I64?", "") });
    await bar.getByText("The graph no longer has Customer.credit").waitFor();
    await button("Discard these values").click();
    await page.route(/\/(release|query)\?/, (route) => setTimeout(() => route.fallback(), 200));
    await button("Commit to main").click();
    await bar.waitFor({ state: "detached" });
    // the edits go only when the grid has their values, however slow the answers are
    assert.equal(await (await cell(row("Bonn"), "vip")).textContent(), "true");
    await page.unrouteAll({ behavior: "wait" });
    assert.deepEqual(await ask("MATCH (c {name: 'Bob'}) RETURN c.vip"), [[true]]);
    await (await cell(row("Bonn"), "more")).dblclick();
    assert.equal(await grid.getByRole("textbox", { name: "more", exact: true }).inputValue(), more);
});

await step(
    "a correction keeps line breaks and finds a keyed relationship, and a conflict takes an exact value",
    async () => {
        const { path, ask, branch, open } = await shop();
        await branch();
        await ask("MATCH (a)-[k]->(b) SET a.city = 'One\\r\\nTwo', k.weight = 2, b.credit = 9007199254740993", "b");
        await ask("MATCH (b {name: 'Bob'}) SET b.credit = 9223372036854775806");
        await api("POST", `${path}/reviews`, { from: "b" });
        await open("reviews/1");
        const conflict = page.getByRole("group", { name: /^Conflict/ });
        await conflict.getByText("9223372036854775806").waitFor();
        await conflict.getByRole("button", { name: "9007199254740993" }).click();
        await page.keyboard.press("Enter");
        await page.locator(".decided", { hasText: "9007199254740993" }).click();
        await button("Other value").click();
        await page.getByRole("textbox", { name: "Other value" }).fill("abc");
        assert.ok(await button(/^Resolve/).isDisabled());
        await page.getByRole("textbox", { name: "Other value" }).fill(BIG);
        await page.keyboard.press("Enter");
        await page.locator(".decided", { hasText: BIG }).waitFor();
        for (const [name, text] of [
            ["city", "."],
            ["weight", "0"],
        ]) {
            await page.locator(".change-row", { hasText: name }).locator(".editable").click();
            await page.keyboard.type(text);
            await page.keyboard.press("Enter");
            await page.getByLabel(`${name} on b`).waitFor({ state: "detached" });
        }
        await page.locator(".editable", { hasText: "20" }).waitFor();
        await button(/^Merge \d changes/).click();
        await button("Undo").waitFor();
        const merged = await ask("MATCH (a)-[k]->(b) RETURN a.city, k.weight, toString(b.credit)");
        assert.deepEqual(merged, [["One\r\nTwo.", 20, BIG]]);
    },
);

await step("a result keeps its tab, its commit, its parameters and its numbers", async () => {
    const { ask, branch, open } = await shop();
    await branch();
    await ask("MATCH (c {name: 'Ada'}) SET c.city = 'Lima'", "b");
    await open(
        query(
            "UNWIND range(0, $more) AS i MATCH (c {name: $name}) RETURN c.city AS city, [c.ref, 6 / $f] AS n",
            "&at=b",
        ),
    );
    await page.getByLabel("$more").fill("10000");
    await page.getByLabel("$name").fill("Ada");
    await page.getByLabel("$f").fill("2.0");
    await button(/^Run/).click();
    await page.getByText("First 10,000 rows").waitFor();
    await table.getByText("[9007199254740995,3.0]").first().waitFor();
    await ask("MATCH (c {name: 'Ada'}) SET c.city = 'Oslo'", "b");
    assert.equal(await exported(/^JSON/), '{"city":"Lima","n":[9007199254740995,3.0]}\n'.repeat(10_001));
    await button("Copy link").click();
    const copied = await page.evaluate(() => navigator.clipboard.readText());
    await page.getByLabel("New query").click();
    await page.getByText("Run the query to see its rows").waitFor();
    await button(/^b UNWIND/).click();
    await table.getByText("Lima").first().waitFor();
    await page.goto("about:blank");
    await page.goto(copied);
    await table.getByText("Lima").first().waitFor();

    await open("data/Customer?at=b");
    await page.getByRole("link", { name: "Open row 2" }).click();
    await page.locator(".others").getByRole("link", { name: "Ada" }).click();
    await page.locator(".properties").getByText("Oslo").waitFor();
});

await step("Data shows and exports a pinned release", async () => {
    const { path, ask, open } = await shop();
    await api("POST", `${path}/release`, { action: "promote" });
    await ask("CREATE (:Customer {ref: 1, name: 'Zoe'})");
    await open("data/Customer");
    await page.getByText("This is the release of main").waitFor();
    await page.getByText("1 to 2 of 2").waitFor();
    assert.doesNotMatch(await exported(/^CSV/), /Zoe/);
    await page.getByRole("link", { name: "Show the newest commit" }).click();
    await page.getByText("1 to 3 of 3").waitFor();
    assert.match(await exported(/^CSV/), /Zoe/);
});

await step("Stop ends a write, or says that it has committed", async () => {
    const { ask, open } = await shop();
    const endless = "UNWIND range(1, 900000) AS a UNWIND range(1, 900000) AS b WITH a, b WHERE (a * b) % 7 = 3";
    await open(query(`${endless} WITH count(*) AS n MATCH (c:Customer) SET c.credit = n`));
    await button(/^Run/).click();
    await button("Stop").click();
    await page.getByText("The query was stopped. It changed nothing.").waitFor();
    assert.deepEqual((await api("GET", "/v1/running-queries")).queries, []);
    await write("MATCH (c:Customer) SET c.credit = c.credit + 10");
    const answer = await holdAnswer();
    await button(/^Run/).click();
    const { deliver } = await answer();
    await button("Stop").click();
    await deliver();
    await page.getByText("It had committed before it could be stopped").waitFor();
    await page.unrouteAll();
    assert.deepEqual(await ask("MATCH (c) RETURN c.credit ORDER BY c.name"), [[11], [12]]);
});

await step("the search finds any word in any type, once, and opens any key", async () => {
    const types = Array.from({ length: 20 }, (_, i) => `node T${i + 10} { name: String @key  note: String? }`);
    await api("POST", "/v1/graphs", { name: "many", schema: types.join("\n") });
    await api("POST", "/v1/graphs/many/query", {
        cypher: "CREATE (:T29 {name: 'Lastly'}), (:T28 {name: '..', note: 'hedges shelter birds'})",
    });
    const { ask, open } = await shop("open");
    await ask("MATCH (c {name: 'Ada'}) SET c:Person");
    const find = async (text) => {
        await button(/^Find or run/).click();
        await page.keyboard.type(text);
        await page.getByRole("dialog").getByRole("option").first().waitFor();
        await page.getByText("Searching …").waitFor({ state: "detached" });
        return page.getByRole("dialog").getByRole("option");
    };
    await open("data");
    await grid.waitFor();
    assert.equal(await (await find("ada")).count(), 1);
    await page.goto(link("/g/many/history"));
    await (await find("lastl")).click();
    await page.getByRole("heading", { name: "Lastly" }).waitFor();
    await (await find("shelter")).click();
    await page.reload();
    await page.locator(".properties").getByText("hedges shelter birds").waitFor();
});

await step("an import keeps its digits, and its files stay with their graph", async () => {
    const drop = async (rows) => {
        await button(/(Import|Choose|Add) files/).waitFor();
        const file = {
            name: "till.csv",
            mimeType: "text/csv",
            buffer: Buffer.from(`id,sum,day,at\n${rows},2026-07-01 09:05:00\n`),
        };
        await page.locator("input[type=file]").setInputFiles(file);
    };
    await page.goto(link("/?import"));
    await drop("1,2,3,4");
    assert.doesNotMatch(
        await page
            .getByRole("alert")
            .getByText(/has 5 fields/)
            .textContent(),
        /--/,
    );
    await drop("1,9007199254740995,01/02/2026");
    const assumed = page.getByText(/times without a zone, which are read as UTC$/);
    await assumed.waitFor();
    await page.getByText("Import options").click();
    await page.getByLabel("Time zone of till.csv").selectOption("Europe/Berlin");
    await assumed.waitFor({ state: "detached" });
    await page.getByLabel("Date patterns of till.csv").fill("day=dd/MM/yyyy");
    await page.keyboard.press("Enter");
    await page.getByText("day has dates that can begin").waitFor({ state: "detached" });
    await picture("import options");
    await page.getByLabel("Name of the graph").fill("my till");
    await page.getByText("The name must be a letter").waitFor();
    await page.getByLabel("Name of the graph").fill("till");
    await button(/^Load 1 row/).click();
    await editor.waitFor();
    const set = "MATCH (t) SET t.sum = 9223372036854775806 RETURN toString(t.day), t.at.hour";
    assert.deepEqual((await api("POST", "/v1/graphs/till/query", { cypher: set })).rows, [["2026-02-01", 7]]);
    await page.getByRole("link", { name: "Overview" }).click();
    await drop("1,9007199254750001,01/02/2026");
    const values = page.locator(".side-value");
    await values.first().waitFor();
    assert.deepEqual(await values.allTextContents(), ["9007199254740995", "9223372036854775806", "9007199254750001"]);
    await page.getByRole("link", { name: "Graphs" }).click();
    await button(/^Find or run/).click();
    await page.getByRole("option", { name: "Import files" }).click();
    await page.getByText("Drop tables, graph files").waitFor();
});

await step("a legend tells large numbers apart, and is part of the image", async () => {
    const { name, ask } = await shop("open");
    await ask("UNWIND range(1, 10) AS i CREATE (:Big {n: 9007199254740992 + i})");
    await page.goto(link(`/g/${name}/query#q=${encodeURIComponent("MATCH (b:Big) RETURN b")}`));
    await page.getByTitle("Caption, size and colour of Big").click();
    await page.getByRole("option", { name: "Colour by n" }).click();
    const keys = await page.getByRole("group", { name: "Colour by n" }).locator("bdi").allTextContents();
    assert.deepEqual([keys.length, keys[0]], [5, "9007199254740993 to 9007199254740994"]);
    const download = page.waitForEvent("download");
    await button("Save as an image").click();
    const height = (await readFile(await (await download).path())).readUInt32BE(20);
    const shown = await Promise.all([".canvas", ".legend"].map((each) => page.locator(each).boundingBox()));
    assert.ok(height >= 2 * (shown[0].height + shown[1].height));
});

await step("drafts belong to their user, outlast a session, and have no password", async () => {
    const PASSWORD = "a long password";
    const { name, ask, open } = await shop("open");
    await open(query("RETURN 1"));
    await page.getByText("1 row").waitFor();
    await write(`CREATE USER mia SET PASSWORD '${PASSWORD}'`);
    await button(/^Run/).click();
    await page.getByText("0 rows").waitFor();
    await page.getByLabel("New query").click();
    await write("CREATE USER tom SET PASSWORD $secret");
    await page.getByLabel("$secret").fill(PASSWORD);
    assert.doesNotMatch(await kept(), /long.+password/);
    await write("RETURN 'of the administrator'");
    assert.doesNotMatch(await kept(), /long.+password/);
    await api("POST", "/v1/policy", { text: `rules: [{id: mia, user: mia, graphs: [${name}], actions: [write]}]` });
    await button("Sign out").click();
    await signIn("mia", PASSWORD);
    await button("Sign out").waitFor();
    await open("query");
    await editor.getByText("MATCH").waitFor();
    assert.equal(await page.getByText(/CREATE USER|administrator/).count(), 0);

    // the session ends between a commit and the question for its lost answer
    await open("data/Customer");
    await button("Add a row").click();
    await type(grid.locator("tr.added"), "name", "Fay");
    const answer = await holdAnswer();
    await button("Commit to main").click();
    const { lose } = await answer();
    await type(row("Bonn"), "city", "Ulm");
    await (await cell(row("Paris"), "city")).dblclick();
    await context.clearCookies();
    await lose();
    await signIn("mia", PASSWORD);
    await grid.locator("tr.added").waitFor({ state: "detached" });
    await page.unrouteAll();
    await grid.getByText("Ulm").waitFor();
    assert.deepEqual(await ask("MATCH (c {name: 'Fay'}) RETURN count(*)"), [[1]]);

    // another window signs in as another user
    await context.clearCookies();
    const other = await context.newPage();
    await other.goto(link(`/g/${name}/data/Customer`));
    await signIn("", SERVER_TOKEN, other);
    await other.getByRole("grid").getByText("Bonn").waitFor();
    assert.equal(await other.getByRole("form", { name: "Changes" }).count(), 0);
    await page.waitForURL(link("/"));
    await other.close();
});

await step("a dialog keeps its text through a renewed sign-in", async () => {
    await (await shop()).open("schema");
    await page.getByRole("button", { name: "Change", exact: true }).click();
    await page.getByLabel("New schema").fill(`${SCHEMA} node Typed { id: I64 @key }`);
    await context.clearCookies();
    await button("Show the plan").click();
    await signIn("", SERVER_TOKEN);
    await page.getByText("Your session has ended").waitFor({ state: "detached" });
    assert.match(await page.getByLabel("New schema").inputValue(), /node Typed/);
});

await end();
