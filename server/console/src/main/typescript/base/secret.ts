/**
 * The half of the session's token that is not in the cookie. Browsers send a cookie to every port of a host, but
 * only the tabs of this origin share its storage.
 */
const KEY = "hedgerow:session";

export const secret = (): string => localStorage.getItem(KEY) ?? "";

export const keepSecret = (next: string): void => localStorage.setItem(KEY, next);

/** Calls the function when another window has signed in or out. */
export const onSecret = (listener: () => void): void =>
    window.addEventListener("storage", ({ key }) => key === KEY && listener());

/** What every request to the API needs besides the cookie. */
export const sessionHeader = (of = secret()): Record<string, string> => ({ "Hedgerow-Session": of });
