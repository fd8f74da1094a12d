/** The machines: members of the cluster with their leader, instances and volumes. */
import { useState } from "react";
import { useQuery } from "@tanstack/react-query";
import { Crown } from "lucide-react";
import type { Group, InstancePage, Member, Range, Replica, VolumePage } from "hedgerow-client/api";
import { HedgerowError } from "hedgerow-client/http";
import { get, usePages } from "../base/data";
import { count, plural } from "../base/format";
import { Button, Chip, Loaded, More, Time, type Tone } from "../base/parts";
import { write } from "../base/write";
import { FormDialog } from "../form";
import { Page } from "../frame";
import { last } from "./automation";
import { CellsView } from "./cells";
import { bytes } from "./data";
import { ProviderView } from "./provider";
import { DataTable, SilentCells } from "./table";

/** A member that does not answer for so long gets a warning. */
const SILENT_MS = 5000;

/** No event announces an election or a lost member. */
const REFRESH_MS = 2000;

const tone = (state: string): Tone =>
    (({ ready: "good", attached: "good", lost: "bad", failed: "bad" })[state] as Tone | undefined) ?? "plain";

const Transfer = ({ member, leader, onClose }: { member: Member; leader: Member | undefined; onClose: () => void }) => (
    <FormDialog
        title={`Make ${member.address} the leader?`}
        submit="Change the leader"
        onSubmit={() => write("POST", "/v1/cluster/leader", { member: member.id })}
        onClose={onClose}
    >
        <p className="muted">
            {leader ? `${leader.address} first sends it all entries, and then gives up the lead.` : ""} Writes wait
            until then, and none is lost.
        </p>
    </FormDialog>
);

const runsAlone = (error: Error | null): boolean => error instanceof HedgerowError && error.code === "wrong_state";

const Role = ({ of: { role } }: { of: Pick<Member, "role"> }) =>
    role === "leader" ? (
        <Chip tone="info">
            <Crown /> leader
        </Chip>
    ) : (
        role
    );

function Progress({ of: { behind } }: { of: Replica }) {
    if (behind === undefined) {
        return <Chip tone="bad">no answer</Chip>;
    }
    return behind === 0 ? (
        <Chip tone="good">up to date</Chip>
    ) : (
        <Chip tone="warn">{plural(behind, "entry", "entries")} behind</Chip>
    );
}

function owned(group: number, ranges: Range[]): string {
    const own = ranges.filter((range) => range.group === group);
    if (own.length === ranges.length) {
        return "all keys";
    }
    const names = new Set(own.map(({ from, content }) => content ?? `the keys from ${from}`));
    return group === 0 ? "all other keys" : [...names].join(", ") || "no keys";
}

function Ranges() {
    const all = useQuery({
        queryKey: ["ranges"],
        queryFn: ({ signal }) => get<{ ranges: Range[]; groups: Group[] }>("/v1/ranges", signal),
        refetchInterval: REFRESH_MS,
    });
    return (
        <Loaded of={all} lines={3}>
            {({ ranges, groups }) =>
                groups.map(({ group, term, committed, replicas }) => (
                    <div key={group}>
                        <p className="muted">
                            Group {group} with {owned(group, ranges)}: term {count(term)},{" "}
                            {plural(committed, "log entry", "log entries")} committed
                        </p>
                        <DataTable
                            label={`Replicas of group ${group}`}
                            head={["Replica", "Role", "Log", "On disk"]}
                            rows={replicas.map((each) => ({
                                key: each.member,
                                cells: [
                                    <code title={each.member}>{each.address}</code>,
                                    <Role of={each} />,
                                    <Progress of={each} />,
                                    each.bytes !== undefined && bytes(each.bytes),
                                ],
                            }))}
                        />
                    </div>
                ))
            }
        </Loaded>
    );
}

