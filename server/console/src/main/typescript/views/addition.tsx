/** Adds an optional property or a relationship type to the schema of a branch. */
import type { Schema, SchemaPlan } from "hedgerow-client/api";
import { graphPath, useBranch, useMay } from "../base/data";
import { go } from "../base/place";
import { write } from "../base/write";
import { Field, FormButton } from "../form";

const VALUE_TYPES = ["String", "I64", "F64", "Decimal(18,2)", "Bool", "Date", "DateTime", "[String]", "Json"];
type Kind = "property" | "relationship";
/** `chosen` is the selected type; `choose` selects the one that has changed. */
type Options = { graph: string; branch: string; schema: Schema; chosen: string; choose: (type: string) => void };

function Addition({ graph, branch, schema, chosen, choose, kind }: Options & { kind: Kind }) {
    const isProperty = kind === "property";
    const types = [...schema.nodes, ...(isProperty ? schema.edges : [])].map((type) => type.name);
    const submit = async (form: FormData) => {
        const body = { on: branch, [isProperty ? "addProperty" : "addRelationship"]: Object.fromEntries(form) };
        const { operation } = await write<SchemaPlan>("POST", `${graphPath(graph)}/schema/apply`, body);
        choose(String(form.get("owner") ?? form.get("name")));
        if (operation && operation.state !== "succeeded") go({ view: "operations", id: operation.id });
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
        <FormButton
            label={`Add ${kind}`}
            title={`Add ${isProperty ? "an optional property" : "a relationship type"} on ${branch}`}
            submit="Add"
            onSubmit={submit}
        >
            <Field label="Name" name="name" required spellCheck={false} />
            {isProperty ? select("Property of", "owner", types) : select("From", "from", types)}
            {isProperty ? select("Value type", "type", VALUE_TYPES) : select("To", "to", types)}
        </FormButton>
    );
}

export function AdditionButtons(options: Options) {
    const mayChange = useMay(options.graph, options.branch, "schema");
    const isProtected = useBranch(options.graph, options.branch).data?.protected;
    if (!mayChange && isProtected) {
        return (
            <p className="muted">{options.branch} is protected. Change its schema on another branch, and merge that.</p>
        );
    }
    if (!mayChange || options.schema.open || options.schema.nodes.length === 0) return null;
    return (
        <div className="row additions">
            <Addition {...options} kind="property" />
            <Addition {...options} kind="relationship" />
        </div>
    );
}
