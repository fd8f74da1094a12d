/** Operates a cluster of three servers, and works on while the server of the page is killed. */
import assert from "node:assert/strict";
import { SERVER_LINK, api, checkAccessibility, context, control, end, link, page, step } from "./browser.js";

const leader = async () => (await api("GET", "/v1/cluster")).members.find((each) => each.role === "leader");
const members = page.getByRole("region", { name: "Members" }).getByRole("row");
const replicas = page.getByRole("region", { name: "Replicas of group 0" }).getByRole("row");
const write = (code, message) =>
    api("POST", "/v1/graphs/towns/mutate", { ops: [{ type: "Town", data: { code } }], message });

await api("POST", "/v1/graphs", { name: "towns", schema: "node Town { code: String @key }" });
await write("A", "Before the restart");

await step("the fleet shows the range with its replicas", async () => {
    await page.goto(SERVER_LINK);
    await page.getByRole("link", { name: "Fleet" }).click();
    await replicas.filter({ hasText: "up to date" }).nth(2).waitFor();
    await checkAccessibility("cluster");
});

await step("the fleet shows its cells, and cordons one", async () => {
    await api("POST", "/v1/cells", { name: "east" });
    await page.goto(link("/fleet"));
    const cells = page.getByRole("region", { name: "Cells" }).getByRole("row");
    await cells.filter({ hasText: "east" }).getByText("joining").waitFor();
    await cells.getByRole("button", { name: "Cordon" }).click();
    await cells.getByRole("button", { name: "Uncordon" }).click();
    await cells.getByText("ready").waitFor();
    await checkAccessibility("cells");
});

await step("another member becomes the leader", async () => {
    await page.goto(link("/fleet"));
    const next = (await api("GET", "/v1/cluster")).members.find((each) => each.role === "voter");
    await members.filter({ hasText: next.address }).getByRole("button", { name: "Make leader" }).click();
    await page.getByRole("button", { name: "Change the leader" }).click();
    await replicas.filter({ hasText: next.address }).getByText("leader", { exact: true }).waitFor();
    assert.equal((await leader()).id, next.id);
});

await step("a table that has moved appears with its group", async () => {
    await api("POST", "/v1/tables/CreateTable", {
        TableName: "orders",
        BillingMode: "PAY_PER_REQUEST",
        KeySchema: [{ AttributeName: "id", KeyType: "HASH" }],
        AttributeDefinitions: [{ AttributeName: "id", AttributeType: "S" }],
    });
    await api("POST", "/v1/ranges/move", { table: "orders", group: 1 });
    await page.getByText("Group 1 with table orders").waitFor();
    await page.getByRole("region", { name: "Replicas of group 1" }).getByText("up to date").nth(2).waitFor();
});

await step("two tabs go on after a restart of their server, and nothing typed is lost", async () => {
    const history = await context.newPage();
    await history.goto(link("/g/towns/history"));
    await history.getByText("Before the restart").waitFor();
    await page.goto(link("/g/towns/query"));
    const editor = page.getByRole("textbox", { name: "Query" });
    await editor.click();
    await page.keyboard.press("Control+A");
    await page.keyboard.insertText("MATCH (t:Town) RETURN count(t) + 40 AS towns");

    await control("kill 0");
    await page.keyboard.press("Control+Enter");
    await page.getByText("The server does not answer").first().waitFor();
    await control("start 0");
    await write("B", "After the restart");

    await history.getByText("After the restart").waitFor();
    await editor.click();
    await page.keyboard.press("Control+Enter");
    await page.getByRole("region", { name: "Rows" }).getByText("42").waitFor();
    await history.close();
});

await step("the open view shows a member that is lost", async () => {
    await page.goto(link("/fleet"));
    await replicas.filter({ hasText: "up to date" }).nth(2).waitFor();
    await control("kill 2");
    await replicas.getByText("no answer").waitFor();
    await members.getByText(/silent for/).waitFor();
});

await end();
