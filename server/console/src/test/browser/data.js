/** Brings data in and changes it: imports of files, edits of rows, branches and history, in the session of `console.js`. */
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { api, checkAccessibility, checkView, link, page, step } from "./browser.js";

const csv = (name, text) => ({ name, mimeType: "text/csv", buffer: Buffer.from(text) });
const CLIENTS = csv("clients.csv", "client_no,full_name,city\nC1,Ada,Bonn\nC2,Bob,Kiel\nC3,Eve,Bonn\n");
const ORDERS = csv("orders.csv", "id,client_no,amount\n1,C1,7.50\n2,C1,3\n3,C2,1\n4,C9,2\n");
const NEWER = csv("clients.csv", "client_no,full_name,city\nC1,Ada,Rom\nC4,Joe,Rom\n");

const files = page.locator("input[type=file]");

async function filesBecomeAGraph() {
    await page.goto(link("/"));
    await page.getByRole("button", { name: /Import files|Choose files/ }).waitFor();
    await files.setInputFiles([csv("orders.csv", "id,client_no\n1,2,3\n"), CLIENTS]);
    await page.getByText("the record has 3 fields").waitFor();
    // the corrected file takes the place of the other one
    await files.setInputFiles([ORDERS]);
    const table = page.getByRole("region", { name: "Client", exact: true });
    await table.getByLabel("Property of full_name").fill("name");
    await page.keyboard.press("Enter");
    await table.getByLabel("Load the column city").uncheck();
    await table.getByText("left out").waitFor();
    await page.getByRole("button", { name: "Leave these relationships out" }).click();
    await page.getByRole("button", { name: "Create the nodes" }).waitFor();
    await page.getByLabel("Name of the graph").fill("clients");
    await page.getByRole("button", { name: "Load 7 rows" }).click();
    await page.getByRole("heading", { name: "Query clients" }).waitFor({ state: "attached" });
    await page
        .getByRole("button", { name: /^Close MATCH/ })
        .nth(2)
        .waitFor();
    const { nodes, counts } = await api("GET", "/v1/graphs/clients/schema?counts=true");
    assert.deepEqual(
        nodes[0].properties.map((each) => each.name),
        ["client_no", "name"],
    );
    assert.equal(counts.Client, 3);
}

async function scriptBecomesAnOpenGraph() {
    await page.goto(link("/"));
    await page.getByRole("button", { name: "Import files" }).waitFor();
    await files.setInputFiles([csv("hives.cypher", "CREATE (:Keeper {name: 'Ines'})-[:TENDS]->(:Hive);\n")]);
    await page.getByRole("heading", { name: "2 nodes and 1 relationship" }).waitFor();
    await page.getByRole("button", { name: "Load 3 rows" }).click();
    await page.getByRole("heading", { name: "Query hives" }).waitFor({ state: "attached" });
    await api("DELETE", "/v1/graphs/hives");
}

async function newerFilesBecomeAReview() {
    await page.goto(link("/g/clients"));
    await page.getByRole("button", { name: "Import files" }).waitFor();
    await files.setInputFiles([NEWER]);
    // the dataset remembers that the column was left out
    await page.getByText("1 Client inserted", { exact: true }).waitFor();
    await page.getByLabel("Load the column city").check();
    await page.getByText("1 Client inserted, 1 Client updated").waitFor();
    await page.getByRole("button", { name: "Review the changes" }).click();
    await page.getByRole("button", { name: "Merge 2 changes" }).waitFor();
    await page.goto(link("/"));
    await page.getByRole("button", { name: "Import files" }).waitFor();
    await files.setInputFiles([CLIENTS, ORDERS]);
    await page.getByRole("button", { name: "Load 7 rows" }).waitFor();
    await checkView("import");
    await page.goto(link("/"));
    await page.getByRole("button", { name: "Import files" }).waitFor();
    await files.setInputFiles([CLIENTS, csv("orders.csv", "id,client_no\n1,2,3\n2,C1\n3,C2\n")]);
    await page.getByLabel("Bad rows of orders.csv").selectOption("Skip bad rows");
    await page.getByText("1 row cannot be read, such as line 2").waitFor();
    const orders = page.getByRole("region", { name: "Order", exact: true });
    await orders.getByLabel("Reference of client_no").selectOption("no reference");
    await orders.getByLabel("Property of client_no").waitFor();
    await orders.getByLabel("Reference of client_no").selectOption("refers to Client");
    await orders.getByLabel("Relationship of client_no").waitFor();
}

