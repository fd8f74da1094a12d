/** Writes to a protected branch. */
import assert from "node:assert/strict";
import { SERVER_LINK, api, end, link, page, step } from "./browser.js";

await step("a write that a protection has refused is repeated on a new branch", async () => {
    const graph = "/v1/graphs/guarded";
    await api("POST", "/v1/graphs", { name: "guarded", schema: "node Tea { name: String @key }" });
    await api("PUT", `${graph}/branches/main`, { protected: true, approvals: 1 });
    await page.goto(SERVER_LINK);
    await page.getByRole("link", { name: "guarded" }).first().waitFor();
    const repeat = page.getByRole("button", { name: "Repeat on a new branch" });
    await page.goto(link(`/g/guarded/query#q=${encodeURIComponent("RETURN 1; CREATE (:Tea {name: 'a'})")}`));
    await page.getByRole("button", { name: /^Run/ }).click();
    await repeat.click();
    await page.getByRole("status").getByText("+1").waitFor();
    const at = new URL(page.url()).searchParams.get("at");
    assert.match(at, /^edit-/);
    const teas = await api("POST", `${graph}/query`, { at, cypher: "MATCH (t:Tea) RETURN t.name" });
    assert.deepEqual(teas.rows, [["a"]]);

    await page.goto(link(`/g/guarded/query?at=main#q=${encodeURIComponent("RETURN 2")}`));
    await page.getByRole("button", { name: "Save" }).click();
    await page.getByLabel("Name", { exact: true }).fill("two");
    await page.keyboard.press("Enter");
    const saved = page.waitForResponse((response) => /stored-queries\/two\?on=edit-/.test(response.url()));
    await repeat.click();
    assert.ok((await saved).ok());
});

await step("a review without checks does not explain them, and a disabled button is dimmed", async () => {
    const { branches } = await api("GET", "/v1/graphs/guarded/branches");
    const from = branches.find(({ name }) => name !== "main").name;
    await api("POST", "/v1/graphs/guarded/reviews", { from });
    await page.goto(link("/g/guarded/reviews/1"));
    const tab = page.getByRole("button", { name: "Effect no checks", disabled: true });
    assert.ok((await tab.evaluate((button) => getComputedStyle(button).opacity)) < 1);
    assert.equal(await page.locator("#effect").count(), 0);
});

await end();
