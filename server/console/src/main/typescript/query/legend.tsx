/** The types in a drawing. The menu of each one chooses its caption, colour and size. */
import { type CSSProperties, Fragment } from "react";
import { useMutation } from "@tanstack/react-query";
import type { Json, Schema } from "hedgerow-client/api";
import { client, graphPath, useCaller } from "../base/data";
import { count } from "../base/format";
import { Failure, TypeName } from "../base/parts";
import { type Choice, PickerButton } from "../base/picker";
import { HUES, type Look, captionProperty, hue, lookOf, setLook } from "../base/values";
import { write } from "../base/write";
import { encoding, numberOf } from "./encoding";
import type { Element } from "./graph";

const COLOURS = ["Grey", "Blue", "Orange", "Teal", "Magenta", "Olive", "Violet", "Pink", "Green", "Slate", "Red"];

const canName = (value: Json): boolean =>
    typeof value !== "object" ||
    ["$integer", "$float", "$decimal", "$date"].some((tag) => value !== null && tag in value);

interface Options {
    schema: Schema;
    elements: Element[];
    onChange: () => void;
    /** Called when the server has stored a caption, which the rows do not have yet. */
    onStored: () => void;
}

/** Says which values the colours and sizes of a type stand for. */
function Keys({ colour, size }: ReturnType<typeof encoding>) {
    return (
        <>
            {colour && (
                <span className="keys" role="group" aria-label={`Colour by ${colour.name}`}>
                    <b>{colour.name}</b>
                    {colour.keys.map((key) => (
                        <span key={key.hue} className="type" style={{ "--hue": `var(--${key.hue})` } as CSSProperties}>
                            <bdi title={key.text}>{key.text}</bdi>
                        </span>
                    ))}
                </span>
            )}
            {size && (
                <span className="keys" role="group" aria-label={`Size by ${size.name}`}>
                    <b>{size.name}</b>
                    <TypeName hue="hue-0">
                        {[size.least, size.lacks && "no number"].filter(Boolean).join(" or ")}
                    </TypeName>
                    {size.most !== size.least && <TypeName hue="hue-0 largest">{size.most}</TypeName>}
                </span>
            )}
        </>
    );
}

export function Legend({ schema, elements, onChange, onStored }: Options) {
    const mayStore = useCaller().data?.right === "administer";
    const choose = (type: string, look: Look) => {
        setLook(schema.graph, type, look);
        onChange();
    };
    const store = useMutation({
        mutationFn: async (type: string) => {
            const body = { captions: { [type]: lookOf(schema.graph, type).caption } };
            await write("POST", `${graphPath(schema.graph)}/rules`, body);
            await client.invalidateQueries({ queryKey: ["schema"] });
            choose(type, { caption: undefined });
            onStored();
        },
    });
    const choices = (type: string, members: Element[]): Choice[] => {
        const look = lookOf(schema.graph, type);
        const own = look.caption;
        const names = new Set(
            members.flatMap(({ entity: { properties } }) =>
                Object.keys(properties).filter((name) => canName(properties[name]!)),
            ),
        );
        const numeric = [...names].filter((name) =>
            members.some(({ entity }) => Number.isFinite(numberOf(entity.properties[name]))),
        );
        const by = (setting: "colourBy" | "sizeBy", group: string, name: string | undefined): Choice => ({
            id: `${setting} ${JSON.stringify(name)}`,
            group,
            text: name === undefined ? `Same ${group.toLowerCase()} for all` : `${group} by ${name}`,
            chosen: name === look[setting],
            run: () => choose(type, { [setting]: name }),
        });
        const shared = { id: "store", text: `Use ${own} for everyone, also in reviews`, run: () => store.mutate(type) };
        return [
            ...[undefined, ...names].map((caption, index) => ({
                id: `caption ${index}`,
                group: "Caption in your drawings",
                text: caption ?? `Default (${captionProperty(schema, type) ?? "automatic"})`,
                chosen: caption === own,
                run: () => choose(type, { caption }),
            })),
            ...(mayStore && own !== undefined ? [{ ...shared, group: "Stored caption" }] : []),
            ...[undefined, ...numeric].map((name) => by("sizeBy", "Size", name)),
            ...[undefined, ...names].map((name) => by("colourBy", "Colour", name)),
            ...HUES.map((each, index) => ({
                id: each,
                group: "Colour",
                text: COLOURS[index]!,
                label: <TypeName hue={each}>{COLOURS[index]}</TypeName>,
                chosen: look.colourBy === undefined && each === hue(schema, type),
                run: () => choose(type, { hue: each, colourBy: undefined }),
            })),
        ];
    };
    const nodesFirst = elements.toSorted((a, b) => Number(!!a.ends) - Number(!!b.ends));
    return (
        <>
            {[...Map.groupBy(nodesFirst, (each) => each.entity.type)].map(([type, members]) => (
                <Fragment key={type}>
                    <PickerButton
                        label={`Caption, size and colour of ${type}`}
                        placeholder="Property or colour"
                        className={members[0]!.ends ? "chip of-edges" : "chip"}
                        choices={choices(type, members)}
                    >
                        <TypeName hue={hue(schema, type)}>{type}</TypeName> {count(members.length)}
                    </PickerButton>
                    <span className={members[0]!.ends ? "encoded of-edges" : "encoded"}>
                        <Keys {...encoding(schema.graph, type, members)} />
                    </span>
                </Fragment>
            ))}
            {store.error && <Failure error={store.error} />}
        </>
    );
}
