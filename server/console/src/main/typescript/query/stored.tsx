/** Runs a stored query by its name, with a field for each parameter. */
import { type FormEvent, useState } from "react";
import type { StoredQuery, QueryResult } from "hedgerow-client/api";
import { client, graphPath } from "../base/data";
import { ValueEditor } from "../base/editor";
import { plural, short, totals } from "../base/format";
import { type Field, problem, typedValue } from "../base/input";
import { Button } from "../base/parts";
import { go } from "../base/place";
import { text } from "../base/values";
import { write } from "../base/write";
import { Dialog } from "../dialog";
import { WriteFailure } from "../reviews/repeat";
import { parameterTexts } from "./parameters";
import { Brief } from "./vector";

const ROWS_MAX = 100;

function Outcome({ result }: { result: QueryResult }) {
    const written = result.written && totals(result.written.counts);
    return (
        <>
            <p className="muted" role="status">
                {written
                    ? `${written.inserted} inserted, ${written.updated} updated, ${written.deleted} deleted`
                    : (result.truncated ? "First " : "") + plural(result.rows.length, "row")}
                {` at ${short(result.commit)}`}
            </p>
            {result.columns.length > 0 && (
                <div className="stored-rows" role="region" aria-label="Rows" tabIndex={0}>
                    <table>
                        <thead>
                            <tr>
                                {result.columns.map(({ name }) => (
                                    <th key={name}>{name}</th>
                                ))}
                            </tr>
                        </thead>
                        <tbody>
                            {result.rows.map((row, at) => (
                                <tr key={at}>
                                    {row.map((value, column) => (
                                        <td key={column}>
                                            <Brief value={value} />
                                        </td>
                                    ))}
                                </tr>
                            ))}
                        </tbody>
                    </table>
                </div>
            )}
        </>
    );
}

type RunOptions = { graph: string; at: string; query: StoredQuery; onClose: () => void };

export function RunStored({ graph, at: shown, query, onClose }: RunOptions) {
    const [outcome, setOutcome] = useState<QueryResult | Error | "running" | null>(null);
    const [at, setAt] = useState(shown);
    const [typed, setTyped] = useState<Record<string, string>>({});
    const types = Object.entries(query.types ?? {});
    const writes = query.kind === "mutation";
    const fieldOf = (name: string, type: string): Field => ({
        type: type.replace(/\?$/, ""),
        nullable: type.endsWith("?") || Object.hasOwn(query.parameters, name),
    });
    const canRun =
        outcome !== "running" && !types.some(([name, type]) => problem(fieldOf(name, type), typed[name] ?? ""));
    const run = async (event: FormEvent<HTMLFormElement>) => {
        event.preventDefault();
        if (!canRun) {
            return;
        }
        setOutcome("running");
        try {
            const given = types.filter(([name]) => typed[name]);
            const parameters = Object.fromEntries(
                given.map(([name, type]) => [name, typedValue(fieldOf(name, type), typed[name]!)]),
            );
            const path = `${graphPath(graph)}/stored-queries/${encodeURIComponent(query.name)}/run?values=typed`;
            // the text that this dialog shows is that of main
            const body = { parameters, at, definedAt: "main", maxRows: ROWS_MAX };
            setOutcome(await write<QueryResult>("POST", path, body));
            if (writes) {
                await client.invalidateQueries();
            }
        } catch (failure) {
            setOutcome(failure as Error);
        }
    };
    const edit = () => {
        go({ view: "query", graph, at, text: query.cypher, parameters: parameterTexts(query.parameters) });
        onClose();
    };
    return (
        <Dialog
            label={`Run ${query.name}`}
            className="form-dialog migration-dialog"
            holds={outcome === "running"}
            onClose={onClose}
        >
            <form onSubmit={(event) => void run(event)}>
                <h2>{query.name}</h2>
                {query.description && <p>{query.description}</p>}
                <pre className="stored-rows" role="region" aria-label="Text" tabIndex={0}>
                    {query.cypher ?? query.gq}
                </pre>
                {types.map(([name, type]) => (
                    <label key={name} className="stored-field">
                        <code>
                            ${name}: {type}
                        </code>
                        <ValueEditor
                            label={`$${name}: ${type}`}
                            field={fieldOf(name, type)}
                            typed={typed[name] ?? ""}
                            placeholder={name in query.parameters ? text(query.parameters[name]) : ""}
                            onChange={(next) => setTyped({ ...typed, [name]: next })}
                            onKey={({ key, currentTarget }) => key === "Enter" && currentTarget.form!.requestSubmit()}
                        />
                    </label>
                ))}
                <label className="stored-field">
                    {writes ? "Changes the branch" : "Reads the branch, commit or time"}
                    <input
                        name="at"
                        required
                        value={at}
                        onChange={(event) => setAt(event.target.value)}
                        spellCheck={false}
                    />
                </label>
                {outcome instanceof Error && (
                    <WriteFailure graph={graph} branch={at} error={outcome} onBranch={setAt} />
                )}
                {outcome && outcome !== "running" && !(outcome instanceof Error) && <Outcome result={outcome} />}
                <div className="row">
                    <Button primary type="submit" disabled={!canRun}>
                        Run
                    </Button>
                    {query.cypher && <Button onClick={edit}>Open in the editor</Button>}
                    <Button onClick={onClose}>Close</Button>
                </div>
            </form>
        </Dialog>
    );
}
