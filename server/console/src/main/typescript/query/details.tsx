/** The properties, relationships and history of a node or relationship. */
import type { ReactNode } from "react";
import { useInfiniteQuery, useQuery } from "@tanstack/react-query";
import type { Blame, Change, Json, NodeChange, NodeHistory, NodeType, Schema, ValueOrigin } from "hedgerow-client/api";
import { count } from "../base/format";
import { after, get, graphPath } from "../base/data";
import { Button, Link, Loaded, Time, TypeName } from "../base/parts";
import { isDotSegment } from "../base/place";
import { type NodeCell, differing, hue, keyText, withLabels } from "../base/values";
import { CommitLink } from "../views/commits";
import { Value } from "./cells";
import { type Entity, isNode } from "./graph";
import { name } from "./names";
import { ask } from "./run";
import { Brief, brief } from "./vector";

/** The type of a node, or all its labels. */
export const Labels = ({ node, schema }: { node: Pick<NodeCell, "type" | "labels">; schema: Schema | undefined }) =>
    (node.labels ?? [node.type]).map((label) => (
        <TypeName key={label} hue={hue(schema, label)}>
            {label}
        </TypeName>
    ));

/** The branch of a merged commit is often deleted, so the link leads to the review or the merge. */
function Author({ graph, origin }: { graph: string; origin: ValueOrigin | undefined }) {
    if (!origin) return null;
    const commit = origin.merge ?? origin.commit;
    return (
        <span className="value-author" title={origin.message}>
            {origin.author ? `by ${origin.author}` : "unknown author"}{" "}
            {origin.review ? (
                <Link to={{ view: "review", graph, id: origin.review }}>#{origin.review}</Link>
            ) : (
                commit && <CommitLink graph={graph} id={commit} />
            )}
        </span>
    );
}

const originOf = (origins: ValueOrigin[], property: string) =>
    origins.find((each) => each.kind === "property" && each.name === property);

