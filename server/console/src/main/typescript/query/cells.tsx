/** Values of results as people read them. Text from data is never HTML. */
import { Fragment, type ReactNode } from "react";
import type { Json, Schema } from "hedgerow-client/api";
import { TypeName } from "../base/parts";
import { type EdgeCell, type NodeCell, caption, cell, hue } from "../base/values";
import { cellId, endIds } from "./graph";
import { Brief, brief } from "./vector";

const ITEMS_MAX = 20;

interface ValueOptions {
    value: Json | undefined;
    schema: Schema | undefined;
    onNode?: ((node: NodeCell) => void) | undefined;
    onEdge?: ((edge: EdgeCell) => void) | undefined;
}

export function Value({ value, schema, onNode, onEdge }: ValueOptions): ReactNode {
    const found = cell(value);
    const each = (item: Json, index: number) => (
        <Value key={index} value={item} schema={schema} onNode={onNode} onEdge={onEdge} />
    );
    switch (found.kind) {
        case "null":
            return <span className="null">null</span>;
        case "node": {
            const { type } = found.node;
            const name = (
                <TypeName hue={hue(schema, type)}>
                    <bdi className="ellipsis">{caption(found.node)}</bdi>
                </TypeName>
            );
            return onNode ? (
                <button type="button" className="node" title={type} onClick={() => onNode(found.node)}>
                    {name}
                </button>
            ) : (
                name
            );
        }
        case "edge": {
            const { type, name, properties } = found.edge;
            const Tag = onEdge ? "button" : "span";
            return (
                <Tag className="edge" title={brief(properties)} onClick={() => onEdge?.(found.edge)}>
                    {type}
                    {name && <bdi> {name}</bdi>}
                </Tag>
            );
        }
        case "path": {
            const { nodes, edges } = found.path;
            const step = (edge: Json, index: number) => {
                const [start, relationship] = [cell(nodes[index]), cell(edge)];
                const isForward =
                    start.kind === "node" &&
                    relationship.kind === "edge" &&
                    endIds(relationship.edge)[0] === cellId(start.node);
                return (
                    <Fragment key={index}>
                        <i>{isForward ? "–" : "←"}</i>
                        {each(edge, 0)}
                        <i>{isForward ? "→" : "–"}</i>
                        {each(nodes[index + 1]!, 1)}
                    </Fragment>
                );
            };
            return (
                <span className="path">
                    {each(nodes[0]!, 0)}
                    {edges.map(step)}
                </span>
            );
        }
        case "list":
            return found.items.some((item) => cell(item).kind === "node") ? (
                <span className="path">
                    {found.items.slice(0, ITEMS_MAX).map(each)}
                    {found.items.length > ITEMS_MAX && <i>and {found.items.length - ITEMS_MAX} more</i>}
                </span>
            ) : (
                <code>
                    <Brief value={value} />
                </code>
            );
        case "map":
            return (
                <code>
                    <Brief value={value} />
                </code>
            );
        case "text":
            return found.text;
        default:
            return (
                <span className="mono">
                    <Brief value={value} />
                </span>
            );
    }
}
