/** One review: first the effect of the merge, then conflicts and changes. */
import { useState } from "react";
import { ArrowRight, Bot, GitBranch, RefreshCw, SquareTerminal } from "lucide-react";
import type { ChangeGroup, Commit, Review, ReviewEffect, Schema } from "hedgerow-client/api";
import { useAction } from "../base/action";
import { client, useBranch, useCommits, useSchema } from "../base/data";
import { count, plural, totals } from "../base/format";
import { Button, Chip, CopyButton, Link, Loaded, More, Placeholder, Time } from "../base/parts";
import { write } from "../base/write";
import { Bar } from "../frame";
import { ChangeSection } from "./changes";
import { ConflictSection } from "./conflicts";
import { decide, type Seen, hasEntries, reviewPath, useComparisons, useConflicts, useGroups, useReview } from "./data";
import { DrawingCard } from "./drawing";
import { EffectSections, hasComparisons } from "./effect";
import { Groups } from "./groups";
import { StaleSection } from "./stale";
import { ReviewTabs } from "./tabs";
import { changedRows } from "./neighbourhood";
import { EndCard, MergeCard, NoEffectCard } from "./merge";
import { Text, escaped } from "./text";
import { EventText, ReviewLink, TimelineCard, verb } from "./timeline";

const COMMITS = 8;

/** The commits of the branch that the target does not have, up to the reviewed one. Commit ids sort by time. */
function CommitCard({ graph, branch, ahead, upTo }: { graph: string; branch: string; ahead: number; upTo: string }) {
    const unmerged =
        useCommits(graph, branch)
            .data?.pages[0]?.commits.filter((each) => each.branch === branch)
            .slice(0, ahead) ?? [];
    const commits = unmerged.filter((each) => each.commit <= upTo);
    const later = unmerged.length - commits.length;
    const sum = (commit: Commit) => totals(commit.counts);
    return (
        commits.length > 0 && (
            <section className="card">
                <h2>
                    Commits <span className="space" />
                    <span className="muted">{count(ahead - later)}</span>
                </h2>
                {commits.slice(0, COMMITS).map((each) => (
                    <Link key={each.commit} to={{ view: "commit", graph, id: each.commit }} className="commit-line">
                        <span className="ellipsis">{each.message || each.summary || "No message"}</span>
                        <span className="mono">
                            {sum(each).inserted > 0 && <span className="added">+{count(sum(each).inserted)} </span>}
                            {sum(each).updated > 0 && <span className="changed">~{count(sum(each).updated)} </span>}
                            {sum(each).deleted > 0 && <span className="removed">−{count(sum(each).deleted)}</span>}
                        </span>
                        <span className="faint">
                            <Time of={each.at} />
                        </span>
                    </Link>
                ))}
            </section>
        )
    );
}

function Heading({ review }: { review: Review }) {
    const { description, earlier } = review;
    const returned = review.timeline?.findLast(({ kind }) => kind === "changes-requested");
    return (
        <header>
            <h1>
                {review.title || `Merge ${review.from}`} <span className="muted">#{review.id}</span>
            </h1>
            <p className="row muted">
                {review.from.startsWith("agent/") && <Bot aria-label="agent" />}
                <b>{review.author}</b> proposes
                <Chip tone="info">
                    <GitBranch />
                    {review.from}
                </Chip>
                <ArrowRight aria-label="into" />
                <Chip>
                    <GitBranch />
                    {review.into}
                </Chip>
                <span>
                    opened <Time of={review.createdAt} />
                </span>
            </p>
            {description && (
                <p className="message">
                    <Text of={escaped(description)} />
                </p>
            )}
            {earlier && (
                <p className="message returned">
                    Earlier work of this branch was refused in <ReviewLink graph={review.graph} id={earlier.review} />.{" "}
                    <b>{earlier.actor}</b> {verb(earlier)}
                    {(earlier.text || earlier.redactedBy) && ":"} <EventText of={earlier} />
                </p>
            )}
            {review.state === "changes_requested" && returned && (
                <p className="message returned">
                    <b>{returned.actor}</b> requested changes: <EventText of={returned} />
                </p>
            )}
        </header>
    );
}

