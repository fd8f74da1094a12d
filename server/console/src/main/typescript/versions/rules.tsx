/** What the graph does with branches without a person. */
import { useQuery } from "@tanstack/react-query";
import type { GraphRules } from "hedgerow-client/api";
import { get, graphPath } from "../base/data";
import { count, plural } from "../base/format";
import { Command } from "../base/parts";

const HOUR = 3600;
const time = (seconds: number): string =>
    seconds % HOUR === 0 ? plural(seconds / HOUR, "hour") : plural(seconds, "second");

const allowed = (verb: string, names: string[]): string =>
    names.length > 0 ? ` They may ${verb} ${names.join(", ")}.` : "";

export function Rules({ graph }: { graph: string }) {
    const rules = useQuery({
        queryKey: ["rules", graph],
        queryFn: ({ signal }) => get<GraphRules>(`${graphPath(graph)}/rules`, signal),
    }).data;
    const sentences = [
        ...Object.entries(rules?.merges ?? {}).map(
            ([branch, { rows, deletions, rowsPerHour, deletionsPerHour, labels, updates, attach }]) =>
                `Reviews into ${branch} merge themselves with up to ${plural(rows, "row")} and ${plural(deletions!, "deletion")}` +
                `${labels ? ` of ${labels.join(", ")}` : ""}; in an hour, ${count(rowsPerHour!)} and ${count(deletionsPerHour!)}.` +
                allowed(
                    "update",
                    Object.entries(updates ?? {}).flatMap(([label, names]) => names.map((name) => `${label}.${name}`)),
                ) +
                allowed("attach", attach ?? []),
        ),
        ...Object.entries(rules?.lifetimes ?? {}).map(([prefix, { ttlSeconds, deleteOnMerge }]) => {
            const ends = [
                deleteOnMerge && "with their merge",
                ttlSeconds && `${time(ttlSeconds)} after their last commit`,
            ];
            return `Branches that begin with ${prefix} end ${ends.filter(Boolean).join(", or ") || "never"}.`;
        }),
    ];
    return (
        sentences.length > 0 && (
            <section>
                <h2>Rules</h2>
                {sentences.map((each) => (
                    <p key={each}>{each}</p>
                ))}
                <Command>{`hedgerow rule list ${graph}`}</Command>
            </section>
        )
    );
}
