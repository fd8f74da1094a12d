/** A music shop as an import makes it: nine types, numeric keys and long names. Its history is tagged and reverted. */
import assert from "node:assert/strict";
import { SERVER_LINK, api, checkAccessibility, end, link, page, step } from "./browser.js";

const MUSIC = "/v1/graphs/music";
const TYPES = [
    "Album",
    "Artist",
    "Customer",
    "Employee",
    "Genre",
    "Invoice",
    "MediaTypeOfTheOriginalRecordingSession",
    "Playlist",
    "Track",
];
const EDGES = [
    ["BY", "Album", "Artist"],
    ["ON", "Track", "Album"],
    ["OF_GENRE", "Track", "Genre"],
    ["WAS_ORIGINALLY_RECORDED_AND_PUBLISHED_AS", "Track", TYPES[6]],
    ["PlaylistTrack", "Playlist", "Track"],
    ["InvoiceLine", "Invoice", "Track"],
    ["BILLED", "Invoice", "Customer"],
    ["SUPPORTED_BY", "Customer", "Employee"],
    ["REPORTS_TO", "Employee", "Employee"],
];
const ROWS = 30;
const SCHEMA = [
    ...TYPES.map(
        (type) =>
            `node ${type} { id: I64 @key  name: String  price: F64?  name_of_the_composer_or_the_arranger_in_full: String? }`,
    ),
    ...EDGES.map(([name, from, to]) => `edge ${name}: ${from} -> ${to}`),
].join("\n");

const write = async (at, message, cypher) => (await api("POST", `${MUSIC}/query`, { at, message, cypher })).commit;
const price = async (id) => (await api("GET", `${MUSIC}/nodes/Track/${id}`)).node.properties.price;

async function overlapping(parts) {
    const boxes = await parts.evaluateAll((all) => all.map((each) => each.getBoundingClientRect().toJSON()));
    const overlaps = (a, b) => a !== b && a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
    return boxes.filter((one) => boxes.some((other) => overlaps(one, other)));
}

await api("POST", "/v1/graphs", { name: "music", schema: SCHEMA });
const ids = Array.from({ length: ROWS }, (_, index) => index + 1);
const ops = [
    ...TYPES.flatMap((type) =>
        ids.map((id) => ({
            type,
            data: { id, name: `${type} number ${id}, the remastered deluxe edition`, price: 0.99 },
        })),
    ),
    ...EDGES.flatMap(([edge]) => ids.map((id) => ({ edge, from: id, to: 1 + (id % 7) }))),
];
await api("POST", `${MUSIC}/mutate`, { ops, message: "Import" });
for (const name of ["prices", "fixes"]) {
    await api("POST", `${MUSIC}/branches`, { name });
}
await write("prices", "Raise prices", "MATCH (t:Track) WHERE t.id <= 15 SET t.price = 1.29");
await write("prices", "Pay more", "MATCH (e:Employee) WHERE e.id <= 20 SET e.price = 2.5");
await write("main", "Sale", "MATCH (t:Track {id: 20}) SET t.price = 0.49");
await write("fixes", "Free track", "MATCH (t:Track {id: 21}) SET t.price = 0.0");
await api("POST", `${MUSIC}/merge`, { from: "fixes", message: "Merge the fixes" });
await write("fixes", "Cheap track", "MATCH (t:Track {id: 22}) SET t.price = 0.1");
await write(
    "prices",
    "Rename, and add a track",
    "MATCH (p:Playlist {id: 5}), (t:Track {id: 5}), (a:Artist {id: 30}) CREATE (p)-[:PlaylistTrack]->(t) SET a.name = 'Renamed'",
);
await write("main", "Remove an artist", "MATCH (a:Artist {id: 30}) DETACH DELETE a");
const review = await api("POST", `${MUSIC}/reviews`, { from: "prices", title: "New prices" });
for (const name of ["cust/a", "cust/b", "cust/c"]) {
    await api("POST", `${MUSIC}/fork`, { name });
}
await page.goto(SERVER_LINK);
await page.getByRole("link", { name: /^music/ }).waitFor();

await step("graphs are grouped and filtered", async () => {
    await page.locator(".graph-group", { hasText: "3 graphs" }).waitFor();
    await page.getByLabel("Filter graphs").fill("t/b");
    await page
        .getByRole("main")
        .getByRole("link", { name: /^music/ })
        .waitFor({ state: "hidden" });
    await page.getByLabel("Filter graphs").fill("");
    await page.locator(".graph-group").waitFor();
    await checkAccessibility("music graphs");
});

await step("the overview has a diagram in which no box covers another, and the open review", async () => {
    await page.goto(link("/g/music"));
    await page.getByRole("link", { name: /New prices/ }).waitFor();
    await page.locator(".box").first().waitFor();
    assert.equal(await page.locator(".box").count(), TYPES.length);
    assert.deepEqual(await overlapping(page.locator(".box rect")), []);
    await checkAccessibility("music overview");
});

