/** The page of one node. */
import { useQuery } from "@tanstack/react-query";
import type { Blame, Schema } from "hedgerow-client/api";
import { get, graphPath, useSchema } from "../base/data";
import { Chip, CopyButton, Link, Loaded, Placeholder, TypeName } from "../base/parts";
import { type Place, isDotSegment } from "../base/place";
import { type NodeCell, caption, cell, hue, keyText } from "../base/values";
import { Page } from "../frame";
import { revision } from "../query/at";
import { EntityHistory, Labels, type Neighbours, Properties, neighbourQuery, useNeighbours } from "../query/details";
import { ask, read } from "../query/run";
import { brief } from "../query/vector";

type NodePlace = Extract<Place, { view: "node" }>;

const NEIGHBOURS = 12;
const CHANGES = 20;
/** Properties of a relationship in a list. */
const SHOWN = 3;

/** The nodes at the other end of relationships of one kind. */
function Others({
    graph,
    at,
    commit,
    node,
    kind,
    schema,
}: {
    graph: string;
    at: string;
    commit: string;
    node: NodeCell;
    kind: Neighbours;
    schema: Schema;
}) {
    const query = neighbourQuery(schema, node, kind, NEIGHBOURS);
    const others = useQuery({
        queryKey: ["others", graph, commit, query],
        queryFn: ({ signal }) => ask(graph, query.cypher, { at: commit, parameters: query.parameters, signal }),
        placeholderData: undefined,
    });
    return (
        <Loaded of={others} lines={2}>
            {(rows) => (
                <div className="others">
                    {rows.map(([, edge, other], index) => {
                        const found = cell(other);
                        const relationship = cell(edge);
                        return (
                            found.kind === "node" && (
                                <Link
                                    key={index}
                                    className="list-row"
                                    data-row
                                    to={{
                                        view: "node",
                                        graph,
                                        type: found.node.type,
                                        key: keyText(found.node.key),
                                        at,
                                    }}
                                >
                                    <TypeName hue={hue(schema, found.node.type)}>
                                        <span className="ellipsis">{caption(found.node)}</span>
                                    </TypeName>
                                    <span className="muted mono ellipsis">
                                        {relationship.kind === "edge" &&
                                            Object.entries(relationship.edge.properties)
                                                .slice(0, SHOWN)
                                                .map(([name, value]) => (
                                                    <span key={name}>
                                                        <span className="faint">{name}</span> {brief(value)}
                                                    </span>
                                                ))}
                                    </span>
                                </Link>
                            )
                        );
                    })}
                </div>
            )}
        </Loaded>
    );
}

const arrow = ({ edge, outgoing }: Neighbours): string => (outgoing ? `${edge} →` : `← ${edge}`);

function NodeRelationships({
    graph,
    at,
    commit,
    node,
    schema,
}: {
    graph: string;
    at: string;
    commit: string;
    node: NodeCell;
    schema: Schema;
}) {
    const neighbours = useNeighbours(graph, commit, node);
    return (
        <Loaded of={neighbours} lines={3}>
            {(kinds) =>
                kinds.length === 0 ? (
                    <p className="faint">The node has no relationships.</p>
                ) : (
                    kinds.map((kind) => {
                        const query = neighbourQuery(schema, node, kind, 500);
                        const literal = query.cypher.replace(/(?<== )\$(id|label)/g, (name) =>
                            JSON.stringify(query.parameters[name.slice(1)]),
                        );
                        return (
                            <section key={`${kind.edge} ${kind.type} ${kind.outgoing}`}>
                                <h3>
                                    <span className="edge">{arrow(kind)}</span>
                                    <TypeName hue={hue(schema, kind.type)}>{kind.type}</TypeName>
                                    <Link to={{ view: "query", graph, at, text: literal }}>all {kind.number}</Link>
                                </h3>
                                <Others graph={graph} at={at} commit={commit} node={node} kind={kind} schema={schema} />
                            </section>
                        );
                    })
                )
            }
        </Loaded>
    );
}

/** The node of a page. A query reads one whose key cannot be part of an address. */
async function readNode({ graph, type, key, at = "main" }: NodePlace, signal: AbortSignal) {
    if (isDotSegment(key)) {
        const parameters = { id: `${type}[${key}]` };
        const { commit, rows } = await read(graph, "MATCH (n) WHERE elementId(n) = $id RETURN n", {
            at,
            parameters,
            signal,
        });
        const found = cell(rows[0]?.[0]);
        if (found.kind !== "node") {
            throw new Error(`There is no ${parameters.id} in ${graph}@${at}`);
        }
        return { commit, node: found.node };
    }
    const path = `${graphPath(graph)}/nodes/${encodeURIComponent(type)}/${encodeURIComponent(key)}`;
    const { commit, node, name, elementId } = await get<{ commit: string; node: NodeCell } & NodeCell>(
        `${path}?${new URLSearchParams({ at })}`,
        signal,
    );
    return { commit, node: { ...node, name, elementId } };
}

export default function NodeView({ place }: { place: NodePlace }) {
    const { graph, type, key, at = "main" } = place;
    const schema = useSchema(graph, at).data;
    const found = useQuery({
        queryKey: ["node", graph, type, key, at],
        queryFn: ({ signal }) => readNode(place, signal),
        placeholderData: undefined,
    });
    const shown = found.data?.commit ?? "";
    const blame = useQuery({
        queryKey: ["blame", graph, shown, type, key],
        queryFn: ({ signal }) =>
            get<Blame>(`${graphPath(graph)}/blame?${new URLSearchParams({ type, key, at: shown })}`, signal),
        enabled: shown !== "",
        placeholderData: undefined,
    });
    const title = found.data ? caption(found.data.node) : key;
    return (
        <Page
            title={title}
            crumbs={
                <>
                    <Labels node={{ ...found.data?.node, type }} schema={schema} />
                    <span className="mono muted">{key}</span>
                    <Chip tone={at === "main" ? "plain" : "info"} title="The version that this page shows">
                        {revision(at)}
                    </Chip>
                </>
            }
            actions={
                <CopyButton small={false} text={() => location.href}>
                    Copy link
                </CopyButton>
            }
        >
            <Loaded of={found}>
                {({ node, commit }) => (
                    <div className="node-page">
                        <div>
                            <h2>Properties</h2>
                            <Properties entity={node} schema={schema} blame={blame.data} />
                            <h2>History</h2>
                            <EntityHistory graph={graph} at={commit} entity={node} limit={CHANGES} />
                        </div>
                        <div>
                            <h2>Relationships</h2>
                            {schema ? (
                                <NodeRelationships graph={graph} at={at} commit={commit} node={node} schema={schema} />
                            ) : (
                                <Placeholder />
                            )}
                        </div>
                    </div>
                )}
            </Loaded>
        </Page>
    );
}
