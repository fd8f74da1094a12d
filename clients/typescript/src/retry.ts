/** Waits, but not beyond an abort. */
export function pause(milliseconds: number, signal?: AbortSignal): Promise<void> {
    return new Promise((resolve) => {
        const end = () => {
            clearTimeout(timer);
            signal?.removeEventListener("abort", end);
            resolve();
        };
        const timer = setTimeout(end, signal?.aborted ? 0 : milliseconds);
        signal?.addEventListener("abort", end);
    });
}

/**
 * Repeats an attempt until it succeeds.
 *
 * @param delay gets each failure and the number of earlier ones. It returns the milliseconds until the next attempt, or
 *     throws to give up.
 */
export async function retry<T>(
    attempt: () => Promise<T>,
    delay: (error: unknown, earlier: number) => number,
    signal?: AbortSignal,
): Promise<T> {
    for (let earlier = 0; ; earlier++) {
        try {
            return await attempt();
        } catch (error) {
            await pause(delay(error, earlier), signal);
        }
    }
}
