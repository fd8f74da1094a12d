/** The steps of a query, with their estimates, and their rows and time if the query was profiled. */
import { useQuery } from "@tanstack/react-query";
import { Gauge } from "lucide-react";
import { useState } from "react";
import type { Json } from "hedgerow-client/api";
import { count, milliseconds } from "../base/format";
import { Button, Loaded } from "../base/parts";
import { ask, type QueryText } from "./run";

const MODE = /^\s*(explain|profile)\b/i;

interface PlanStep {
    step: string;
    indent: number;
    details: string;
    estimated: number | null;
    rows: number | null;
    ms: number | null;
}

const stepOf = (row: Json[]): PlanStep => {
    const [step, details, estimated, rows, ms] = row;
    const text = String(step);
    return {
        step: text.trim(),
        indent: text.length - text.trimStart().length,
        details: String(details),
        estimated: typeof estimated === "number" ? estimated : null,
        rows: typeof rows === "number" ? rows : null,
        ms: typeof ms === "number" ? ms : null,
    };
};

export function Plan({ graph, query, writes }: { graph: string; query: QueryText; writes: boolean }) {
    const [measured, setMeasured] = useState(false);
    const plan = useQuery({
        queryKey: ["plan", graph, query, measured],
        queryFn: ({ signal }) =>
            ask(graph, `${measured ? "PROFILE" : "EXPLAIN"} ${query.cypher.replace(MODE, "")}`, {
                at: query.at,
                parameters: query.parameters,
                timeoutMs: 60_000,
                signal,
            }),
        staleTime: Infinity,
    });
    return (
        <div className="plan">
            <Loaded of={plan}>{(rows) => <Steps steps={rows.map(stepOf)} />}</Loaded>
            {!measured && !writes && (
                <Button small onClick={() => setMeasured(true)}>
                    <Gauge /> Run and measure each step
                </Button>
            )}
        </div>
    );
}

function Steps({ steps }: { steps: PlanStep[] }) {
    const measured = steps.some((each) => each.ms !== null);
    const longest = Math.max(0.001, ...steps.map((each) => each.ms ?? 0));
    return (
        <table>
            <thead>
                <tr>
                    <th scope="col">Step</th>
                    <th scope="col">Details</th>
                    <th scope="col" className="number">
                        Estimated rows
                    </th>
                    {measured && (
                        <>
                            <th scope="col" className="number">
                                Rows
                            </th>
                            <th scope="col" className="number">
                                Time
                            </th>
                        </>
                    )}
                </tr>
            </thead>
            <tbody>
                {steps.map((each, index) => (
                    <tr key={index}>
                        <td style={{ paddingLeft: 12 + 8 * each.indent }}>
                            <b>{each.step}</b>
                        </td>
                        <td className="wide">
                            <code>{each.details}</code>
                        </td>
                        <td className="number">{each.estimated === null ? "" : count(each.estimated)}</td>
                        {measured && (
                            <>
                                <td className="number">{each.rows === null ? "" : count(each.rows)}</td>
                                <td className="number">
                                    {each.ms !== null && (
                                        <>
                                            <meter min={0} max={longest} value={each.ms} aria-hidden="true" />{" "}
                                            {milliseconds(each.ms)}
                                        </>
                                    )}
                                </td>
                            </>
                        )}
                    </tr>
                ))}
            </tbody>
        </table>
    );
}
