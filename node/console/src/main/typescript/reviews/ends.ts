/** The names of the nodes at the ends of changed relationships, which the changes have only as keys. */
import { useQuery } from "@tanstack/react-query";
import type { Change, Json, Schema } from "../base/api";
import { captionProperty, keyText } from "../base/values";
import { name } from "../query/names";
import { ask } from "../query/run";

/** Gives the key where the node has no name, or is deleted. */
export type EndName = (change: Change, end: "from" | "to") => string;

export function useEndNames(graph: string, at: string, schema: Schema, changes: Change[]): EndName {
    const typeOf = (change: Change, end: "from" | "to") =>
        schema.edges.find((each) => each.name === change.edge)?.[end];
    const wanted = schema.nodes
        .filter((type) => type.key.length === 1 && captionProperty(type))
        .map((type) => ({
            type,
            keys: [
                ...new Set(
                    changes.flatMap((change) =>
                        (["from", "to"] as const)
                            .filter((end) => typeOf(change, end) === type.name)
                            .map((end): Json => change[end] ?? null),
                    ),
                ),
            ],
        }))
        .filter(({ keys }) => keys.length > 0);
    const names = useQuery({
        queryKey: ["ends", graph, at, wanted.map(({ type, keys }) => [type.name, keys])],
        enabled: wanted.length > 0,
        queryFn: async ({ signal }) => {
            const found = await Promise.all(
                wanted.map(async ({ type, keys }) => {
                    const key = `n.${name(type.key[0]!)}`;
                    const cypher = `MATCH (n:${name(type.name)}) WHERE ${key} IN $keys RETURN ${key}, n.${name(captionProperty(type)!)}`;
                    const rows = await ask(graph, cypher, { at, parameters: { keys }, maxRows: keys.length, signal });
                    return rows.map(([id, caption]): [string, Json] => [`${type.name} ${keyText(id!)}`, caption!]);
                }),
            );
            return new Map(found.flat());
        },
    }).data;
    return (change, end) => {
        const key = keyText(change[end] ?? null);
        const caption = names?.get(`${typeOf(change, end)} ${key}`);
        return typeof caption === "string" && caption !== "" ? caption : key;
    };
}
