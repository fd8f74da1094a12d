/** A tree of 3,000 branches with a line of 1,000: it is shown, searched and pruned. */
import assert from "node:assert/strict";
import { SERVER_LINK, api, checkAccessibility, end, link, page, step } from "./browser.js";

const GRAPH = "/v1/graphs/search";
const fork = (name, from) => api("POST", `${GRAPH}/branches`, { name, from });
const write = (at) => api("POST", `${GRAPH}/query`, { at, cypher: "CREATE (:Step)", message: `Try ${at}` });
const row = (name) => page.locator(".branch", { has: page.locator("b", { hasText: new RegExp(`^${name}$`) }) });

await api("POST", "/v1/graphs", { name: "search" });
for (let i = 0; i < 1000; i++) {
    await fork(`line-${i}`, i === 0 ? "main" : `line-${i - 1}`);
}
// one token can have 2,500
const { token } = await api("POST", "/v1/tokens", { name: "robin", right: "write" });
for (let i = 0; i < 2000; i++) {
    const body = { name: `bush-${i}`, from: i < 3 ? "main" : `bush-${Math.floor(i / 3) - 1}` };
    await api("POST", `${GRAPH}/branches`, body, token);
}
await write("line-2");
await write("bush-4");

await step("a large tree begins with the forks of main", async () => {
    await page.goto(SERVER_LINK);
    await page.getByRole("link", { name: "search" }).first().waitFor();
    await page.goto(link("/g/search/branches"));
    await row("line-0").getByText("+999").waitFor();
    assert.equal(await page.locator(".branch").count(), 5);
});

await step("a long line is not indented", async () => {
    await page.getByRole("button", { name: "Forks of line-0" }).click();
    await row("line-2").getByText("1 ahead").waitFor();
    const left = async (name) => (await row(name).locator("b").boundingBox()).x;
    assert.equal(await left("line-40"), await left("line-1"));
    await page.getByText("50 of 1,004").waitFor();
    await page.getByRole("button", { name: "Forks of line-0" }).click();
    await page.getByRole("button", { name: "Forks of bush-0" }).click();
    await row("bush-4").getByText("Try bush-4").waitFor();
    await checkAccessibility("branch-tree");
});

await step("an inner branch is found and deleted, and then a tree", async () => {
    await page.goto(link("/g/search/branches"));
    await page.getByLabel("Find a branch").fill("line-50");
    await row("line-500").locator("summary").click();
    await page.getByRole("button", { name: "Delete", exact: true }).click();
    await page.getByRole("dialog", { name: "Delete line-500?" }).getByRole("button", { name: "Delete" }).click();
    await row("line-501").getByText("same as line-499").waitFor();
    await row("line-50").locator("summary").click();
    await page.getByRole("button", { name: "Delete with forks" }).click();
    await page
        .getByRole("dialog", { name: "Delete line-50 and 948 forks?" })
        .getByRole("button", { name: "Delete" })
        .click();
    await page.getByText("No branch has this name.").waitFor();
});

await step("the history of main follows its commits", async () => {
    await write("main");
    await page.goto(link("/g/search/history"));
    await page.getByText("Try main").waitFor();
    await api("POST", `${GRAPH}/query`, { cypher: "CREATE (:Step)", message: "While it is shown" });
    await page.getByText("While it is shown").waitFor();
});

await step("a commit during the first read of the history is shown", async () => {
    const read = Promise.withResolvers();
    await page.route("**/log?*", async (route) => read.resolve({ route, response: await route.fetch() }), { times: 1 });
    await page.reload();
    const { route, response } = await read.promise;
    const hasCommit = async (each) => each.url().endsWith("/tree") && (await each.text()).includes(await commit);
    const announced = page.waitForResponse((each) => hasCommit(each).catch(() => false));
    const commit = api("POST", `${GRAPH}/query`, { cypher: "CREATE (:Step)", message: "While it is read" }).then(
        (answer) => answer.commit,
    );
    await announced;
    await route.fulfill({ response });
    await page.getByText("While it is read").waitFor();
});

await end();