function Members() {
    const [next, setNext] = useState<Member | null>(null);
    const cluster = useQuery({
        queryKey: ["cluster"],
        queryFn: ({ signal }) => get<{ id: string; members: Member[] }>("/v1/cluster", signal),
        refetchInterval: ({ state }) => (runsAlone(state.error) ? false : REFRESH_MS),
    });
    if (runsAlone(cluster.error)) {
        return <p className="muted">{cluster.error?.message}</p>;
    }
    return (
        <Loaded of={cluster} lines={3}>
            {({ members }) => (
                <>
                    <DataTable
                        label="Members"
                        head={["Address", "Role", "Answers", ""]}
                        rows={members.map((member) => ({
                            key: member.id,
                            cells: [
                                <code title={member.id}>{member.address}</code>,
                                <Role of={member} />,
                                (member.silentMillis ?? 0) > SILENT_MS ? (
                                    <Chip tone="bad">
                                        silent for {count(Math.round(member.silentMillis! / 1000))} s
                                    </Chip>
                                ) : (
                                    <Chip tone="good">yes</Chip>
                                ),
                                member.role === "voter" && (
                                    <Button small onClick={() => setNext(member)}>
                                        Make leader
                                    </Button>
                                ),
                            ],
                        }))}
                    />
                    <h2>Ranges</h2>
                    <Ranges />
                    {next && (
                        <Transfer
                            member={next}
                            leader={members.find((each) => each.role === "leader")}
                            onClose={() => setNext(null)}
                        />
                    )}
                </>
            )}
        </Loaded>
    );
}

function Share({ part, of }: { part: number; of: number }) {
    return (
        <>
            <meter
                min={0}
                max={Math.max(1, of)}
                low={of * 0.7}
                high={of * 0.9}
                optimum={0}
                value={part}
                aria-hidden="true"
            />{" "}
        </>
    );
}

export function FleetView() {
    const instances = usePages<InstancePage>(["instances"], "/v1/instances");
    const volumes = usePages<VolumePage>(["volumes"], "/v1/volumes");
    return (
        <Page title="Fleet">
            <CellsView />
            <h2>Cluster</h2>
            <Members />
            <h2>Instances</h2>
            <SilentCells of={instances.data?.pages.flatMap((page) => page.silentCells ?? [])}>Instances</SilentCells>
            <Loaded of={instances} lines={2}>
                {({ pages }) => (
                    <DataTable
                        label="Instances"
                        head={["Address", "State", "Tier", "Zone", "Memory", "Heartbeat", "Last operation"]}
                        rows={pages
                            .flatMap((page) => page.instances)
                            .map((each) => ({
                                key: each.id,
                                cells: [
                                    <code title={each.id}>{each.address}</code>,
                                    <Chip tone={tone(each.state)}>{each.state}</Chip>,
                                    each.tier,
                                    each.zone,
                                    each.capacity ? bytes(each.capacity.memoryBytes) : "",
                                    each.heartbeatAt && <Time of={each.heartbeatAt} />,
                                    last(each.lastOperation),
                                ],
                            }))}
                    />
                )}
            </Loaded>
            <More of={instances}>More instances</More>
            <h2>Volumes</h2>
            <SilentCells of={volumes.data?.pages.flatMap((page) => page.silentCells ?? [])}>Volumes</SilentCells>
            <Loaded of={volumes} lines={2}>
                {({ pages }) => (
                    <DataTable
                        label="Volumes"
                        head={["Volume", "State", "Tier", "Graphs", "Disk", "Last operation"]}
                        rows={pages
                            .flatMap((page) => page.volumes)
                            .map((each) => ({
                                key: each.id,
                                cells: [
                                    <code>{each.id}</code>,
                                    <Chip tone={tone(each.state)}>{each.state}</Chip>,
                                    each.tier,
                                    <>
                                        <Share part={each.graphs} of={each.slots} />
                                        {count(each.graphs)} of {count(each.slots)}
                                    </>,
                                    each.sizeBytes !== undefined && each.usedBytes !== undefined && (
                                        <>
                                            <Share part={each.usedBytes} of={each.sizeBytes} />
                                            {bytes(each.usedBytes)} of {bytes(each.sizeBytes)}
                                        </>
                                    ),
                                    last(each.lastOperation),
                                ],
                            }))}
                    />
                )}
            </Loaded>
            <More of={volumes}>More volumes</More>
            <ProviderView />
        </Page>
    );
}
