/** Files that the user drops or chooses, on their way to the view that imports them. */
import { useEffect, useRef, useState } from "react";
import { FileUp } from "lucide-react";
import { useCaller } from "../base/data";
import { Button } from "../base/parts";
import { go } from "../base/place";

/** The files of an import stay until it has ended, also while other views are open. By graph; undefined for a new one. */
const chosen = new Map<string | undefined, File[]>();

export const chosenFiles = (graph: string | undefined): File[] => chosen.get(graph) ?? [];

export const forgetFiles = (graph: string | undefined): void => void chosen.delete(graph);

/** Opens the import of the files: as a new graph, or into one that exists. */
export function importFiles(files: Iterable<File>, graph?: string): void {
    chosen.set(graph, [...files]);
    if (chosenFiles(graph).length > 0) {
        go(graph === undefined ? { view: "import" } : { view: "import", graph });
    }
}

/** A button that chooses files. While it is shown, files can also be dropped anywhere in the window. */
export function ImportButton({
    onFiles,
    children,
    primary = false,
}: {
    onFiles: (files: Iterable<File>) => void;
    children: string;
    primary?: boolean;
}) {
    const mayImport = useCaller().data?.right !== "read";
    const input = useRef<HTMLInputElement>(null);
    const [over, setOver] = useState(false);
    const take = useRef(onFiles);
    take.current = onFiles;
    useEffect(() => {
        const hasFiles = (event: DragEvent) => event.dataTransfer?.types.includes("Files") ?? false;
        const drag = (event: DragEvent) => {
            if (hasFiles(event)) {
                event.preventDefault();
                setOver(mayImport);
            }
        };
        const leave = (event: DragEvent) => event.relatedTarget === null && setOver(false);
        const drop = (event: DragEvent) => {
            if (hasFiles(event)) {
                event.preventDefault();
                setOver(false);
                if (mayImport) {
                    take.current(event.dataTransfer!.files);
                }
            }
        };
        window.addEventListener("dragover", drag);
        window.addEventListener("dragleave", leave);
        window.addEventListener("drop", drop);
        return () => {
            window.removeEventListener("dragover", drag);
            window.removeEventListener("dragleave", leave);
            window.removeEventListener("drop", drop);
        };
    }, [mayImport]);
    if (!mayImport) {
        return null;
    }
    return (
        <>
            <Button primary={primary} onClick={() => input.current!.click()}>
                <FileUp /> {children}
            </Button>
            <input
                ref={input}
                type="file"
                multiple
                hidden
                aria-label={children}
                onChange={(event) => {
                    take.current([...event.currentTarget.files!]);
                    event.currentTarget.value = "";
                }}
            />
            {over && (
                <div className="drop-veil" aria-hidden="true">
                    <p>
                        <FileUp /> Drop the files to see what they become
                    </p>
                </div>
            )}
        </>
    );
}
