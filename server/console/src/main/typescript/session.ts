/** The session of this browser. The page itself keeps no code, and only half of a token. */
import type { Session, SignIn } from "hedgerow-client/api";
import { setSignedOut } from "./base/connection";
import { client } from "./base/data";
import { showGraph } from "./base/live";
import { request } from "./base/request";
import { keepSecret, sessionHeader } from "./base/secret";

/** Why the link of `hedgerow up` did not sign in. */
export let linkFailure: Error | null = null;

function begin(secret: string): void {
    keepSecret(secret);
    showGraph();
}

export async function signIn(secret: SignIn): Promise<void> {
    begin((await request<Session>("POST", "/v1/session", { body: secret })).secret!);
    setSignedOut(false);
    await client.resetQueries();
}

const codeInAddress = (): string | null => new URLSearchParams(location.hash.slice(1)).get("code");

// a link that is entered into an open page changes only the fragment
window.addEventListener("hashchange", () => codeInAddress() && location.reload());

/** Signs in with the code in the address, if there is one. It can be used once, so it leaves the address. */
export async function signInByLink(): Promise<void> {
    const code = codeInAddress();
    if (code) {
        history.replaceState(null, "", location.pathname + location.search);
        await signIn({ code }).catch((error: Error) => (linkFailure = error));
    }
}

const LEFT = "hedgerow.left";

/** Goes to the identity provider, which sends the browser back to the start page. */
export function leaveFor(url: string): void {
    try {
        sessionStorage.setItem(LEFT, location.href);
    } finally {
        location.assign(url);
    }
}

/** Takes the session from the address, and returns to the page that this tab has left for the provider. */
export async function comeBack(): Promise<void> {
    const secret = new URLSearchParams(location.hash.slice(1)).get("session");
    if (!secret) {
        return;
    }
    history.replaceState(null, "", sessionStorage.getItem(LEFT) ?? "/");
    sessionStorage.removeItem(LEFT);
    // any page can link here, and must not replace a session by nonsense
    const answer = await fetch("/v1/tokens/self", { headers: sessionHeader(secret) }).catch(() => undefined);
    if (answer?.ok) {
        begin(secret);
    }
}

export async function signOut(): Promise<void> {
    await request("DELETE", "/v1/session");
    begin("");
    location.assign("/");
}
