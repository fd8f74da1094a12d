/** The review of an open graph: a duplicate is unified, and typed values keep their types. */
import assert from "node:assert/strict";
import { NODE_LINK, api, end, link, page, step } from "./browser.js";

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
    await page.goto(NODE_LINK);
    await page.getByRole("link", { name: "notes" }).first().waitFor();
    await page.goto(link(`/g/notes/reviews/${id}`));
    await page.locator(".change-row", { hasText: ":labels" }).filter({ hasText: "Order {no: 120}" }).waitFor();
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
    await page.locator(".change-row", { hasText: "price" }).getByRole("button").click();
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

await end();
