/** A schema as a diagram of its types. */
import { useMemo } from "react";
import type { Schema } from "hedgerow-client/api";
import { count, plural } from "../base/format";
import { hue } from "../base/values";
import { BOX_HEAD, LINE, clipped, diagram } from "./diagram";
import { useLabelSets } from "./observed";

export function Picture({
    schema,
    chosen,
    choose,
}: {
    schema: Schema;
    chosen: string;
    choose: (type: string) => void;
}) {
    const sets = useLabelSets(schema).data;
    const { boxes, arrows, left, top, width, height } = useMemo(() => diagram(schema, sets), [schema, sets]);
    return (
        <svg
            className="schema-picture"
            viewBox={`${left} ${top} ${width} ${height}`}
            style={{ maxWidth: width * 1.3 }}
            role="group"
            aria-label={`${plural(boxes.length, "node type")}, ${plural(arrows.length, "relationship type")}`}
        >
            <defs>
                <marker id="head" viewBox="0 0 8 8" refX="7" refY="4" markerWidth="7" markerHeight="7" orient="auto">
                    <path d="M0 1 7 4 0 7z" />
                </marker>
            </defs>
            {arrows.map((arrow) => (
                <g
                    key={arrow.name}
                    className={arrow.name === chosen ? "arrow chosen" : "arrow"}
                    onClick={() => choose(arrow.name)}
                >
                    <path d={arrow.path} markerEnd="url(#head)" />
                </g>
            ))}
            {boxes.map((box) => (
                <g
                    key={box.name}
                    className={`box ${hue(schema, box.name)}${box.name === chosen ? " chosen" : ""}`}
                    transform={`translate(${box.x - box.width / 2} ${box.y - box.height / 2})`}
                    onClick={() => choose(box.name)}
                >
                    <title>{box.name}</title>
                    <rect width={box.width} height={box.height} rx="9" />
                    <circle cx="16" cy="16" r="4.5" />
                    <text x="27" y="20">
                        {clipped(box.name)}
                    </text>
                    <text className="rows" x="27" y="36">
                        {count(box.count)}
                    </text>
                    {[...box.labels, ...box.lines].map((line, index) => (
                        <text
                            key={index}
                            className={index < box.labels.length ? "" : "rows"}
                            x="12"
                            y={BOX_HEAD + 10 + LINE * index}
                        >
                            {line}
                        </text>
                    ))}
                </g>
            ))}
            {/* last, so that no box covers a label */}
            {arrows.map((arrow) => (
                <g
                    key={arrow.name}
                    className={arrow.name === chosen ? "arrow chosen" : "arrow"}
                    onClick={() => choose(arrow.name)}
                >
                    <text x={arrow.x} y={arrow.y + 4}>
                        {arrow.label}
                    </text>
                </g>
            ))}
        </svg>
    );
}
