/** Changes the schema of a branch, after its plan. */
import { useState } from "react";
import type { Schema, SchemaPlan } from "hedgerow-client/api";
import { STAY } from "../base/action";
import { graphPath, useMay } from "../base/data";
import { count } from "../base/format";
import { Chip } from "../base/parts";
import { go } from "../base/place";
import { request } from "../base/request";
import { write } from "../base/write";
import { DialogButton, FormDialog } from "../form";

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
    current: Schema;
}

/** Warns that the edited text replaces the whole schema, and so undoes what others have changed since it was read. */
const Overtaken = ({ current }: { current: Schema }) => (
    <div role="alert" className="overtaken">
        <p className="changed">
            Someone has changed the schema since you began. Your text undoes their change, unless you add it.
        </p>
        <details>
            <summary>Show the schema as it is now</summary>
            <pre className="policy">{current.text}</pre>
        </details>
        <label className="row">
            <input type="checkbox" required />
            My text has what must stay of their change
        </label>
    </div>
);

function Migration({ graph, branch, current, close }: Options & { close: () => void }) {
    const [begun] = useState(current.version);
    const [schema, setSchema] = useState(current.text);
    const [planned, setPlanned] = useState<{ schema: string; plan: SchemaPlan }>();
    const plan = planned?.schema === schema ? planned.plan : undefined;
    const ready = plan !== undefined && plan.steps.length > 0 && plan.refusals.length === 0;
    const submit = async () => {
        const path = `${graphPath(graph)}/schema`;
        const body = { schema, on: branch };
        if (!ready) {
            setPlanned({ schema, plan: await request<SchemaPlan>("POST", `${path}/plan`, { body }) });
            return STAY;
        }
        const { operation } = await write<SchemaPlan>("POST", `${path}/apply`, {
            ...body,
            ifVersion: plan.version,
        }).catch((error: unknown) => {
            setPlanned(undefined);
            throw error;
        });
        return operation && go({ view: "operations", id: operation.id });
    };
    return (
        <FormDialog
            title={`Change the schema of ${branch}`}
            className="migration-dialog"
            submit={ready ? "Apply" : "Show the plan"}
            destructive={ready && plan.details.some(({ category }) => TONES[category] === "bad")}
            onSubmit={submit}
            onClose={close}
        >
            <label htmlFor="migration-schema">New schema</label>
            <textarea
                id="migration-schema"
                rows={12}
                spellCheck={false}
                value={schema}
                onChange={(event) => setSchema(event.target.value)}
            />
            {plan && <Steps plan={plan} />}
            {ready && plan.version !== begun && <Overtaken key={plan.version} current={current} />}
        </FormDialog>
    );
}

export function MigrationButton(options: Options) {
    const mayChange = useMay(options.graph, options.branch, "schema");
    return (
        mayChange && <DialogButton label="Change">{(close) => <Migration {...options} close={close} />}</DialogButton>
    );
}
