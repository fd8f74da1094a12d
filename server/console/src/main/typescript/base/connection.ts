/** Whether the server answers, and whether it knows the browser. All views show the same state. */
import { useSyncExternalStore } from "react";

export interface Connection {
    /** When the server stopped to answer; null while it answers. */
    lostAt: number | null;
    /** Whether the session ended or there was none. */
    signedOut: boolean;
}

const RETRY_MS = 1500;

let state: Connection = { lostAt: null, signedOut: false };
let timer: ReturnType<typeof setTimeout> | undefined;
let isProbing = false;
const listeners = new Set<() => void>();
const returns = new Set<() => void>();

function change(next: Partial<Connection>): void {
    state = { ...state, ...next };
    listeners.forEach((listener) => listener());
}

export function useConnection(): Connection {
    return useSyncExternalStore(
        (listener) => {
            listeners.add(listener);
            return () => listeners.delete(listener);
        },
        () => state,
    );
}

/** Calls the function whenever the server answers again. */
export function onReturn(callback: () => void): void {
    returns.add(callback);
}

/** Records that the server did not answer, and asks until it does. */
export function lost(): void {
    if (state.lostAt === null) {
        change({ lostAt: Date.now() });
        timer = setTimeout(probe, RETRY_MS);
    }
}

async function probe(): Promise<void> {
    isProbing = true;
    clearTimeout(timer);
    const isReady = await fetch("/readyz").then(
        (response) => response.ok,
        () => false,
    );
    isProbing = false;
    if (isReady) {
        change({ lostAt: null });
        returns.forEach((callback) => callback());
    } else {
        timer = setTimeout(probe, RETRY_MS);
    }
}

/** Records an answer. A starting server also answers, so the connection counts as lost until a probe finds it ready. */
export function noteAnswer(): void {
    if (state.lostAt !== null && !isProbing) {
        void probe();
    }
}

export function setSignedOut(signedOut: boolean): void {
    if (state.signedOut !== signedOut) {
        change({ signedOut });
    }
}