async function newerFilesAreMergedWithEdits() {
    const query = (cypher) => api("POST", "/v1/graphs/towns/query", { cypher });
    const send = async (path, rows, header = "id,name") => {
        await page.goto(link(path));
        await page.getByRole("button", { name: "Import files" }).waitFor();
        await files.setInputFiles([csv("towns.csv", `${header}\n${rows}\n`)]);
    };
    await send("/", "1,Bon\n2,Kil\n3,Ulm");
    await page.getByRole("button", { name: "Load 3 rows" }).click();
    await page.getByRole("heading", { name: "Query towns" }).waitFor({ state: "attached" });
    await query("MATCH (a {id: 1}), (b {id: 2}) SET a.name = 'Bonn', b.name = 'Kiel'");
    const conflict = page.getByRole("group", { name: /^Conflict/ });
    const review = page.getByRole("button", { name: "Review the changes" });

    await send("/g/towns", "1,Bon\n2,Kyl");
    await conflict.waitFor();
    assert.ok(await review.isDisabled());
    await page.getByText("Import options").click();
    await checkAccessibility("import with a conflict");

    await send("/g/towns", "1,Bon\n2,Kyl");
    await page.getByLabel("Manual edits").selectOption("Overwrite all manual edits");
    await page.getByText("Manual edits overwritten: 2 rows").waitFor();
    await page.getByLabel("Sync:").check();
    await page.getByLabel("Manual edits").selectOption({ index: 0 });
    await conflict.getByRole("button", { name: /The files/ }).click();
    await conflict.getByRole("button", { name: /^Resolve/ }).click();
    await page.getByText("1 Town updated, 1 Town deleted").waitFor();
    await page.getByText("Manual edits kept: 1 row").waitFor();
    await review.click();
    await page.getByRole("button", { name: "Merge 2 changes" }).waitFor();

    await send("/g/towns", "1,Bon\n2,Kil", "id,title");
    const renamed = page.getByRole("button", { name: /^Renamed to 'title'/ });
    await renamed.waitFor();
    await checkAccessibility("import with a question");
    await send("/g/towns", "1,Bon\n2,Kil\n4,Hof", "id,title");
    await renamed.click();
    await page.getByText("1 Town inserted", { exact: true }).waitFor();

    await api("POST", "/v1/graphs/towns/branches", { name: "forget" });
    await api("DELETE", "/v1/graphs/towns/datasets/default?on=forget");
    const { id } = await api("POST", "/v1/graphs/towns/reviews", { from: "forget" });
    await page.goto(link(`/g/towns/reviews/${id}`));
    await page
        .locator("#import")
        .getByText(/default/)
        .first()
        .waitFor();
    await page.getByRole("button", { name: "Merge the dataset changes" }).waitFor();
    await page.goto("about:blank");
    await api("DELETE", "/v1/graphs/towns");
}

/** Replaces the value of a cell, by keys. */
async function type(row, column, text) {
    await page.locator(`[data-cell="${row} ${column}"]`).click();
    await page.keyboard.press("F2");
    await page.keyboard.press("Control+A");
    await page.keyboard.type(text);
    await page.keyboard.press("Enter");
}

const client = (code, name) => ({ op: "update", type: "Client", data: { client_no: code, name } });
const clients = async () => {
    const cypher = "MATCH (c:Client) RETURN c.client_no, c.name ORDER BY c.client_no";
    return (await api("POST", "/v1/graphs/clients/query", { cypher })).rows;
};

async function rowsAreEditedTogether() {
    await page.goto(link("/g/clients/data/Client"));
    await page.getByRole("grid").getByText("Eve").waitFor();
    await type(0, 1, "Ada L.");
    await page.locator('[data-cell="1 0"]').click();
    await page.keyboard.press("Delete");
    // what was typed survives a reload
    await page.reload();
    await page.getByRole("grid").getByText("Ada L.").waitFor();
    await api("POST", "/v1/graphs/clients/mutate", { ops: [client("C1", "Ann")] });
    await page.getByRole("button", { name: "Commit to main" }).click();
    await page.getByRole("button", { name: "now Ann" }).waitFor();
    await page.getByRole("button", { name: "yours Ada L." }).click();
    await page.keyboard.press("Control+Enter");
    await page.getByRole("form", { name: "Changes" }).waitFor({ state: "hidden" });
    assert.deepEqual(await clients(), [
        ["C1", "Ada L."],
        ["C3", "Eve"],
    ]);
    const download = page.waitForEvent("download");
    await page.getByRole("button", { name: "Export" }).click();
    await page.getByRole("option", { name: /^CSV/ }).click();
    assert.match(await readFile(await (await download).path(), "latin1"), /C1,C1,Ada L\.[^]*manifest\.json/);
}