await step("the grid shows types and relationships", async () => {
    await page.goto(link("/g/music/data/Track"));
    await page.getByRole("columnheader", { name: /I64, key/ }).waitFor();
    await page
        .getByRole("row")
        .nth(1)
        .getByRole("link", { name: /^Album number 2,/ })
        .waitFor();
    await checkAccessibility("music grid");
});

await step("a review groups equal changes, names the ends of edges and marks what a deletion would lose", async () => {
    await page.goto(link(`/g/music/reviews/${review.id}`));
    await page
        .locator(".change-group", { hasText: "price becomes 2.5 on 20 Employee" })
        .getByRole("row")
        .nth(20)
        .waitFor();
    await page.getByRole("button", { name: /^Playlist Playlist number 5,.* to Track Track number 5,/ }).waitFor();
    assert.deepEqual(await page.locator(".row-values .changed code").allTextContents(), ["name"]);
    await page.getByRole("button", { name: "Next change" }).click();
    await page.getByText("Change 2 of 19").waitFor();
    await page.getByRole("button", { name: "Draw G" }).click();
    const boxes = await page
        .getByRole("dialog")
        .locator(".canvas[aria-busy=false]")
        .evaluate(({ _cyreg: { cy } }) => [
            ...cy.nodes().map((node) => ({ id: node.id(), ...node.boundingBox({ includeLabels: false }) })),
            ...cy.nodes("[?font]").map((node) => ({
                id: node.id(),
                isCaption: true,
                ...node.boundingBox({
                    includeNodes: false,
                    includeOverlays: false,
                    includeUnderlays: false,
                    includeOutlines: false,
                }),
            })),
        ]);
    const covers = (a, b) => a.id !== b.id && a.x1 < b.x2 && b.x1 < a.x2 && a.y1 < b.y2 && b.y1 < a.y2;
    assert.ok(boxes.filter((each) => each.isCaption).length > 15);
    assert.deepEqual(
        boxes.filter((a) => boxes.some((b) => covers(a, b))),
        [],
    );
    await page.keyboard.press("Escape");
    await checkAccessibility("music review");
});

await step("the node of a drawing closes with another query", async () => {
    await page.goto(link(`/g/music/query#q=${encodeURIComponent("MATCH (t:Track)-[r:ON]->(a) RETURN t, r, a")}`));
    await page.getByRole("textbox", { name: "Query" }).click();
    await page.keyboard.press("Control+Enter");
    await page.getByRole("region", { name: "Rows" }).getByRole("button").first().click();
    await page.getByRole("complementary", { name: "Node" }).waitFor();
    await page
        .getByRole("textbox", { name: "Query" })
        .fill("MATCH (t:Track)-[r:ON|OF_GENRE]->(a) WHERE t.id < 19 RETURN t, r, a");
    await page.keyboard.press("Control+Enter");
    await page.getByRole("complementary", { name: "Node" }).waitFor({ state: "hidden" });
    await page.locator(".drawing canvas").first().waitFor();
    await checkAccessibility("music drawing");
});

await step("commits are tagged, reverted and picked from the commit graph", async () => {
    await page.goto(link("/g/music/history"));
    const row = (message) => page.locator(".version", { has: page.getByText(new RegExp(`(?<!: )${message}$`)) });
    await row("Sale").locator("summary").click();
    await row("Sale").getByRole("button", { name: "Tag" }).click();
    await page.getByLabel("Name", { exact: true }).fill("winter");
    await page.getByRole("button", { name: "Create" }).click();
    await page.locator(".commit-row .chip", { hasText: "winter" }).waitFor();
    await row("Sale").getByRole("button", { name: "Revert", exact: true }).click();
    await page.getByRole("button", { name: "Commit to main" }).click();
    await page.getByText("Revert: Sale").waitFor();
    await page.getByRole("button", { name: "Recent branches" }).click();
    await row("Cheap track").locator("summary").click();
    await row("Cheap track").getByRole("button", { name: "Cherry-pick" }).click();
    await page.getByRole("button", { name: "Commit to main" }).click();
    await page.getByText("Cherry-pick: Cheap track").waitFor();
    assert.deepEqual([await price(20), await price(22)], [0.99, 0.1]);
    const lanes = await page.locator(".lanes circle").evaluateAll((all) => all.map((each) => each.getAttribute("cx")));
    assert.equal(new Set(lanes).size, 3);
    await checkAccessibility("music history");
    await page.goto(link("/g/music/branches"));
    await page.getByRole("link", { name: "winter" }).waitFor();
    await checkAccessibility("music tags");
});

await step("a change of many graphs shows its pattern and result", async () => {
    const operation = await api("POST", "/v1/schema/apply", {
        graphs: "cust/*",
        schema: `${SCHEMA}\nnode Label { id: I64 @key }`,
    });
    await page.goto(link(`/operations/${operation.id}`));
    await page.locator(".operation summary", { hasText: "cust/*" }).waitFor();
    await page.getByText("3 graphs changed").waitFor();
    await checkAccessibility("music operations");
});

await end();
