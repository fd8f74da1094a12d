/** Changes the schema of a branch, after its plan. */
import { useState } from "react";
import type { SchemaPlan } from "hedgerow-client/api";
import { newKey } from "hedgerow-client/http";
import { client, graphPath, useBranch } from "../base/data";
import { count } from "../base/format";
import { Button, Chip, Failure } from "../base/parts";
import { go } from "../base/place";
import { request } from "../base/request";
import { Dialog } from "../dialog";

const TONES = {
    additive: "good",
    checked: "info",
    converting: "warn",
    "soft drop": "bad",
    "hard drop": "bad",
} as const;

function Steps({ plan }: { plan: SchemaPlan }) {
    if (plan.steps.length === 0) return <p className="muted">The branch has this schema already.</p>;
    return (
        <>
            <table aria-label="Steps">
                <thead>
                    <tr>
                        <th>Step</th>
                        <th>Class</th>
                        <th className="number">Rows</th>
                        <th className="number">Obstacles</th>
                    </tr>
                </thead>
                <tbody>
                    {plan.details.map((each, at) => (
                        <tr key={at}>
                            <td>{each.step}</td>
                            <td>
                                <Chip tone={TONES[each.category]}>{each.category}</Chip>
                            </td>
                            <td className="number">{count(each.rows)}</td>
                            <td className="number">{count(each.obstacles) + (each.complete ? "" : " so far")}</td>
                        </tr>
                    ))}
                </tbody>
            </table>
            {plan.refusals.length > 0 && (
                <ul aria-label="Rows that prevent the change" tabIndex={0}>
                    {plan.refusals.map((each, at) => (
                        <li key={at}>
                            <code>{each.place}</code> {each.problem} <span className="muted">{each.fix}</span>
                        </li>
                    ))}
                </ul>
            )}
            {plan.brokenQueries && (
                <ul aria-label="Stored queries that the change breaks" tabIndex={0}>
                    {plan.brokenQueries.map((each) => (
                        <li key={each.place}>
                            <Chip tone={TONES.checked}>breaks</Chip> <code>{each.place}</code> {each.problem}
                        </li>
                    ))}
                </ul>
            )}
        </>
    );
}

interface Options {
    graph: string;
    branch: string;
    text: string;
}

function Migration({ graph, branch, text, close }: Options & { close: () => void }) {
    const [schema, setSchema] = useState(text);
    const [plan, setPlan] = useState<SchemaPlan | null>(null);
    const [error, setError] = useState<Error | null>(null);
    const [busy, setBusy] = useState(false);
    const ready = plan !== null && plan.steps.length > 0 && plan.refusals.length === 0;
    const submit = async () => {
        const path = `${graphPath(graph)}/schema`;
        const body = { schema, on: branch };
        setBusy(true);
        setError(null);
        try {
            if (ready) {
                const { operation } = await request<SchemaPlan>("POST", `${path}/apply`, {
                    body: { ...body, ifVersion: plan.version },
                    key: newKey(),
                });
                await client.invalidateQueries();
                close();
                if (operation) go({ view: "operations", id: operation.id });
            } else {
                setPlan(await request<SchemaPlan>("POST", `${path}/plan`, { body }));
            }
        } catch (failure) {
            setError(failure as Error);
            setPlan(null);
        }
        setBusy(false);
    };
    return (
        <Dialog label="Change the schema" className="form-dialog migration-dialog" onClose={close}>
            <form
                onSubmit={(event) => {
                    event.preventDefault();
                    void submit();
                }}
            >
                <h2>Change the schema of {branch}</h2>
                <label htmlFor="migration-schema">New schema</label>
                <textarea
                    id="migration-schema"
                    rows={12}
                    spellCheck={false}
                    readOnly={busy}
                    value={schema}
                    onChange={(event) => {
                        setSchema(event.target.value);
                        setPlan(null);
                    }}
                />
                {plan && <Steps plan={plan} />}
                {error && <Failure error={error} />}
                <div className="row">
                    <Button primary type="submit" disabled={busy}>
                        {ready ? "Apply" : "Show the plan"}
                    </Button>
                    <Button onClick={close}>Cancel</Button>
                </div>
            </form>
        </Dialog>
    );
}

export function MigrationButton(options: Options) {
    const [open, setOpen] = useState(false);
    const known = useBranch(options.graph, options.branch).data;
    if (!known?.may.includes("write")) return null;
    return (
        <>
            <Button onClick={() => setOpen(true)}>Change</Button>
            {open && <Migration {...options} close={() => setOpen(false)} />}
        </>
    );
}
