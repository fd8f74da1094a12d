/** The source of a graph: its state, its lag over time, and its last failure. */
import { useQuery } from "@tanstack/react-query";
import type { Source, SourcePage } from "hedgerow-client/api";
import { useAction } from "../base/action";
import { get, graphPath, useMay } from "../base/data";
import { count, dayAndTime, moment, plural } from "../base/format";
import { refreshMs } from "../base/live";
import { Button, Chip, Link, Time, type Tone } from "../base/parts";
import { write } from "../base/write";
import { Confirm } from "../form";

const POLL_MS = 2000;
const DAY_MS = 86_400_000;
const SPAN_MIN_MS = 60_000;
const MODES = { follow: "Follows", refresh: "Refreshed from", clone: "Clone of", replica: "Replica of" };

const TONES: Record<Source["state"], Tone> = {
    fresh: "good",
    stale: "warn",
    behind: "warn",
    paused: "bad",
    lost: "bad",
};

/** A sawtooth: the lag grows while the graph is behind, and ends when it has caught up. */
function Lag({ source, now }: { source: Source; now: number }) {
    const periods = source.history
        .map((each) => ({ ...each, from: Date.parse(each.since), to: each.until ? Date.parse(each.until) : now }))
        .filter((each) => each.to > now - DAY_MS);
    const start = Math.min(now - SPAN_MIN_MS, periods[0]?.from ?? now - DAY_MS);
    const longest = Math.max(0, ...periods.map((each) => each.to - each.from));
    const x = (time: number) => (100 * (time - start)) / (now - start);
    const caption = periods.length ? `Behind for at most ${count(Math.ceil(longest / 1000))} s` : "Always fresh";
    return (
        <figure>
            <svg viewBox="0 0 100 1" preserveAspectRatio="none" role="img" aria-label={caption}>
                {periods.map(({ since, from, to, reason }) => (
                    <polygon
                        key={since + to}
                        points={`${x(from)},1 ${x(to)},${1 - (to - from) / (longest || 1)} ${x(to)},1`}
                    >
                        <title>{`${moment(since)}: ${reason}`}</title>
                    </polygon>
                ))}
            </svg>
            <figcaption className="muted">
                <span>{dayAndTime(new Date(start).toISOString())}</span>
                <span>{caption}</span>
                <span>now</span>
            </figcaption>
        </figure>
    );
}

export function SourceCard({ graph }: { graph: string }) {
    const { data, dataUpdatedAt } = useQuery({
        queryKey: ["source", graph],
        queryFn: ({ signal }) => get<SourcePage>(`/v1/sources?graph=${encodeURIComponent(graph)}`, signal),
        placeholderData: undefined,
        refetchInterval: ({ state }) => (state.data?.sources.length ? POLL_MS : refreshMs()),
    });
    const maySteer = useMay(graph, "main", "protect");
    const { busy, status, run } = useAction();
    const source = data?.sources[0];
    if (!source) {
        return null;
    }
    const { behind, failure, operation, skipped, state } = source;
    const isClone = source.mode === "clone" || source.mode === "replica";
    const steer = (label: string) => write("POST", `${graphPath(graph)}/source`, { action: label.toLowerCase() });
    const button = (label: string) =>
        maySteer && (
            <Button small disabled={busy} onClick={() => void run(() => steer(label))}>
                {label}
            </Button>
        );
    const question = (label: string, loss: string) =>
        maySteer && (
            <Confirm label={label} title={`${label} ${graph}?`} submit={label} onSubmit={() => steer(label)}>
                <p>{loss}</p>
            </Confirm>
        );
    const lastFailure = failure && (
        <p className={behind ? "" : "muted"}>
            Last failure, <Time of={failure.at} />: {failure.detail}
        </p>
    );
    return (
        <section className="card graph-source" aria-label="Source">
            <header>
                {(source.mode !== "clone" || behind) && <Chip tone={TONES[state]}>{state}</Chip>}
                <p>
                    {state === "lost" ? "Was fed from" : MODES[source.mode]} <code>{source.address}</code>
                    {source.where && (
                        <>
                            {" "}
                            where <code>{`${source.where.column}=${source.where.value}`}</code>
                        </>
                    )}
                </p>
                {operation && <Link to={{ view: "operations", id: operation }}>Last operation</Link>}
                {source.mode !== "clone" && state !== "lost" && button(state === "paused" ? "Resume" : "Pause")}
                {!isClone &&
                    state !== "lost" &&
                    question(
                        "Rebuild",
                        "The whole source is read again, and the rows that it no longer has are deleted from main.",
                    )}
                {state === "paused" && failure?.code === "migration_required" && question("Migrate", failure.detail)}
                {state === "paused" && failure?.code === "confirmation_required" && question("Confirm", failure.detail)}
            </header>
            {behind && (
                <p>
                    Fell behind <Time of={behind.since} />: {behind.reason}.
                </p>
            )}
            {behind && lastFailure}
            {isClone && <p className="muted">{source.notes.join(" ")}</p>}
            {!isClone && state !== "lost" && <Lag source={source} now={dataUpdatedAt} />}
            {source.warnings.map((warning) => (
                <p key={warning}>
                    <Chip tone="warn">warning</Chip> {warning}.
                </p>
            ))}
            {source.leftOut.length > 0 && (
                <p className="muted" title={source.leftOut.join("\n")}>
                    {plural(source.leftOut.length, "column")} left out
                </p>
            )}
            {skipped.length > 0 && <p title={skipped.join("\n")}>{plural(skipped.length, "skipped row")}</p>}
            {!behind && lastFailure}
            {status}
        </section>
    );
}
