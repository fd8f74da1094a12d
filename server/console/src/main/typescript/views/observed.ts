/** What queries tell about an open graph beyond its observed types: the labels that nodes share, and its rules. */
import { useQuery } from "@tanstack/react-query";
import type { Schema } from "hedgerow-client/api";
import { ask } from "../query/run";

/** The number of nodes with exactly these labels. */
export interface LabelSet {
    labels: string[];
    count: number;
}

const SETS_MAX = 2000;

/** Has no data for a typed graph, and an empty list if there are too many sets to count them all. */
export const useLabelSets = ({ graph, commit, open }: Schema) =>
    useQuery<LabelSet[]>({
        queryKey: ["label sets", graph, commit],
        enabled: open,
        placeholderData: (before, query) => (query?.queryKey[1] === graph ? before : undefined),
        queryFn: async ({ signal }) => {
            const cypher = "MATCH (n) RETURN labels(n) AS labels, count(*) AS count ORDER BY count DESC";
            const rows = await ask(graph, cypher, { at: commit, maxRows: SETS_MAX, signal });
            return rows.length < SETS_MAX
                ? rows.map(([labels, count]) => ({ labels: labels as string[], count: Number(count) }))
                : [];
        },
    });

/** The number of nodes by label, among those of the sets. */
export function labelCounts(sets: LabelSet[]): Map<string, number> {
    const counts = new Map<string, number>();
    for (const { labels, count } of sets) {
        labels.forEach((label) => counts.set(label, (counts.get(label) ?? 0) + count));
    }
    return counts;
}

/** The labels that all nodes with this one have, including itself. */
export function impliedLabels(sets: LabelSet[], label: string): string[] {
    const counts = labelCounts(sets.filter((each) => each.labels.includes(label)));
    return [...new Set([...counts.keys(), label])].filter((each) => counts.get(each) === counts.get(label));
}

/** A constraint or an index. */
export interface Rule {
    name: string;
    /** Such as `unique`, `STRING` or `vector`. */
    kind: string;
    isOfNodes: boolean;
    labels: string[];
    properties: string[];
}

const COLUMNS = "name, type, entityType, labelsOrTypes, properties";
const CONSTRAINTS = { UNIQUENESS: "unique", KEY: "key", EXISTENCE: "required" };

const constraintKind = (type: string): string | undefined =>
    Object.entries(CONSTRAINTS).find(([end]) => type.endsWith(end))?.[1];

export const useRules = ({ graph, commit, open }: Schema) =>
    useQuery<Record<"Constraints" | "Indexes", Rule[]>>({
        queryKey: ["rules", graph, commit],
        enabled: open,
        placeholderData: (before, query) => (query?.queryKey[1] === graph ? before : undefined),
        queryFn: async ({ signal }) => {
            const rules = async (cypher: string, kind: (type: string, detail: string) => string) =>
                (await ask(graph, cypher, { at: commit, signal })).map(
                    ([name, type, entity, labels, properties, detail]): Rule => ({
                        name: String(name),
                        kind: kind(String(type), String(detail)),
                        isOfNodes: entity === "NODE",
                        labels: labels as string[],
                        properties: properties as string[],
                    }),
                );
            const [Constraints, Indexes] = await Promise.all([
                rules(`SHOW CONSTRAINTS YIELD ${COLUMNS}, propertyType`, (type, of) => constraintKind(type) ?? of),
                // the index of a uniqueness constraint is no second rule
                rules(`SHOW INDEXES YIELD ${COLUMNS}, owningConstraint WHERE owningConstraint IS NULL`, (type) =>
                    type.toLowerCase(),
                ),
            ]);
            return { Constraints, Indexes };
        },
    });
