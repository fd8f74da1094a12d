/** The events of a review, and the form that adds a comment. */
import { useState } from "react";
import type { ChangeQuote, Review, ReviewEvent } from "hedgerow-client/api";
import { useAction } from "../base/action";
import { useCaller } from "../base/data";
import { plural } from "../base/format";
import { Button, Link, Time } from "../base/parts";
import { write } from "../base/write";
import { Confirm } from "../form";
import { reviewPath } from "./data";
import { Ends, Sign, Value } from "./row";
import { Text, escaped } from "./text";

/** The newest events, which are shown without a click. */
const RECENT = 8;
/** An event with more changes lists them after a click. */
const QUOTED = 3;
/** The events that record which version a reviewer has read. */
const REVIEWING: ReviewEvent["kind"][] = ["comment", "changes-requested", "approved", "left-out"];

export const verb = ({ kind, count, related }: ReviewEvent): string =>
    ({
        opened: related ? "opened it to undo" : "opened it",
        "commits-added": "added commits",
        retitled: "changed the title, which was",
        comment: "commented",
        "changes-requested": "requested changes",
        resubmitted: "resubmitted it",
        "left-out": `left out ${plural(count, "row")}`,
        "conflict-resolved": `resolved ${plural(count, "conflict")}`,
        approved: "approved it",
        rejected: "rejected it",
        closed: "closed it",
        merged: "merged it",
        undone: "undid it with",
    })[kind];

export const ReviewLink = ({ graph, id }: { graph: string; id: string }) => (
    <Link className="review-link" to={{ view: "review", graph, id }}>
        #{id}
    </Link>
);

export const EventText = ({ of: { text = "", redactedBy } }: { of: ReviewEvent }) =>
    redactedBy ? <i className="muted">Redacted by {redactedBy}</i> : <Text of={escaped(text)} />;

interface Context {
    review: Review;
    /** The commits that the page shows; absent if it shows no changes of an open review. */
    seen?: { fromCommit: string; intoCommit: string } | undefined;
    onSince?: ((event: number) => void) | undefined;
}

const Redact = ({ review, event }: { review: Review; event: ReviewEvent }) => (
    <Confirm
        label="Redact"
        title={`Redact the text of ${event.actor}?`}
        submit="Remove it permanently"
        onSubmit={() => write("POST", `${reviewPath(review.graph, review.id)}/redact`, { comment: event.id })}
    >
        <p>Nobody can read this afterwards:</p>
        <p className="event-text">
            <Text of={escaped(event.text ?? `${review.title}\n${review.description}`.trim())} />
        </p>
    </Confirm>
);

export const Quote = ({ of: { op, label, nodes, fields, unlistedFields } }: { of: ChangeQuote }) => (
    <blockquote>
        {op && <Sign op={op} />} {nodes.length > 0 && <Ends of={nodes} />} {nodes.length !== 1 && <bdi>{label}</bdi>}
        {fields.map(({ name, kind, before, after }, index) => (
            <div key={index}>
                <bdi>{name}</bdi>:{" "}
                {op === "update" && (
                    <>
                        <Value kind={before === undefined ? "value" : kind} text={before ?? "null"} /> →{" "}
                    </>
                )}
                <Value
                    kind={after === undefined && op === "update" ? "value" : kind}
                    text={(op === "delete" ? before : after) ?? "null"}
                />
            </div>
        ))}
        {unlistedFields > 0 && <div className="muted">and {plural(unlistedFields, "more value")}</div>}
    </blockquote>
);

function Event({ event, review, seen, onSince }: Context & { event: ReviewEvent }) {
    const { id, kind, actor, at, text, quotes, related, redactedBy } = event;
    const isOutdated =
        event.byReviewer && REVIEWING.includes(kind) && event.commit && event.commit !== seen?.fromCommit;
    const quoted = quotes.map((quote, index) => <Quote key={index} of={quote} />);
    return (
        <li className={kind}>
            <p className="muted">
                <b>{actor}</b> {verb(event)} {related && <ReviewLink graph={review.graph} id={related} />} ·{" "}
                <Time of={at} />
            </p>
            {quotes.length <= QUOTED ? (
                quoted
            ) : (
                <details>
                    <summary>Show {plural(quotes.length, "change")}</summary>
                    {quoted}
                </details>
            )}
            {(text || redactedBy) && (
                <p className="event-text">
                    <EventText of={event} />
                </p>
            )}
            <div className="event-actions">
                {onSince && isOutdated && (
                    <button type="button" className="link" onClick={() => onSince(id)}>
                        Changes since then
                    </button>
                )}
                {(text || (id === 1 && !redactedBy)) && !review.refusals?.redact && (
                    <Redact review={review} event={event} />
                )}
            </div>
        </li>
    );
}

/** The row or group that a comment refers to. */
export interface Topic {
    id: string;
    what: string;
}

export function CommentForm({ review, seen, topic, onClose }: Context & { topic?: Topic; onClose?: () => void }) {
    const { graph, id, from, into, refusals = {} } = review;
    // Reading the changes again could replace what the reviewer is reading.
    const action = useAction(["review"]);
    const [message, setMessage] = useState("");
    const isAuthor = useCaller().data?.name === review.author;
    const send = (post: () => Promise<unknown>) =>
        void action.run(async () => {
            await post();
            setMessage("");
            onClose?.();
        });
    const resubmit = () => write("POST", reviewPath(graph), { from, into, message });
    const comment = () => {
        const body = { message, change: topic?.id, ifFrom: seen?.fromCommit, ifInto: seen?.intoCommit || undefined };
        return write("POST", `${reviewPath(graph, id)}/comments`, body);
    };
    return (
        <form
            className="comment-form"
            onSubmit={(event) => {
                event.preventDefault();
                send(comment);
            }}
        >
            {topic && <h2>Comment on {topic.what}</h2>}
            <textarea
                aria-label="Your comment"
                placeholder="Add a comment"
                autoFocus={topic !== undefined}
                rows={topic ? 4 : 2}
                maxLength={2000}
                disabled={!!refusals.comment}
                value={message}
                onChange={(event) => setMessage(event.target.value)}
            />
            {refusals.comment && <p className="muted">{refusals.comment}</p>}
            <div className="row">
                <Button type="submit" disabled={action.busy || !message.trim()}>
                    Comment
                </Button>
                {!topic && isAuthor && review.state === "changes_requested" && (
                    <Button
                        primary
                        title={refusals.resubmit}
                        disabled={action.busy || !!refusals.resubmit}
                        onClick={() => send(resubmit)}
                    >
                        {message.trim() ? "Comment and resubmit" : "Resubmit"}
                    </Button>
                )}
                {onClose && <Button onClick={onClose}>Cancel</Button>}
            </div>
            {action.status}
        </form>
    );
}

export function TimelineCard(context: Context) {
    const events = context.review.timeline ?? [];
    const [hidden, setHidden] = useState(Math.max(0, events.length - RECENT));
    return (
        <section className="card" id="conversation">
            <h2>
                Conversation <span className="space" />
                {hidden > 0 && (
                    <Button small onClick={() => setHidden(0)}>
                        Show {plural(hidden, "earlier event")}
                    </Button>
                )}
            </h2>
            <ol className="review-events">
                {events.slice(hidden).map((event) => (
                    <Event key={event.id} event={event} {...context} />
                ))}
            </ol>
            <CommentForm {...context} />
        </section>
    );
}
