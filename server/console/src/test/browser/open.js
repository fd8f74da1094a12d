/** The review, data and schema of an open graph: a duplicate is unified, and typed values keep their types. */
import assert from "node:assert/strict";
import { SERVER_LINK, api, checkAccessibility, end, link, page, step } from "./browser.js";

const GRAPH = "/v1/graphs/notes";
const rows = async (at, cypher) => (await api("POST", `${GRAPH}/query`, { at, cypher })).rows;

await api("POST", "/v1/graphs", { name: "notes" });
await rows("main", "CREATE CONSTRAINT FOR (p:Person) REQUIRE p.mail IS UNIQUE");
await rows("main", "MERGE (o:Order {no: 120}) SET o.price = 1.0, o.due = date('2020-01-01')");
await api("POST", `${GRAPH}/branches`, { name: "dev" });
for (const [at, year] of [
    ["main", 2021],
    ["dev", 2022],
]) {
    await rows(at, `MATCH (o:Order) SET o.due = date('${year}-01-01') CREATE (:Person)-[:PLACED]->(o)`);
    await rows(at, "MATCH (p:Person) SET p.mail = 'ada@example.com'");
}
await rows("dev", "MATCH (o:Order) SET o.price = 99.0, o:Paid");
const { id } = await api("POST", `${GRAPH}/reviews`, { from: "dev" });

await step("a review names entities by their captions", async () => {
    await page.goto(SERVER_LINK);
    await page.getByRole("link", { name: "notes" }).first().waitFor();
    await page.goto(link(`/g/notes/reviews/${id}`));
    await page
        .locator(".change-row", { hasText: "labels" })
        .filter({ hasText: /120\s+Order:Paid/ })
        .waitFor();
});

await step("a duplicate is unified", async () => {
    await page.getByText("0 of 2 conflicts resolved").waitFor();
    // random ids decide which conflict is open at first
    for (const closed of await page.locator(".decided", { hasText: "ada@example.com" }).all()) {
        await closed.click();
    }
    await page.getByRole("button", { name: "Unify all duplicates" }).click();
    await page.getByText("0 of 1 conflict resolved").waitFor();
});

await step("an edited float and a decided date keep their types", async () => {
    await page.locator(".fields > div", { hasText: "price" }).getByRole("button").click();
    await page.getByLabel("price on dev").fill("98");
    await page.keyboard.press("Enter");
    await page.locator(".editable", { hasText: "98" }).waitFor();
    await page.getByRole("button", { name: "Other value" }).click();
    await page.getByRole("textbox", { name: "Other value" }).fill("2023-01-01");
    await page.keyboard.press("Enter");
    await page.getByText("1 of 1 conflict resolved").waitFor();
    await page.getByRole("button", { name: /^Merge \d+ changes$/ }).click();
    await page.getByRole("heading", { name: "Merged into main" }).waitFor();
    assert.deepEqual(
        await rows(
            "main",
            "MATCH (p:Person)-->(o:Paid) RETURN count(DISTINCT p), o.due.year, o.price, o.price IS :: FLOAT",
        ),
        [[1, 2023, 98, true]],
    );
});

await api("POST", "/v1/graphs", { name: "memory" });
const memory = async (cypher, at) => (await api("POST", "/v1/graphs/memory/query", { cypher, at })).rows;
await memory("CREATE CONSTRAINT entity_uuid FOR (e:Entity) REQUIRE e.uuid IS UNIQUE");
await memory("CREATE INDEX fact FOR ()-[r:RELATES_TO]-() ON (r.fact)");
await memory(`
    UNWIND ['Abilene', 'Atlanta', 'Waco'] AS name
    CREATE (n:Entity:Airport {name: name, uuid: randomUUID(), created_at: datetime(), summary: 'An airport.\\nIn the US.',
        area: 1.0, embedding: [i IN range(1, 384) | i / 7.0], small: vector([1, 2], 2, FLOAT32)})
    WITH collect(n) AS made WITH made[0] AS a, made[1] AS b CREATE (a)-[:RELATES_TO {fact: 'flies to'}]->(b)`);
const row = (text) => page.locator("tbody tr", { hasText: text });
async function type(cells, column, text) {
    await cells.locator(`[data-cell$=" ${column}"]`).dblclick();
    await page.locator("td.editing :is(input, textarea)").fill(text);
    await page.keyboard.press("Enter");
}

await step("the data view begins with the caption, and a vector opens", async () => {
    await page.goto(link("/g/memory/data/Airport"));
    await row("Waco").getByRole("button", { name: "vector(384)" }).click();
    assert.equal((await page.getByRole("region", { name: "Values" }).innerText()).split("\n").length, 384);
    await page.keyboard.press("Escape");
    const columns = await page.locator("th > button").allInnerTexts();
    assert.deepEqual(columns, ["name", "summary", "area", "embedding", "small", "uuid", "created_at"]);
});