/** Offers the facts that a standing branch has proposed since the reviewed commit. */
function NewerFacts({ review, onAdded }: { review: Review; onAdded: () => Promise<void> }) {
    const { graph, id, author, newerFacts, refusals } = review;
    const action = useAction(["review"]);
    const add = () => action.run(() => write("POST", `${reviewPath(graph, id)}/update`).then(onAdded));
    return (
        newerFacts !== undefined && (
            <div className="moved" role="status">
                {author} has {plural(newerFacts, "newer fact")} for the next review.
                <Button
                    small
                    title={refusals?.resolve}
                    disabled={action.busy || !!refusals?.resolve}
                    onClick={() => void add()}
                >
                    Add to this review
                </Button>
                {action.status}
            </div>
        )
    );
}

/** Switches between the whole review and what differs from the version of an earlier event. */
function SinceSwitch({
    review,
    lastReview,
    since,
    onChange,
}: {
    review: Review;
    lastReview: number | undefined;
    since: number | undefined;
    onChange: (since: number | undefined) => void;
}) {
    const event = review.timeline?.find(({ id }) => id === since);
    return (
        <div id="since">
            {event ? (
                <p className="moved">
                    <span>
                        Only what differs since <b>{event.actor}</b> {verb(event)}, <Time of={event.at} />. A merge
                        still includes all changes.
                    </span>
                    <Button small onClick={() => onChange(undefined)}>
                        Show all changes
                    </Button>
                </p>
            ) : (
                lastReview !== undefined && (
                    <p className="moved">
                        <span>You have reviewed this before.</span>
                        <Button small onClick={() => onChange(lastReview)}>
                            Changes since your last review
                        </Button>
                    </p>
                )
            )}
        </div>
    );
}

/** In a memory, these rows come and go with the facts. */
const impliedBy = (groups: ChangeGroup[]): string[] => (hasEntries(groups) ? ["ABOUT", "Entity"] : []);

/** An entry of a memory counts once, whatever its rows are. Without all groups, the rows are counted. */
function useChangeCount(seen: Seen, { standing }: Review, effect: ReviewEffect): number {
    const { data, hasNextPage, isPlaceholderData } = useGroups(seen, "", standing);
    const groups = data?.pages.flatMap((page) => page.groups) ?? [];
    return hasEntries(groups) && (isPlaceholderData || !hasNextPage)
        ? groups.reduce((sum, { entry, recreated, rows }) => sum + (entry ? 1 : recreated ? 0 : rows), 0)
        : changedRows(effect.counts);
}

