/** Adds an optional property or a relationship type to the schema of a branch. */
import { useState } from "react";
import type { Schema, SchemaPlan } from "hedgerow-client/api";
import { newKey } from "hedgerow-client/http";
import { client, graphPath, useBranch } from "../base/data";
import { Button, Failure } from "../base/parts";
import { go } from "../base/place";
import { request } from "../base/request";
import { Dialog } from "../dialog";

const VALUE_TYPES = ["String", "I64", "F64", "Decimal(18,2)", "Bool", "Date", "DateTime", "[String]", "Json"];
type Kind = "property" | "relationship";
/** `chosen` is the selected type; `choose` selects the one that has changed. */
type Options = { graph: string; branch: string; schema: Schema; chosen: string; choose: (type: string) => void };

function Addition({ graph, branch, schema, chosen, choose, kind, close }: Options & { kind: Kind; close: () => void }) {
    const [error, setError] = useState<Error | null>(null);
    const [busy, setBusy] = useState(false);
    const isProperty = kind === "property";
    const types = [...schema.nodes, ...(isProperty ? schema.edges : [])].map((type) => type.name);
    const submit = async (form: FormData) => {
        const body = { on: branch, [isProperty ? "addProperty" : "addRelationship"]: Object.fromEntries(form) };
        setBusy(true);
        try {
            const path = `${graphPath(graph)}/schema/apply`;
            const { operation } = await request<SchemaPlan>("POST", path, { body, key: newKey() });
            await client.invalidateQueries();
            close();
            choose(String(form.get("owner") ?? form.get("name")));
            if (operation && operation.state !== "succeeded") go({ view: "operations", id: operation.id });
        } catch (failure) {
            setError(failure as Error);
        }
        setBusy(false);
    };
    const select = (label: string, name: string, values: string[]) => (
        <>
            <label htmlFor={`addition-${name}`}>{label}</label>
            <select id={`addition-${name}`} name={name} defaultValue={chosen}>
                {values.map((each) => (
                    <option key={each}>{each}</option>
                ))}
            </select>
        </>
    );
    return (
        <Dialog label={`Add ${kind}`} className="form-dialog" onClose={close}>
            <form
                onSubmit={(event) => {
                    event.preventDefault();
                    void submit(new FormData(event.currentTarget));
                }}
            >
                <h2>{`Add ${isProperty ? "an optional property" : "a relationship type"} on ${branch}`}</h2>
                <label htmlFor="addition-name">Name</label>
                <input id="addition-name" name="name" required autoComplete="off" spellCheck={false} />
                {isProperty ? select("Property of", "owner", types) : select("From", "from", types)}
                {isProperty ? select("Value type", "type", VALUE_TYPES) : select("To", "to", types)}
                {error && <Failure error={error} />}
                <div className="row">
                    <Button primary type="submit" disabled={busy}>
                        Add
                    </Button>
                    <Button onClick={close}>Cancel</Button>
                </div>
            </form>
        </Dialog>
    );
}

export function AdditionButtons(options: Options) {
    const [kind, setKind] = useState<Kind | null>(null);
    const known = useBranch(options.graph, options.branch).data;
    if (!known?.may.includes("write") || options.schema.open || options.schema.nodes.length === 0) return null;
    return (
        <div className="row additions">
            <Button onClick={() => setKind("property")}>Add property</Button>
            <Button onClick={() => setKind("relationship")}>Add relationship</Button>
            {kind && <Addition {...options} kind={kind} close={() => setKind(null)} />}
        </div>
    );
}
