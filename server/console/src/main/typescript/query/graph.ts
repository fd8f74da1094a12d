/** The nodes and relationships in the cells of a result, and their differences from those of another version. */
import type { Json } from "hedgerow-client/api";
import { type EdgeCell, type NodeCell, cell, differing, keyText } from "../base/values";
import type { Item } from "../drawing/items";

export type Entity = NodeCell | EdgeCell;

export interface Element extends Pick<Item, "id" | "state" | "changed" | "ends"> {
    entity: Entity;
    /** A changed entity in the other version. */
    before?: Entity;
}

export const isNode = (entity: Entity): entity is NodeCell => "key" in entity;

/** @param type empty in an open graph, where the key alone identifies a node */
export const nodeId = (type: string, key: Json): string => `node ${JSON.stringify([type, keyText(key)])}`;

export const cellId = (entity: Entity): string =>
    isNode(entity) ? nodeId(entity.labels ? "" : entity.type, entity.key) : `edge ${entity.id}`;

export const endIds = ({ ends = ["", ""], from = null, to = null }: EdgeCell): [string, string] => [
    nodeId(ends[0], from),
    nodeId(ends[1], to),
];

/** The entities at any depth of a value, by their ids. */
export function entitiesOf(value: Json, all = new Map<string, Entity>()): Map<string, Entity> {
    const found = cell(value);
    const add = (values: Json[]) => values.forEach((each) => entitiesOf(each, all));
    switch (found.kind) {
        case "node":
            return all.set(cellId(found.node), found.node);
        case "edge":
            return all.set(cellId(found.edge), found.edge);
        case "path":
            add([found.path.nodes, found.path.edges]);
            break;
        case "list":
            add(found.items);
            break;
        case "map":
            add(Object.values(found.members));
    }
    return all;
}

/** The properties, and the labels of an open graph's node under a name of their own. */
export const valuesOf = (entity: Entity): Record<string, Json> =>
    isNode(entity) && entity.labels ? { ...entity.properties, ":labels": entity.labels.toSorted() } : entity.properties;

/** The entities of both versions, each with its change from `base` to `now`. */
export function elementsOf(now: Map<string, Entity>, base = now): Element[] {
    return [...new Map([...base, ...now])].map(([id, entity]) => {
        const before = base.get(id);
        const changed = before && before !== entity ? differing(valuesOf(before), valuesOf(entity)) : [];
        const state = !before ? "added" : !now.has(id) ? "removed" : changed.length > 0 ? "changed" : "same";
        return {
            id,
            entity,
            state,
            changed,
            ...(before && { before }),
            ...(!isNode(entity) && { ends: endIds(entity) }),
        };
    });
}
