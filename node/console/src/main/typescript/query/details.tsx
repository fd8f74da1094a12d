/** One node: its properties, its relationships and its history. */
import { type ReactNode, useMemo } from "react";
import { useQuery } from "@tanstack/react-query";
import type { Change, Json, NodeChange, NodeType, Schema } from "../base/api";
import { count } from "../base/format";
import { useNodeHistory } from "../base/data";
import { Button, Link, Loaded, Time, TypeName } from "../base/parts";
import { type NodeCell, hue, keyText, withLabels } from "../base/values";
import { Value } from "./cells";
import { name, nodePattern } from "./names";
import { ask } from "./run";
import { Brief, brief } from "./vector";

/** The type of a node, or all its labels. */
export const Labels = ({ node, schema }: { node: Pick<NodeCell, "type" | "labels">; schema: Schema | undefined }) =>
    (node.labels ?? [node.type]).map((label) => (
        <TypeName key={label} hue={hue(schema, label)}>
            {label}
        </TypeName>
    ));

export function Properties({ node, schema }: { node: NodeCell; schema: Schema | undefined }) {
    const type: NodeType | undefined = schema?.nodes.find((each) => !schema.open && each.name === node.type);
    const names = [...new Set([...(type?.properties ?? []).map((each) => each.name), ...Object.keys(node.properties)])];
    return (
        <dl className="properties">
            {names.map((each) => (
                <div key={each}>
                    <dt title={type?.properties.find((property) => property.name === each)?.description}>{each}</dt>
                    <dd title={brief(node.properties[each])}>
                        <Value value={node.properties[each]} schema={schema} />
                    </dd>
                </div>
            ))}
        </dl>
    );
}

export interface Neighbours {
    edge: string;
    type: string;
    outgoing: boolean;
    number: number;
}

const FIRST_LABEL = "coalesce(labels(m)[0], 'Node')";

/** Counts the relationships of a node by their type and the type at the other end. */
export function useNeighbours(graph: string, at: string, schema: Schema | undefined, node: NodeCell) {
    const pattern = useMemo(() => schema && nodePattern(schema, node.type, node.key, "n"), [schema, node]);
    return useQuery({
        queryKey: ["neighbours", graph, at, node.type, node.key],
        enabled: pattern !== undefined,
        placeholderData: undefined,
        queryFn: async ({ signal }): Promise<Neighbours[]> => {
            const counted = (arrow: string, outgoing: boolean) =>
                `MATCH ${pattern!.cypher}${arrow}(m) ` +
                `RETURN type(r) AS edge, ${FIRST_LABEL} AS type, ${outgoing} AS outgoing, count(*) AS number`;
            const rows = await ask(graph, `${counted("-[r]->", true)} UNION ALL ${counted("<-[r]-", false)}`, {
                at,
                parameters: pattern!.parameters,
                signal,
            });
            return rows.map(([edge, type, outgoing, number]) => ({
                edge: String(edge),
                type: String(type),
                outgoing: Boolean(outgoing),
                number: Number(number),
            }));
        },
    });
}

/** A query for the relationships of one kind, with the nodes at both ends. */
export function neighbourQuery(schema: Schema, node: NodeCell, kind: Neighbours, limit: number) {
    const pattern = nodePattern(schema, node.type, node.key, "n")!;
    const arrow = kind.outgoing ? `-[r:${name(kind.edge)}]->` : `<-[r:${name(kind.edge)}]-`;
    const other = schema.open ? `(m WHERE ${FIRST_LABEL} = $label)` : `(m:${name(kind.type)})`;
    return {
        cypher: `MATCH ${pattern.cypher}${arrow}${other} RETURN n, r, m LIMIT ${limit}`,
        parameters: schema.open ? { ...pattern.parameters, label: kind.type } : pattern.parameters,
    };
}

export function Relationships({
    graph,
    at,
    node,
    schema,
    action,
}: {
    graph: string;
    at: string;
    node: NodeCell;
    schema: Schema | undefined;
    action: (kind: Neighbours) => ReactNode;
}) {
    const neighbours = useNeighbours(graph, at, schema, node);
    if (neighbours.fetchStatus === "idle" && !neighbours.data) {
        return <p className="faint">Nodes without a key are found by a query.</p>;
    }
    return (
        <Loaded of={neighbours} lines={2}>
            {(kinds) =>
                kinds.length === 0 ? (
                    <p className="faint">None</p>
                ) : (
                    kinds.map((kind) => (
                        <div key={`${kind.edge} ${kind.type} ${kind.outgoing}`} className="neighbours">
                            <span className="edge">{kind.outgoing ? `${kind.edge} →` : `← ${kind.edge}`}</span>
                            <TypeName hue={hue(schema, kind.type)}>{kind.type}</TypeName>
                            <span className="number">{count(kind.number)}</span>
                            {action(kind)}
                        </div>
                    ))
                )
            }
        </Loaded>
    );
}

/** The properties that a change gives another value. */
function changed(change: Change): { property: string; from: Json; to: Json }[] {
    const { before, data } = withLabels(change);
    const names = new Set([...Object.keys(before ?? {}), ...Object.keys(data ?? {})]);
    return [...names]
        .map((property) => ({ property, from: before?.[property] ?? null, to: data?.[property] ?? null }))
        .filter(({ from, to }) => JSON.stringify(from) !== JSON.stringify(to));
}

const words = { insert: "created", update: "changed", delete: "deleted" };

function HistoryEntry({ entry }: { entry: NodeChange }) {
    const change = entry.changes[0];
    return (
        <li>
            {change?.op === "update" ? (
                changed(change).map(({ property, from, to }) => (
                    <div key={property} className="change">
                        <code>{property}</code>{" "}
                        <code className="faint">
                            <Brief value={from} /> →
                        </code>{" "}
                        <code>
                            <Brief value={to} />
                        </code>
                    </div>
                ))
            ) : (
                <div className="change">{change ? words[change.op] : "merged"}</div>
            )}
            <small>
                {entry.actor}, <Time of={entry.at} />
                {entry.message ? `: ${entry.message}` : ""}
            </small>
            {entry.merged.length > 0 && (
                <ol>
                    {entry.merged.map((each) => (
                        <HistoryEntry key={each.commit} entry={each} />
                    ))}
                    {entry.mergedTruncated && <li>… and older changes</li>}
                </ol>
            )}
        </li>
    );
}

export function NodeHistory({
    graph,
    branch,
    node,
    limit,
}: {
    graph: string;
    branch: string;
    node: NodeCell;
    limit: number;
}) {
    const history = useNodeHistory(graph, branch, node.type, keyText(node.key), limit);
    return (
        <Loaded of={history} lines={3}>
            {({ pages }) => (
                <>
                    <ol className="history">
                        {pages
                            .flatMap((page) => page.commits)
                            .map((entry) => (
                                <HistoryEntry key={entry.commit} entry={entry} />
                            ))}
                    </ol>
                    {!pages.at(-1)!.complete && !history.hasNextPage && (
                        <p className="faint">Older changes are gone.</p>
                    )}
                    {history.hasNextPage && (
                        <Button
                            small
                            disabled={history.isFetchingNextPage}
                            onClick={() => void history.fetchNextPage()}
                        >
                            Older changes
                        </Button>
                    )}
                </>
            )}
        </Loaded>
    );
}

/** The link to the page of a node. */
export const nodeLink = (graph: string, at: string, node: NodeCell, children: ReactNode) => (
    <Link to={{ view: "node", graph, type: node.type, key: keyText(node.key), at }}>{children}</Link>
);