/** The parts that read the merge result. All of them show the same commits, until the reviewer wants newer ones. */
function OpenReview({
    graph,
    review,
    effect,
    schema,
}: {
    graph: string;
    review: Review;
    effect: ReviewEffect;
    schema: Schema;
}) {
    const [seen, setSeen] = useState(effect);
    const [pending, setPending] = useState(0);
    const [type, setType] = useState("");
    // Pinned, because each comment of this round moves `review.lastReview`.
    const [lastReview, setLastReview] = useState(review.lastReview);
    const [since, setSince] = useState<number>();
    const compare = (event: number | undefined) => {
        setSince(event);
        setType("");
        document.getElementById("since")?.scrollIntoView({ block: "nearest" });
    };
    const startRound = () => {
        // A comment can come in the middle of reading, but a resolution ends the round.
        const decided = review.timeline?.find(({ id }) => id === review.lastReview)?.kind !== "comment";
        if (since === undefined || decided) {
            setLastReview(review.lastReview);
            setSince(since && review.lastReview);
        }
    };
    const committed = seen.fromCommit !== effect.fromCommit || seen.intoCommit !== effect.intoCommit;
    // commits on the target that leave the effect as it is are offered, but do not block the merge
    const differs =
        seen.fromCommit !== effect.fromCommit ||
        (pending === 0 && seen.resolutions !== effect.resolutions) ||
        (committed && seen.failedChecks.join() !== effect.failedChecks.join());
    const moved = committed || differs;
    const version = `${seen.fromCommit} ${seen.intoCommit} ${seen.resolutions}`;
    const comparisons = useComparisons(graph, review, version);
    const conflicts = useConflicts(graph, review.id, version);
    const state = { graph, review: review.id, ...shown(seen) };
    const changes = useGroups({ ...state, since }, type, review.standing);
    const changeCount = useChangeCount(state, review, effect);
    const groups = changes.data?.pages.flatMap((page) => page.groups) ?? [];
    const samples = groups.flatMap((group) => group.samples);
    const source = useBranch(graph, review.from).data;
    const reread = async () => {
        await client.invalidateQueries({ queryKey: ["review", graph, review.id] });
        return client.getQueryData<Review>(["review", graph, review.id])?.effect;
    };
    /** The reviewer's own resolution is shown at once, with all others. The digest also covers the changes, so new commits still need a look. */
    const deciding = async (store: () => Promise<unknown>) => {
        setPending((before) => before + 1);
        const stored = store();
        void stored
            .then(reread)
            .then(
                (found) =>
                    found &&
                    setSeen((before) =>
                        before.intoCommit === found.intoCommit ? { ...before, resolutions: found.resolutions } : before,
                    ),
                () => undefined,
            )
            .finally(() => setPending((before) => before - 1));
        await stored;
    };
    const commit = async () => {
        setSeen((await reread()) ?? seen);
        setType("");
    };
    return (
        <div className="review-body">
            <div className="review-main">
                <Heading review={review} />
                <ReviewTabs
                    isCompared={hasComparisons(comparisons)}
                    comments={review.timeline?.filter(({ text }) => text).length ?? 0}
                    effect={effect}
                    changes={changeCount}
                    conflicts={conflicts.data?.pages[0]!.total ?? 0}
                />
                {moved && (
                    <p className="moved" role="status">
                        {committed
                            ? `${seen.intoCommit === effect.intoCommit ? review.from : review.into} has new commits.`
                            : "Someone else has resolved conflicts."}
                        <Button
                            small
                            onClick={() => {
                                setSeen(effect);
                                startRound();
                            }}
                        >
                            <RefreshCw /> Show them
                        </Button>
                    </p>
                )}
                <NewerFacts
                    review={review}
                    onAdded={() => {
                        startRound();
                        return commit();
                    }}
                />
                <EffectSections
                    graph={graph}
                    from={review.from}
                    into={review.into}
                    comparisons={comparisons}
                    schema={schema}
                />
                {conflicts.data && (
                    <ConflictSection
                        graph={graph}
                        branches={review}
                        schema={schema}
                        decide={(item, chosen) => deciding(() => decide(graph, review.id, item, chosen))}
                        refusal={review.refusals?.resolve}
                        isMemory={review.standing || hasEntries(groups)}
                        onCommitted={() => void commit()}
                        conflicts={conflicts.data.pages.flatMap((page) => page.conflicts)}
                        total={conflicts.data.pages[0]!.total}
                        more={<More of={conflicts}>More conflicts</More>}
                    />
                )}
                {seen.stale && <StaleSection of={seen.stale} into={review.into} />}
                <SinceSwitch {...{ review, lastReview, since }} onChange={compare} />
                <Loaded of={changes}>
                    {({ pages }) => (
                        <ChangeSection
                            graph={graph}
                            from={review.from}
                            removedAt={seen.intoCommit}
                            schema={schema}
                            mayWrite={!review.refusals?.resubmit && !review.standing && !since && !effect.masked}
                            onCommitted={() => void commit()}
                            counts={pages[0]!.summary}
                            implied={impliedBy(groups)}
                            changes={samples}
                            {...(groups.some((group) => group.recreated) && { empty: "The merge changes no values." })}
                            {...(since
                                ? { empty: "No row differs from that version." }
                                : !effect.masked && { drawing: { review: review.id, version, into: review.into } })}
                            list={(options) => (
                                <Groups
                                    groups={groups}
                                    seen={{ ...state, since }}
                                    review={review}
                                    selectionRefusal={pages[0]!.selectionRefusal}
                                    options={options}
                                />
                            )}
                            type={type}
                            setType={setType}
                            more={<More of={changes}>More changes</More>}
                        />
                    )}
                </Loaded>
            </div>
            <aside aria-label="Merge">
                <MergeCard
                    graph={graph}
                    review={review}
                    effect={{ ...effect, ...shown(seen) }}
                    isCurrent={!differs}
                    changes={changeCount}
                    onStale={() => void commit()}
                />
                <TimelineCard review={review} seen={state} onSince={compare} />
                {!since && (
                    <DrawingCard
                        graph={graph}
                        review={review.id}
                        version={version}
                        branches={review}
                        schema={schema}
                        changes={samples}
                    />
                )}
                <CommitCard graph={graph} branch={review.from} ahead={source?.ahead ?? 0} upTo={seen.fromCommit} />
            </aside>
        </div>
    );
}

