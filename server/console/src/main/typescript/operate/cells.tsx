/** The cells of the fleet with their load, and the graphs that move between them. */
import { useQuery } from "@tanstack/react-query";
import type { Cell, Cells } from "hedgerow-client/api";
import { useAction } from "../base/action";
import { get } from "../base/data";
import { count } from "../base/format";
import { Button, Chip, Loaded } from "../base/parts";
import { write } from "../base/write";
import { last } from "./automation";
import { bytes } from "./data";
import { DataTable } from "./table";

/** No event announces a heartbeat. */
const REFRESH_MS = 2000;

const State = ({ of: { state, silent, maintainedUntil, replacementBlocked, writeFailure } }: { of: Cell }) => (
    <Chip tone={silent || writeFailure ? "bad" : state === "ready" ? "good" : "warn"}>
        {[
            state,
            silent && "silent",
            writeFailure && "cannot commit",
            maintainedUntil && "in maintenance",
            replacementBlocked && `replacement blocked: ${replacementBlocked}`,
        ]
            .filter(Boolean)
            .join(", ")}
    </Chip>
);

/** A server that runs alone shows nothing. */
export function CellsView() {
    const { busy, status, run } = useAction();
    const fleet = useQuery({
        queryKey: ["cells"],
        queryFn: ({ signal }) => get<Cells>("/v1/cells", signal),
        refetchInterval: ({ state }) => (state.data?.cells.length === 1 ? false : REFRESH_MS),
    });
    if (fleet.isPending || fleet.data?.cells.length === 1) {
        return null;
    }
    const row = (cell: Cell) => {
        const action = cell.state === "ready" ? "Cordon" : "Uncordon";
        return {
            key: cell.name,
            cells: [
                <code title={cell.members.map((each) => `${each.url} in ${each.zone}`).join(", ")}>{cell.name}</code>,
                <State of={cell} />,
                cell.tier,
                count(cell.members.length),
                count(cell.graphs),
                `${bytes(cell.storedBytes)}, ${bytes(cell.freeBytes)} free`,
                bytes(cell.memoryBytes),
                last(cell.lastOperation),
                cell.state !== "joining" && (
                    <Button
                        small
                        disabled={busy}
                        onClick={() => void run(() => write("POST", `/v1/cells/${cell.name}/${action.toLowerCase()}`))}
                    >
                        {action}
                    </Button>
                ),
            ],
        };
    };
    return (
        <>
            <h2>Cells</h2>
            {status}
            <Loaded of={fleet} lines={3}>
                {({ cells, moves }) => (
                    <>
                        <DataTable
                            label="Cells"
                            head={[
                                "Cell",
                                "State",
                                "Tier",
                                "Servers",
                                "Graphs",
                                "Stored",
                                "Memory",
                                "Last operation",
                                "",
                            ]}
                            rows={cells.map(row)}
                        />
                        <h2>Moves</h2>
                        {moves.length === 0 ? (
                            <p className="muted">No graph is moving.</p>
                        ) : (
                            <DataTable
                                label="Moves"
                                head={["Graph", "Tenant", "From", "To"]}
                                rows={moves.map((each) => ({
                                    key: each.graph,
                                    cells: [each.name, each.tenant, each.cell, each.destination],
                                }))}
                            />
                        )}
                    </>
                )}
            </Loaded>
        </>
    );
}
