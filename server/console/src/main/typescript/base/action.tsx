/** The state of what a button or a form asks the server to do. */
import { useRef, useState } from "react";
import { useConnection } from "./connection";
import { client } from "./data";
import { Failure } from "./parts";

/** The result of a step that has changed nothing, such as a plan. Its form stays open, and is ready at once. */
export const STAY = Symbol("stay");

/**
 * Runs one action at a time, and then reads the data again. `run` tells whether it succeeded, and `status` shows why it
 * failed, or that an answer was lost.
 *
 * @param queryKey the queries to read again; by default, all
 */
export function useAction(queryKey: string[] = []) {
    const [error, setError] = useState<Error | null>(null);
    const [busy, setBusy] = useState(false);
    const isRunning = useRef(false);
    const { lostAt } = useConnection();
    const run = async (work: () => Promise<unknown>): Promise<boolean> => {
        if (isRunning.current) {
            return false;
        }
        isRunning.current = true;
        setBusy(true);
        setError(null);
        let outcome: unknown;
        try {
            outcome = await work();
            return true;
        } catch (failure) {
            setError(failure as Error);
            return false;
        } finally {
            if (outcome !== STAY) {
                await client.invalidateQueries({ queryKey });
            }
            isRunning.current = false;
            setBusy(false);
        }
    };
    const status = (
        <>
            {busy && lostAt !== null && (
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
