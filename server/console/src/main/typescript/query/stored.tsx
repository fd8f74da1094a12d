/** Runs a stored query by its name, with a field for each parameter. */
import { type FormEvent, useState } from "react";
import type { StoredQuery, Json, QueryResult } from "hedgerow-client/api";
import { newKey } from "hedgerow-client/http";
import { client, graphPath } from "../base/data";
import { plural, short, totals } from "../base/format";
import { Button } from "../base/parts";
import { go } from "../base/place";
import { request } from "../base/request";
import { text } from "../base/values";
import { Dialog } from "../dialog";
import { WriteFailure } from "../reviews/repeat";
import { Brief } from "./vector";

const ROWS_MAX = 100;

/** The server parses text as the declared type, so only JSON is parsed here. */
function argument(type: string, typed: string): Json {
    return type.startsWith("Json") ? (JSON.parse(typed) as Json) : typed;
}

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

export function RunStored({ graph, query, onClose }: { graph: string; query: StoredQuery; onClose: () => void }) {
    const [outcome, setOutcome] = useState<QueryResult | Error | "running" | null>(null);
    const [at, setAt] = useState("main");
    const types = Object.entries(query.types ?? {});
    const writes = query.kind === "mutation";
    const run = async (event: FormEvent<HTMLFormElement>) => {
        event.preventDefault();
        const form = new FormData(event.currentTarget);
        const typed = (name: string) => String(form.get(`$${name}`));
        setOutcome("running");
        try {
            const given = types.filter(([name]) => typed(name) !== "");
            const parameters = Object.fromEntries(given.map(([name, type]) => [name, argument(type, typed(name))]));
            const path = `${graphPath(graph)}/stored-queries/${encodeURIComponent(query.name)}/run?numbers=safe&values=typed`;
            // the text that this dialog shows is that of main
            const body = { parameters, at, definedAt: "main", maxRows: ROWS_MAX };
            setOutcome(await request<QueryResult>("POST", path, { body, key: newKey() }));
            if (writes) {
                await client.invalidateQueries();
            }
        } catch (failure) {
            setOutcome(failure as Error);
        }
    };
    const edit = () => {
        go({ view: "query", graph, text: query.cypher });
        onClose();
    };
    return (
        <Dialog label={`Run ${query.name}`} className="form-dialog migration-dialog" onClose={onClose}>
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
                        <input
                            name={`$${name}`}
                            spellCheck={false}
                            placeholder={name in query.parameters ? text(query.parameters[name]) : ""}
                            required={!type.endsWith("?") && !(name in query.parameters)}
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
                    <Button primary type="submit" disabled={outcome === "running"}>
                        Run
                    </Button>
                    {query.cypher && <Button onClick={edit}>Open in the editor</Button>}
                    <Button onClick={onClose}>Close</Button>
                </div>
            </form>
        </Dialog>
    );
}