async function protectedBranchGetsAReview() {
    await api("PUT", "/v1/graphs/clients/branches/main", { protected: true });
    await page.goto(link("/g/clients/data/Client#where.name=eve"));
    await page.getByText("1 to 1 of 1").waitFor();
    await type(0, 1, "Eva");
    await page.getByRole("button", { name: /Commit to main|Open a review/ }).click();
    await page.getByRole("button", { name: "Merge 1 change" }).waitFor();
    assert.equal((await clients())[1][1], "Eve");
    await page.goto(link("/g/clients/data/Client"));
    await page.getByRole("grid").getByText("Eve").waitFor();
    await type(0, 1, "x");
    await checkView("data");
}

async function branchesAndCommitsShowTheirChanges() {
    await page.goto(link("/g/clients/branches"));
    await page.getByText("protected", { exact: true }).waitFor();
    await page.getByRole("button", { name: "New branch" }).click();
    await page.getByLabel("Name").fill("try");
    await page.getByRole("button", { name: "Create" }).click();
    await page.getByText("same as main").waitFor();
    await page.locator("summary", { hasText: "edit-" }).click();
    await page.getByText("Eva").first().waitFor();
    await checkView("branches");
    await page.goto(link("/g/clients/history"));
    // the commit before the one of the grid
    await page.locator("summary").nth(1).click();
    await page.getByRole("button", { name: "Revert to here" }).click();
    await page.getByRole("dialog").locator(".change-row", { hasText: "Client" }).first().waitFor();
    await page.getByRole("button", { name: "Open a review" }).click();
    await page.getByRole("button", { name: /Merge \d changes/ }).waitFor();
}

async function keysMoveTheQueryThroughTime() {
    const query = encodeURIComponent("MATCH (c:Client) RETURN c.name ORDER BY c.name");
    await page.goto(link(`/g/clients/query#q=${query}`));
    await page.getByText("2 rows").waitFor();
    await page.getByRole("slider", { name: "Commit" }).press("ArrowLeft");
    await page.getByRole("region", { name: "Rows", exact: true }).getByText("Ann").waitFor();
    assert.match(page.url(), /at=co_/);
    await page.reload();
    await page.getByText("3 rows").waitFor();
}

async function edgesWithSeveralEndsAreDrawnAndEdited() {
    const schema = "node A { id: I64 @key } node `B b` { id: I64 @key } edge R: A -> A | `B b` { from: I64? }";
    await api("POST", "/v1/graphs", { name: "ends", schema });
    const ask = async (cypher) => (await api("POST", "/v1/graphs/ends/query", { cypher })).rows;
    await ask("CREATE (a:A {id: 1})-[:R {from: 7}]->(:`B b` {id: 1}), (a)-[:R {from: 8}]->(a)");
    await page.goto(link("/g/ends"));
    await page.locator(".type-card", { hasText: "B b" }).filter({ hasText: "R" }).click();
    await page.getByRole("img", { name: "2 nodes, 1 relationship" }).waitFor();
    await page.goto(link(`/g/ends/data/${encodeURIComponent("A:R:B b")}`));
    await page.getByText("1 to 1 of 1").waitFor();
    await type(0, 2, "9");
    await page.getByRole("button", { name: "Commit to main" }).click();
    await page.getByRole("form", { name: "Changes" }).waitFor({ state: "hidden" });
    assert.deepEqual(await ask("MATCH ()-[r]->(n) RETURN r.from ORDER BY labels(n)"), [[8], [9]]);
}

export async function dataSteps() {
    await step("files become a graph as the user corrects them", filesBecomeAGraph);
    await step("a script becomes an open graph", scriptBecomesAnOpenGraph);
    await step("newer files become a review", newerFilesBecomeAReview);
    await step("newer files are merged with edits", newerFilesAreMergedWithEdits);
    await step("rows are edited in place and committed together", rowsAreEditedTogether);
    await step("an edit of a protected branch opens a review", protectedBranchGetsAReview);
    await step("branches and commits show their changes", branchesAndCommitsShowTheirChanges);
    await step("keys move a query through time", keysMoveTheQueryThroughTime);
    await step("edges with several ends are drawn and edited", edgesWithSeveralEndsAreDrawnAndEdited);
}