await step("edits keep their types, and do not overwrite a commit that races with them", async () => {
    await type(row("Abilene").first(), 2, "2");
    await row("Waco")
        .getByRole("button", { name: /^Delete/ })
        .click();
    await page.getByRole("button", { name: "Add a row" }).click();
    await type(page.locator("tr.added"), 0, "Adak");
    await type(page.locator("tr.added"), 6, "2026-01-31T12:00:00Z");
    const race = (route) => memory("MATCH (n {name: 'Abilene'}) SET n.area = 3.0").then(() => route.continue());
    await page.route(/query\?values=typed$/, race, { times: 1 });
    await page.getByRole("button", { name: "Commit to main" }).click();
    await page.getByRole("button", { name: "yours 2" }).click();
    await page.getByRole("button", { name: "Commit to main" }).click();
    await page.getByRole("form", { name: "Changes" }).waitFor({ state: "detached" });
    assert.deepEqual(
        await memory("MATCH (n:Entity) RETURN n.name, toString(n.area), n.created_at.year > 2000 ORDER BY n.name"),
        [
            ["Abilene", "2.0", true],
            ["Adak", null, true],
            ["Atlanta", "1.0", true],
        ],
    );
    await checkAccessibility("open-data");
});

await step("relationships are shown and added by the captions of their ends", async () => {
    await page.goto(link("/g/memory/data/RELATES_TO"));
    await type(row(/Abilene.*Atlanta/), 2, "flew to");
    await page.getByRole("button", { name: "Add a row" }).click();
    await type(page.locator("tr.added"), 0, "Adak");
    await type(page.locator("tr.added"), 1, "Waco");
    await page.getByRole("button", { name: "Commit to main" }).click();
    await page.getByText('"Waco", found 0').waitFor();
    await type(page.locator("tr.added"), 1, "Atlanta");
    await page.getByRole("button", { name: "Commit to main" }).click();
    await page.getByRole("form", { name: "Changes" }).waitFor({ state: "detached" });
    assert.deepEqual(await memory("MATCH (a)-[r]->({name: 'Atlanta'}) RETURN a.name, r.fact ORDER BY a.name"), [
        ["Abilene", "flew to"],
        ["Adak", null],
    ]);
});

await step("the schema view has the rules, and one box for nodes with two labels", async () => {
    await page.goto(link("/g/memory/schema"));
    await page.getByRole("region", { name: "Constraints" }).getByText("Entity (uuid)").waitFor();
    await page.getByRole("region", { name: "Indexes" }).getByText("RELATES_TO (fact)").waitFor();
    await page.getByText("all also Entity").waitFor();
    assert.equal(await page.locator(".schema-picture .box").count(), 1);
    await checkAccessibility("open-schema");
});

await api("POST", "/v1/graphs", { name: "texts" });
const texts = (at, cypher, parameters) => api("POST", "/v1/graphs/texts/query", { at, cypher, parameters });
await texts(
    "main",
    "CREATE (:Person {name: 'Sam', summary: 'Sam works in payments, and prefers written proposals.', plan: 'First this. Then that.'})",
);
await api("POST", "/v1/graphs/texts/branches", { name: "agent" });
await texts("main", "MATCH (p) SET p.summary = 'Sam is on leave.'");
await texts(
    "agent",
    "MATCH (p) SET p.summary = $summary, p.plan = $plan CREATE (:Episode {name: 'Call', content: $content, blank: $blank})",
    {
        summary: "Sam leads payments.\nSince May.",
        plan: "First this.\nThen that.",
        content: "user: Where are the logs?\nassistant: In C:\\new\\table.\n\n- EU: done\u202e",
        blank: `a${"\n".repeat(200)}the end`,
    },
);
const proposed = await api("POST", "/v1/graphs/texts/reviews", { from: "agent", title: "What I learned" });

await step("texts have their line breaks and backslashes, and conflicting ones are no headlines", async () => {
    await page.goto(link(`/g/texts/reviews/${proposed.id}`));
    const field = (name) => page.locator(".fields > div", { has: page.getByText(name, { exact: true }) }).locator("dd");
    assert.equal(
        await field("content").innerText(),
        "user: Where are the logs?\nassistant: In C:\\new\\table.\n\n- EU: done\\u{202E}",
    );
    assert.ok((await field("blank").boundingBox()).height < 300, "empty lines do not fill the page");
    await field("blank").getByRole("button", { name: "Show all" }).waitFor();
    const side = page.locator(".side-value > *", { hasText: "Since May" });
    assert.equal(await side.innerText(), "Sam leads payments.\nSince May.");
    assert.equal(await side.evaluate((each) => getComputedStyle(each).fontWeight), "400");
    await checkAccessibility("texts");
});

await step("the list of branches names their reviews", async () => {
    await page.goto(link("/g/texts/branches"));
    await page.locator(".branch-row", { hasText: /agent.*in review\s+What I learned/ }).click();
    const review = page.getByRole("link", { name: "Open the review for main" });
    assert.ok((await review.getAttribute("href")).endsWith(proposed.id));
    await checkAccessibility("branch-reviews");
});

await end();
