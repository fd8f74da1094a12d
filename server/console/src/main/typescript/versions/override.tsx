/** Asks for a reason after a check has refused a change. With one, an administrator can make it anyway. */
import { useState } from "react";
import { HedgerowError } from "hedgerow-client/http";
import { Field, typed } from "../form";

/** @param verb completes "Reason to" */
export function useOverride(verb: string) {
    const [isRefused, setRefused] = useState(false);
    return {
        send: (form: FormData, work: (reason: string | undefined) => Promise<unknown>) =>
            work(typed(form, "reason")).catch((error: unknown) => {
                setRefused(isRefused || (error instanceof HedgerowError && error.code === "check_failed"));
                throw error;
            }),
        field: isRefused && (
            <Field
                label={`Reason to ${verb} although a check fails`}
                name="reason"
                maxLength={1000}
                placeholder="It is recorded"
            />
        ),
    };
}
