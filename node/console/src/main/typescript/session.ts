/** The session of this browser. The page itself keeps neither tokens nor codes. */
import type { SignIn } from "./base/api";
import { setSignedOut } from "./base/connection";
import { client } from "./base/data";
import { request } from "./base/request";

/** Why the link of `hedgerow up` did not sign in. */
export let linkFailure: Error | null = null;

export async function signIn(secret: SignIn): Promise<void> {
    await request("POST", "/v1/session", { body: secret });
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

/** Replaces the start page by the address that this tab has left for the provider. */
export function comeBack(): void {
    try {
        const left = sessionStorage.getItem(LEFT);
        sessionStorage.removeItem(LEFT);
        if (left && location.href === `${location.origin}/`) {
            history.replaceState(null, "", left);
        }
    } catch {
        // a browser without storage stays on the start page
    }
}

export async function signOut(): Promise<void> {
    await request("DELETE", "/v1/session");
    location.assign("/");
}
