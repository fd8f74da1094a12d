/** The running server of a test. `ConsoleTest` sets its variables. */
import assert from "node:assert/strict";

export const { SERVER_URL, SERVER_TOKEN, SERVER_LINK } = process.env;

/** A request to the REST API, with the administrator's token or another one. */
export async function api(method, path, body, token = SERVER_TOKEN) {
    const headers = { Authorization: `Bearer ${token}`, "Content-Type": "application/json" };
    const response = await fetch(SERVER_URL + path, { method, headers, body: JSON.stringify(body) });
    assert.ok(response.ok, `${path}: ${await response.clone().text()}`);
    return response.json();
}

export const link = (path) => SERVER_URL + path;
