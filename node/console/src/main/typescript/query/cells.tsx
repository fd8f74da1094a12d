/** Values of results as people read them. Text from data is never HTML. */
import type { ReactNode } from "react";
import type { Json, Schema } from "../base/api";
import { TypeName } from "../base/parts";
import { type NodeCell, caption, cell, hue } from "../base/values";
import { Brief, brief } from "./vector";

const ITEMS_MAX = 20;

interface ValueOptions {
    value: Json | undefined;
    schema: Schema | undefined;
    onNode?: ((node: NodeCell) => void) | undefined;
}

export function Value({ value, schema, onNode }: ValueOptions): ReactNode {
    const found = cell(value);
    const each = (item: Json, index: number) => <Value key={index} value={item} schema={schema} onNode={onNode} />;
    switch (found.kind) {
        case "null":
            return <span className="null">null</span>;
        case "node": {
            const { type, key, properties } = found.node;
            const name = (
                <TypeName hue={hue(schema, type)}>
                    {caption(schema, type, key, properties, found.node.caption)}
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
        case "edge":
            return (
                <span className="edge" title={brief(found.edge.properties)}>
                    {found.edge.type}
                </span>
            );
        case "path":
            return (
                <span className="path">
                    {found.path.nodes.flatMap((node, index) =>
                        index === 0 ? [each(node, 0)] : [<i key={`to${index}`}>→</i>, each(node, index)],
                    )}
                </span>
            );
        case "list":
            return found.items.some((item) => cell(item).kind === "node") ? (
                <span className="path">{found.items.slice(0, ITEMS_MAX).map(each)}</span>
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