/** What a review contained when it ended. */
function EndedChanges({ graph, review, schema }: { graph: string; review: Review; schema: Schema }) {
    const [type, setType] = useState("");
    const fromCommit = review.merged ?? review.commit;
    const seen = { graph, review: review.id, fromCommit, intoCommit: "", resolutions: "" };
    const changes = useGroups(seen, type, review.standing);
    const groups = changes.data?.pages.flatMap((page) => page.groups) ?? [];
    return (
        <Loaded of={changes}>
            {({ pages }) => (
                <ChangeSection
                    {...{ graph, schema, type, setType }}
                    from={fromCommit}
                    removedAt={pages[0]!.intoCommit}
                    empty={groups[0]?.kind === "unavailable" ? "" : "It changed no rows."}
                    mayWrite={false}
                    onCommitted={() => undefined}
                    counts={pages[0]!.summary}
                    implied={impliedBy(groups)}
                    changes={[]}
                    list={(options) => (
                        <Groups
                            {...{ groups, seen, options }}
                            review={review}
                            selectionRefusal={pages[0]!.selectionRefusal}
                        />
                    )}
                    more={<More of={changes}>More changes</More>}
                />
            )}
        </Loaded>
    );
}

/** The commits and resolutions that the reviewer has seen: the merge is refused if there are others. */
const shown = ({ fromCommit, intoCommit, resolutions }: ReviewEffect) => ({ fromCommit, intoCommit, resolutions });

const isOpen = (review: Review): boolean => review.state === "open" || review.state === "changes_requested";

/** A busy server leaves the effect out. The last one stays, and with it what the reviewer types. */
function useLastEffect(review: Review | undefined): ReviewEffect | undefined {
    const [last, setLast] = useState(review?.effect);
    if (review?.effect && review.effect !== last) {
        setLast(review.effect);
    }
    return review?.effect ?? last;
}

/** The branch of an ended review can be gone, or be another one with its name. */
function QueryLink({ review }: { review: Review }) {
    const at = isOpen(review) ? review.from : review.merged;
    return (
        at && (
            <Link className="button" to={{ view: "query", graph: review.graph, at }}>
                <SquareTerminal /> {isOpen(review) ? "Query this branch" : "Query the merge"}
            </Link>
        )
    );
}

export default function ReviewView({ graph, id }: { graph: string; id: string }) {
    const review = useReview(graph, id);
    const effect = useLastEffect(review.data);
    const state = review.data?.state;
    const schema = useSchema(
        graph,
        review.data && isOpen(review.data) ? review.data.from : undefined,
        review.data !== undefined,
    ).data;
    return (
        <div className="review">
            <Bar
                actions={
                    <>
                        <CopyButton small={false} text={() => location.href}>
                            Copy link
                        </CopyButton>
                        {review.data && <QueryLink review={review.data} />}
                    </>
                }
            >
                <Link
                    to={{ view: "reviews", graph, show: state === "merged" || state === "closed" ? state : undefined }}
                    className="muted"
                >
                    Reviews
                </Link>
                <span className="faint">/</span>
                <b className="ellipsis">{review.data?.from ?? id}</b>
            </Bar>
            <Loaded of={review}>
                {(found) => {
                    if (isOpen(found) && effect) {
                        return schema ? (
                            <OpenReview key={found.id} graph={graph} review={found} effect={effect} schema={schema} />
                        ) : (
                            <Placeholder />
                        );
                    }
                    return (
                        <div className="review-body">
                            <div className="review-main">
                                <Heading review={found} />
                                {!isOpen(found) && schema && (
                                    <EndedChanges graph={graph} review={found} schema={schema} />
                                )}
                            </div>
                            <aside aria-label="Merge">
                                {isOpen(found) ? (
                                    <NoEffectCard review={found} />
                                ) : (
                                    <EndCard graph={graph} review={found} />
                                )}
                                <TimelineCard review={found} />
                            </aside>
                        </div>
                    );
                }}
            </Loaded>
        </div>
    );
}
