/** Saves a query with the graph, for others and for reviews. */
import { type FormEvent, useState } from "react";
import { Bookmark } from "lucide-react";
import type { Json } from "hedgerow-client/api";
import { client, graphPath } from "../base/data";
import { Button } from "../base/parts";
import { write } from "../base/write";
import { Dialog } from "../dialog";
import { WriteFailure } from "../reviews/repeat";

const kinds = [
    { value: "saved", name: "Saved", meaning: "Others find it with Ctrl K." },
    { value: "watched", name: "Watched", meaning: "Reviews show how its rows change." },
    {
        value: "check",
        name: "Check",
        meaning: "It finds what must not exist. A merge that gives it rows needs a reason.",
    },
];

const mutation = { value: "mutation", name: "Mutation", meaning: "It changes the graph when it is run by its name." };

export function SaveButton({
    graph,
    branch,
    cypher,
    parameters,
    title,
    writes,
    onBranch,
}: {
    graph: string;
    branch: string;
    cypher: string;
    parameters: Record<string, Json>;
    title: string;
    /** Whether the query changes the graph, so that it can only be a mutation. */
    writes: boolean;
    onBranch: (branch: string) => void;
}) {
    const [open, setOpen] = useState(false);
    const [busy, setBusy] = useState(false);
    const [error, setError] = useState<Error | null>(null);
    const save = async (event: FormEvent<HTMLFormElement>) => {
        event.preventDefault();
        const form = new FormData(event.currentTarget);
        setError(null);
        setBusy(true);
        try {
            const path = `${graphPath(graph)}/stored-queries/${encodeURIComponent(String(form.get("name")).trim())}`;
            const typed = Object.keys(parameters).map((name) => [name, String(form.get(`$${name}`)).trim()] as const);
            const types = Object.fromEntries(typed.filter(([, type]) => type !== ""));
            // an empty field of the editor is no default
            const values = Object.entries(parameters).filter(([name, value]) => value !== "" || !(name in types));
            await write("PUT", `${path}?on=${encodeURIComponent(branch)}`, {
                cypher,
                parameters: Object.fromEntries(values),
                types,
                kind: form.get("kind"),
            });
            await client.invalidateQueries();
            setOpen(false);
        } catch (failure) {
            setError(failure as Error);
        }
        setBusy(false);
    };
    return (
        <>
            <Button
                onClick={() => {
                    setError(null);
                    setOpen(true);
                }}
                disabled={cypher.trim() === ""}
            >
                <Bookmark /> Save
            </Button>
            {open && (
                <Dialog label="Save the query" className="form-dialog" onClose={() => setOpen(false)}>
                    <form onSubmit={(event) => void save(event)}>
                        <h2>Save the query on {branch}</h2>
                        <label htmlFor="query-name">Name</label>
                        <input id="query-name" name="name" required maxLength={100} autoFocus defaultValue={title} />
                        <fieldset>
                            <legend>Use</legend>
                            {(writes ? [mutation] : kinds).map(({ value, name, meaning }, at) => (
                                <label key={value}>
                                    <input type="radio" name="kind" value={value} defaultChecked={at === 0} />
                                    <span>
                                        <b>{name}</b> <span className="muted">{meaning}</span>
                                    </span>
                                </label>
                            ))}
                        </fieldset>
                        {Object.keys(parameters).map((name) => (
                            <label key={name} className="stored-field">
                                <span>
                                    Type of <code>${name}</code>, if callers give it
                                </span>
                                <input
                                    name={`$${name}`}
                                    placeholder="such as String, I64 or Date?; empty: a constant"
                                    spellCheck={false}
                                />
                            </label>
                        ))}
                        {error && <WriteFailure {...{ graph, branch, error, onBranch }} />}
                        <div className="row">
                            <Button primary type="submit" disabled={busy}>
                                Save
                            </Button>
                            <Button onClick={() => setOpen(false)}>Cancel</Button>
                        </div>
                    </form>
                </Dialog>
            )}
        </>
    );
}
