/** The merge of files with a graph that exists: its preview, and the resolutions about its conflicts. */
import type { LoadImport, LoadedImport, ReviewConflict } from "hedgerow-client/api";
import { count, plural } from "../base/format";

/** What happens to manual edits, by the text of its menu entry. */
export const POLICIES = {
    "Keep manual edits, and ask about conflicts": {},
    "Keep manual edits, also in conflicts": { take: "ours" },
    "Keep manual edits, except in conflicts": { take: "theirs" },
    "Overwrite all manual edits": { overwrite: true },
} satisfies Record<string, Partial<LoadImport>>;

export type Policy = keyof typeof POLICIES;

export const resolutions = (conflicts: ReviewConflict[]) =>
    conflicts.flatMap(({ conflict: { entity, property }, resolution }) =>
        resolution
            ? {
                  entity,
                  ...(property && { property }),
                  ...(resolution.take === "value" ? { value: resolution.value ?? null } : { take: resolution.take }),
              }
            : [],
    );

export const changesAnything = ({ written, changesDataset }: LoadedImport): boolean =>
    changesDataset || Object.keys(written.counts).length > 0 || Boolean(written.schema?.length);

export function Preview({ preview }: { preview: LoadedImport }) {
    const { written, keptEdits, overwrittenEdits } = preview;
    const rows = Object.entries(written.counts).flatMap(([type, counts]) =>
        (["inserted", "updated", "deleted"] as const)
            .filter((how) => counts[how] > 0)
            .map((how) => `${count(counts[how])} ${type} ${how}`),
    );
    const otherwise = changesAnything(preview)
        ? "No row changes. The dataset records these files for the next import."
        : "The files have nothing new.";
    return (
        <>
            <b>{rows.join(", ") || otherwise}</b>
            {written.schema?.map((step) => (
                <code key={step}>{step}</code>
            ))}
            {keptEdits > 0 && <p>Manual edits kept: {plural(keptEdits, "row")}</p>}
            {overwrittenEdits > 0 && (
                <p className="changed">Manual edits overwritten: {plural(overwrittenEdits, "row")}</p>
            )}
        </>
    );
}
