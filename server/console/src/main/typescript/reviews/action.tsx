/** Requests that change a review. */
import { useState } from "react";
import { client } from "../base/data";
import { Failure } from "../base/parts";

/**
 * Runs one action at a time. `status` shows why it failed, or that its answer was lost.
 *
 * @param queryKey the queries to read again afterwards; by default, all
 */
export function useAction(queryKey: string[] = []) {
    const [error, setError] = useState<Error | null>(null);
    const [busy, setBusy] = useState(false);
    const [isLost, setLost] = useState(false);
    const run = async (work: (onLost: () => void) => Promise<unknown>) => {
        setBusy(true);
        setError(null);
        await work(() => setLost(true)).catch(setError);
        await client.invalidateQueries({ queryKey });
        setBusy(false);
        setLost(false);
    };
    const status = (
        <>
            {isLost && (
                <p className="lost-answer" role="status">
                    The connection broke before the answer. The page asks the server what happened, and nothing happens
                    twice.
                </p>
            )}
            {error && <Failure error={error} />}
        </>
    );
    return { busy, status, run };
}
