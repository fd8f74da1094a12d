/** The schema of a graph as diagram, as a list of types, and as text. */
import { useState } from "react";
import { FileText, KeyRound, Workflow } from "lucide-react";
import type { EdgeType, NodeType, Schema } from "hedgerow-client/api";
import { useSchema } from "../base/data";
import { count } from "../base/format";
import { CopyButton, Failure, Loaded, Segments, TypeName } from "../base/parts";
import { type Place, go } from "../base/place";
import { hue } from "../base/values";
import { Bar } from "../frame";
import { AtPicker } from "../query/at";
import { AdditionButtons } from "./addition";
import { labelCounts, useLabelSets, useRules } from "./observed";
import { Picture } from "./picture";
import { MigrationButton } from "./migration";

type SchemaPlace = Extract<Place, { view: "schema" }>;

const isMoment = (at: string): boolean => /^co_|^\d{4}-|~/.test(at);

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
    const sets = useLabelSets(schema).data ?? [];
    const shared = labelCounts(sets.filter((each) => !ends && each.labels.includes(type.name)));
    const others = [...shared].filter(([label]) => label !== type.name);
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
            {others.length > 0 && (
                <p className="muted shared-labels">
                    {others
                        .map(
                            ([label, nodes]) =>
                                `${nodes === shared.get(type.name) ? "all" : count(nodes)} also ${label}`,
                        )
                        .join(", ")}
                </p>
            )}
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

/** The constraints and indexes of an open graph. */
function Rules({ schema }: { schema: Schema }) {
    const { data, error } = useRules(schema);
    if (error) {
        return <Failure error={error} />;
    }
    return Object.entries(data ?? {}).map(([title, rules]) => (
        <section key={title} className="rules" aria-label={title}>
            <h2>{title}</h2>
            {rules.length === 0 && <p className="faint">None</p>}
            {rules.map(({ name, kind, isOfNodes, labels, properties }) => (
                <div key={name}>
                    <code>
                        <span className={isOfNodes ? "" : "edge"}>{labels.join("|")}</span> ({properties.join(", ")})
                    </code>
                    <span>{kind}</span>
                    <small className="muted">{name}</small>
                </div>
            ))}
        </section>
    ));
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
                            <MigrationButton graph={graph} branch={at} current={schema.data} />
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
                            {data.open && <Rules schema={data} />}
                            <AdditionButtons graph={graph} branch={at} schema={data} chosen={chosen} choose={choose} />
                        </aside>
                    </div>
                )}
            </Loaded>
        </div>
    );
}
