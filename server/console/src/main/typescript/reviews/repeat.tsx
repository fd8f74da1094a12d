/** Offers to repeat a write on a new branch if the protection of a branch has refused it. */
import type { ReactNode } from "react";
import { flushSync } from "react-dom";
import { HedgerowError } from "hedgerow-client/http";
import { useAction } from "../base/action";
import { Button, Failure } from "../base/parts";
import { newBranch } from "./propose";

type Options = { graph: string; branch: string; error: Error; place?: ReactNode; onBranch: (branch: string) => void };

/** @param onBranch directs the write to the new branch. A surrounding form is then submitted again. */
export function WriteFailure({ graph, branch, error, place, onBranch }: Options) {
    const action = useAction();
    const context = error instanceof HedgerowError ? error.context : {};
    const repeat = (form: HTMLFormElement | null) =>
        action.run(async () => {
            const created = await newBranch(graph, branch, "edit");
            flushSync(() => onBranch(created));
            form?.requestSubmit();
        });
    return (
        <>
            <Failure error={error} place={place}>
                {context.protected === true && context.branch === branch && (
                    <Button small disabled={action.busy} onClick={(event) => void repeat(event.currentTarget.form)}>
                        Repeat on a new branch
                    </Button>
                )}
            </Failure>
            {action.status}
        </>
    );
}