export function Properties({
    entity,
    schema,
    blame,
}: {
    entity: Entity;
    schema: Schema | undefined;
    blame?: Blame | undefined;
}) {
    const type: NodeType | undefined = schema?.nodes.find(
        (each) => !schema.open && isNode(entity) && each.name === entity.type,
    );
    const names = [
        ...new Set([...(type?.properties ?? []).map((each) => each.name), ...Object.keys(entity.properties)]),
    ];
    return (
        <dl className="properties">
            {names.map((each) => (
                <div key={each}>
                    <dt title={type?.properties.find((property) => property.name === each)?.description}>{each}</dt>
                    <dd title={brief(entity.properties[each])}>
                        <Value value={entity.properties[each]} schema={schema} />
                    </dd>
                    {blame && (
                        <dd>
                            <Author graph={blame.graph} origin={originOf(blame.values, each)} />
                        </dd>
                    )}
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

const NODE = "(n WHERE elementId(n) = $id)";
const FIRST_LABEL = "coalesce(labels(m)[0], 'Node')";

/** Counts the relationships of a node by their type and the type at the other end. */
export function useNeighbours(graph: string, at: string, node: NodeCell) {
    return useQuery({
        queryKey: ["neighbours", graph, at, node.type, node.key],

        placeholderData: undefined,
        queryFn: async ({ signal }): Promise<Neighbours[]> => {
            const counted = (arrow: string, outgoing: boolean) =>
                `MATCH ${NODE}${arrow}(m) ` +
                `RETURN type(r) AS edge, ${FIRST_LABEL} AS type, ${outgoing} AS outgoing, count(*) AS number`;
            const rows = await ask(graph, `${counted("-[r]->", true)} UNION ALL ${counted("<-[r]-", false)}`, {
                at,
                parameters: { id: node.elementId },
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

/**
 * A query for the relationships of a node, with the nodes at both ends.
 *
 * @param kind undefined for all types and both directions
 * @param except the element ids of relationships to skip
 */
export function neighbourQuery(
    schema: Schema | undefined,
    node: NodeCell,
    kind: Neighbours | undefined,
    limit: number,
    except: string[] = [],
) {
    const arrow = !kind ? "-[r]-" : kind.outgoing ? `-[r:${name(kind.edge)}]->` : `<-[r:${name(kind.edge)}]-`;
    const other = !kind
        ? "(m)"
        : schema?.open === false
          ? `(m:${name(kind.type)})`
          : `(m WHERE ${FIRST_LABEL} = $label)`;
    const filter = except.length > 0 ? " WHERE NOT elementId(r) IN $except" : "";
    const parameters: Record<string, Json> = { id: node.elementId, label: kind?.type ?? null, except };
    return { cypher: `MATCH ${NODE}${arrow}${other}${filter} RETURN n, r, m LIMIT ${limit}`, parameters };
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
    const neighbours = useNeighbours(graph, at, node);
    return (
        <Loaded of={neighbours} lines={2}>
            {(kinds) =>
                kinds.length === 0 ? (
                    <p className="faint">None</p>
                ) : (
                    kinds.map((kind) => (
                        <div key={`${kind.edge} ${kind.type} ${kind.outgoing}`} className="neighbours">
                            <span title={kind.outgoing ? "Outgoing" : "Incoming"}>{kind.outgoing ? "→" : "←"}</span>{" "}
                            <span className="edge" title={kind.edge}>
                                {kind.edge}
                            </span>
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
    return differing(before, data)
        .map((property) => ({ property, from: before?.[property] ?? null, to: data?.[property] ?? null }))
        .filter(({ from, to }) => JSON.stringify(from) !== JSON.stringify(to));
}

const words = { insert: "created", update: "changed", delete: "deleted" };

function HistoryEntry({ graph, entry }: { graph: string; entry: NodeChange }) {
    const change = entry.changes[0];
    const brought = entry.blame.filter((each) => each.merge || each.commit !== entry.commit);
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
                        </code>{" "}
                        <Author graph={graph} origin={originOf(brought, property)} />
                    </div>
                ))
            ) : (
                <div className="change">
                    {change ? words[change.op] : "merged"}{" "}
                    <Author graph={graph} origin={brought.find((each) => each.kind === "entity")} />
                </div>
            )}
            <small>
                {entry.blame.some((each) => each.merge === entry.commit) && "merged by "}
                {entry.actor}, <Time of={entry.at} />
                {entry.blame.length > 0 && (
                    <span className="value-author">
                        , <CommitLink graph={graph} id={entry.commit} />
                    </span>
                )}
                {entry.message ? `: ${entry.message}` : ""}
            </small>
            {entry.merged.length > 0 && (
                <ol>
                    {entry.merged.map((each) => (
                        <HistoryEntry key={each.commit} graph={graph} entry={each} />
                    ))}
                    {entry.mergedTruncated && <li>… and older changes</li>}
                </ol>
            )}
        </li>
    );
}

function historyPath(entity: Entity): string {
    const part = (key: Json = null) => encodeURIComponent(keyText(key));
    return isNode(entity)
        ? `nodes/${part(entity.type)}/${part(entity.key)}/history?`
        : `relationships/${part(entity.type)}/history?from=${part(entity.from)}&to=${part(entity.to)}&key=${part(entity.id)}&`;
}

export function EntityHistory({
    graph,
    at,
    entity,
    limit,
}: {
    graph: string;
    at: string;
    entity: Entity;
    limit: number;
}) {
    const path = `${graphPath(graph)}/${historyPath(entity)}on=${encodeURIComponent(at)}&limit=${limit}`;
    const hasAddress = !isNode(entity) || !isDotSegment(keyText(entity.key));
    const history = useInfiniteQuery({
        enabled: hasAddress,
        queryKey: ["history", graph, at, path],
        queryFn: ({ signal, pageParam }) => get<NodeHistory>(path + after(pageParam), signal),
        initialPageParam: "",
        getNextPageParam: (page) => page.next,
        placeholderData: undefined,
    });
    if (!hasAddress) {
        return <p className="faint">The history of a node with this key cannot be read.</p>;
    }
    return (
        <Loaded of={history} lines={3}>
            {({ pages }) => (
                <>
                    <ol className="history">
                        {pages
                            .flatMap((page) => page.commits)
                            .map((entry) => (
                                <HistoryEntry key={entry.commit} graph={graph} entry={entry} />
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
