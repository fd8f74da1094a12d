/** The ways back to a graph: deleted graphs, and the backups in the archive. */
import { useState } from "react";
import { useQuery } from "@tanstack/react-query";
import { Archive, Database } from "lucide-react";
import type {
    ArchivedBackup,
    ArchivedBackups,
    DeletedGraph,
    DeletedGraphPage,
    Graph,
    Operation,
} from "hedgerow-client/api";
import { useAction } from "../base/action";
import { get, graphPath, useGraphs, usePages } from "../base/data";
import { moment } from "../base/format";
import { refreshMs } from "../base/live";
import { Button, Link, Loaded, More, Time } from "../base/parts";
import { PickerButton } from "../base/picker";
import { go } from "../base/place";
import { write } from "../base/write";
import { Confirm, Field, FormButton, typed } from "../form";
import { Page } from "../frame";
import { last, useList } from "./automation";
import { DataTable } from "./table";

function Undelete({ graph: { id, name } }: { graph: DeletedGraph }) {
    const undelete = async (form: FormData) => {
        const back = await write<Graph>("POST", `${graphPath(id)}/undelete`, { name: typed(form, "name") });
        go({ view: "graph", graph: back.name });
    };
    return (
        <FormButton
            small
            label="Undelete"
            name={`Undelete ${name}`}
            title={`Undelete ${name}`}
            submit="Undelete"
            onSubmit={undelete}
        >
            <p className="muted">It returns with its branches, history and reviews.</p>
            <Field label="Name" name="name" required maxLength={100} defaultValue={name} />
        </FormButton>
    );
}

const report = ({ name, restored }: Graph) => (
    <>
        <h2>
            <Link to={{ view: "graph", graph: name }}>{name}</Link> is restored
        </h2>
        <ul>
            {restored?.omitted.map(({ kind, detail }) => (
                <li key={kind}>
                    <b>{kind}:</b> {detail}
                </li>
            ))}
        </ul>
    </>
);

/** @param exists whether a graph has this name now */
const Restore = ({ graph, exists, backup: { id, at } }: { graph: string; exists: boolean; backup: ArchivedBackup }) => (
    <span className="row">
        <FormButton
            small
            label="Restore as a new graph"
            title={`Restore ${graph} as of ${moment(at)}`}
            submit="Restore"
            onSubmit={(form) =>
                write<Graph>("POST", "/v1/restores", { graph, backup: id, name: typed(form, "name") }).then(report)
            }
        >
            <Field
                label="Name of the new graph"
                name="name"
                required
                maxLength={100}
                defaultValue={exists ? `${graph}-restored` : graph}
            />
        </FormButton>
        {exists && (
            <Confirm
                label="Restore in place"
                title={`Replace ${graph} with its backup?`}
                submit="Replace"
                onSubmit={() => write<Graph>("POST", `${graphPath(graph)}/restore`, { backup: id }).then(report)}
            >
                <p>
                    {graph} loses all commits, branches, tags, reviews and releases after {moment(at)}, and the
                    approvals of its open reviews. Its present state becomes a deleted graph, which you can undelete
                    until it expires.
                </p>
            </Confirm>
        )}
    </span>
);

function BackUp({ graph }: { graph: string }) {
    const { busy, status, run } = useAction();
    const newest = useList<{ operations: Operation[] }>(`/v1/operations?limit=1&graph=${encodeURIComponent(graph)}`)
        ?.operations[0];
    return (
        <>
            <p className="row">
                <Button disabled={busy} onClick={() => void run(() => write("POST", `${graphPath(graph)}/backups`))}>
                    <Archive /> Back up now
                </Button>
                {newest?.kind === "back-up-graph" && <span className="muted">Last backup: {last(newest)}</span>}
            </p>
            {status}
        </>
    );
}

function Backups({ graph, exists }: { graph: string; exists: boolean }) {
    const found = useQuery({
        queryKey: ["backups", graph],
        queryFn: ({ signal }) => get<ArchivedBackups>(`/v1/backups?graph=${encodeURIComponent(graph)}`, signal),
        refetchInterval: refreshMs,
        placeholderData: undefined,
    });
    return (
        <Loaded of={found} lines={2}>
            {({ backups }) => (
                <>
                    {backups.length === 0 ? (
                        <p className="lead">The archive has no backup of {graph}.</p>
                    ) : (
                        <DataTable
                            label="Backups"
                            head={["State as of", "", "Backup"]}
                            rows={backups.map((each) => ({
                                key: each.id,
                                cells: [
                                    moment(each.at),
                                    <Restore graph={graph} exists={exists} backup={each} />,
                                    <code>{each.id}</code>,
                                ],
                            }))}
                        />
                    )}
                    {exists && <BackUp graph={graph} />}
                </>
            )}
        </Loaded>
    );
}

/** Backups outlive their graph, so any name can be typed. */
function NamePicker({ names, chosen }: { names: string[]; chosen: string | undefined }) {
    const [text, setText] = useState("");
    return (
        <PickerButton
            label="Graph of the backups"
            placeholder="Present or former name"
            onText={(each) => setText(each.trim())}
            choices={[...new Set([...names, text])].filter(Boolean).map((name) => ({
                id: name,
                text: name,
                chosen: name === chosen,
                run: () => go({ view: "backups", of: name }),
            }))}
        >
            <Database /> {chosen ?? "Choose a graph"}
        </PickerButton>
    );
}

export function BackupsView({ of }: { of: string | undefined }) {
    const deleted = usePages<DeletedGraphPage>(["graphs", "deleted"], "/v1/deleted-graphs");
    const gone = deleted.data?.pages.flatMap((page) => page.graphs) ?? [];
    const names = useGraphs().data?.graphs.map((each) => each.name) ?? [];
    return (
        <Page title="Backups">
            <h2>Deleted graphs</h2>
            <Loaded of={deleted} lines={2}>
                {() =>
                    gone.length === 0 ? (
                        <p className="muted">No deleted graph is kept.</p>
                    ) : (
                        <DataTable
                            label="Deleted graphs"
                            head={["Name", "", "Created", "Deleted", "Removed for good", "Id"]}
                            rows={gone.map((each) => ({
                                key: each.id,
                                cells: [
                                    <b>{each.name}</b>,
                                    <Undelete graph={each} />,
                                    <Time of={each.createdAt} />,
                                    <Time of={each.deletedAt} />,
                                    <Time of={each.expiresAt} />,
                                    <code>{each.id}</code>,
                                ],
                            }))}
                        />
                    )
                }
            </Loaded>
            <More of={deleted}>More deleted graphs</More>
            <div className="row section-head">
                <h2>Backups of</h2>
                <NamePicker names={[...names, ...gone.map((each) => each.name)]} chosen={of} />
            </div>
            {of && <Backups key={of} graph={of} exists={names.includes(of)} />}
        </Page>
    );
}
