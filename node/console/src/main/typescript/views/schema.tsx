/** The schema of a graph as diagram, as a list of types, and as text. */
import { useState } from "react";
import { FileText, KeyRound, Workflow } from "lucide-react";
import type { EdgeType, NodeType, Schema } from "../base/api";
import { useSchema } from "../base/data";
import { count } from "../base/format";
import { CopyButton, Loaded, Segments, TypeName } from "../base/parts";
import { type Place, go } from "../base/place";
import { hue } from "../base/values";
import { Bar } from "../frame";
import { AtPicker } from "../query/at";
import { Picture } from "./picture";
import { MigrationButton } from "./migration";

type SchemaPlace = Extract<Place, { view: "schema" }>;

const isMoment = (at: string): boolean => /^co_|^\d{4}-/.test(at);

function TypeDetails({
    schema,
    type,
    open,
    toggle,
}: {
    schema: Schema;
    type: NodeType | EdgeType;
    open: boolean;
    toggle: () => void;
}) {
    const ends = "from" in type;
    return (
        <section className="type-details" id={`type-${type.name}`}>
            <button type="button" aria-expanded={open} data-row onClick={toggle}>
                {ends ? (
                    <span className="edge">{type.relationshipType}</span>
                ) : (
                    <TypeName hue={hue(schema, type.name)}>{type.name}</TypeName>
                )}
                {ends && (
                    <small className="muted">
                        {type.from} → {type.to}
                    </small>
                )}
                <span className="space" />
                <span className="number muted">{count(schema.counts?.[type.name] ?? 0)}</span>
            </button>
            {open && (
                <div>
                    {type.description && <p className="muted">{type.description}</p>}
                    <dl className="properties">
                        {type.properties.map((each) => (
                            <div key={each.name} title={each.description}>
                                <dt>
                                    {each.name}
                                    {type.key.includes(each.name) && <KeyRound aria-label="key" />}
                                </dt>
                                <dd>
                                    <code>
                                        {each.type}
                                        {each.nullable ? "?" : ""}
                                    </code>
                                </dd>
                            </div>
                        ))}
                    </dl>
                    {type.properties.length === 0 && <p className="faint">No properties</p>}
                </div>
            )}
        </section>
    );
}

export default function SchemaView({ place }: { place: SchemaPlace }) {
    const { graph, at = "main", show } = place;
    const schema = useSchema(graph, at);
    const [chosen, setChosen] = useState("");
    const choose = (type: string) => {
        setChosen(type);
        document.getElementById(`type-${type}`)?.scrollIntoView({ block: "nearest" });
    };
    return (
        <div className="schema">
            <Bar
                actions={
                    schema.data && (
                        <>
                            <CopyButton small={false} text={() => schema.data!.text}>
                                Copy text
                            </CopyButton>
                            <MigrationButton graph={graph} branch={at} text={schema.data.text} />
                        </>
                    )
                }
            >
                <AtPicker
                    graph={graph}
                    branch={isMoment(at) ? "main" : at}
                    moment={isMoment(at) ? at : undefined}
                    onChange={(branch, moment) => go({ ...place, at: moment ?? branch })}
                />
                <Segments
                    label="Schema as"
                    value={show ?? "diagram"}
                    onChange={(value) =>
                        go({ view: "schema", graph, at, ...(value === "text" ? { show: value } : {}) })
                    }
                    options={[
                        { value: "diagram", icon: <Workflow />, text: "Diagram" },
                        { value: "text", icon: <FileText />, text: "Text" },
                    ]}
                />
            </Bar>
            <h1 className="hidden">Schema of {graph}</h1>
            <Loaded of={schema}>
                {(data) => (
                    <div className="schema-body">
                        <div className="schema-main">
                            {show === "text" ? (
                                <pre tabIndex={0}>{data.text}</pre>
                            ) : (
                                <Picture schema={data} chosen={chosen} choose={choose} />
                            )}
                        </div>
                        <aside aria-label="Types">
                            {[...data.nodes, ...data.edges].map((type) => (
                                <TypeDetails
                                    key={type.name}
                                    schema={data}
                                    type={type}
                                    open={type.name === chosen}
                                    toggle={() => setChosen(type.name === chosen ? "" : type.name)}
                                />
                            ))}
                        </aside>
                    </div>
                )}
            </Loaded>
        </div>
    );
}
