/** The reviews of a graph. */
import { useState } from "react";
import { CircleCheck, GitBranch, GitMerge, GitPullRequestArrow, Undo2, X } from "lucide-react";
import type { Review } from "hedgerow-client/api";
import { client, useBranches } from "../base/data";
import { Chip, Failure, Link, Loaded, Segments, Time } from "../base/parts";
import { PickerButton } from "../base/picker";
import { go } from "../base/place";
import { request } from "../base/request";
import { Page } from "../frame";
import { type ReviewState, reviewPath, useReviews } from "./data";

export function ReviewRow({ graph, review }: { graph: string; review: Review }) {
    return (
        <Link to={{ view: "review", graph, id: review.id }} className="list-row review-row" data-row>
            <b>
                {review.title || review.from} <span className="muted">#{review.id}</span>
            </b>
            <span className="states">
                {review.state === "changes_requested" && <Chip tone="warn">changes requested</Chip>}
            </span>
            <span className="muted ellipsis">{review.author}</span>
            <span className="muted time">
                <Time of={review.endedAt ?? review.createdAt} />
            </span>
        </Link>
    );
}

/** Asks for the merge of a branch. */
function NewReview({ graph }: { graph: string }) {
    const [error, setError] = useState<Error | null>(null);
    const all = useBranches(graph).data?.branches ?? [];
    const heads = new Map(all.map((each) => [each.name, each.commit]));
    const branches = all.filter((each) => each.parent && each.commit !== heads.get(each.parent));
    const open = async (from: string, into: string) => {
        try {
            const review = await request<Review>("POST", reviewPath(graph), {
                body: { from, into, title: `Merge ${from}` },
            });
            await client.invalidateQueries({ queryKey: ["reviews"] });
            go({ view: "review", graph, id: review.id });
        } catch (failure) {
            setError(failure as Error);
        }
    };
    return (
        <>
            <PickerButton
                label="Review a branch"
                placeholder="Branch to merge"
                empty="No branch of this name differs from its parent."
                choices={branches.map((each) => ({
                    id: each.name,
                    text: each.name,
                    icon: <GitBranch />,
                    hint: `into ${each.parent}`,
                    run: () => void open(each.name, each.parent!),
                }))}
            >
                <GitPullRequestArrow /> Review a branch
            </PickerButton>
            {error && <Failure error={error} />}
        </>
    );
}

const empty: Record<ReviewState, string> = {
    open: "No review is open. An agent opens one when it asks for a merge, and you can review any branch.",
    changes_requested: "No review waits for its author.",
    merged: "No review has been merged yet.",
    closed: "No review was closed without a merge.",
};

export function ReviewsView({ graph }: { graph: string }) {
    const [state, setState] = useState<ReviewState>("open");
    const reviews = useReviews(graph, state);
    return (
        <Page
            title="Reviews"
            actions={<NewReview graph={graph} />}
            crumbs={
                <Segments
                    label="State"
                    value={state}
                    onChange={setState}
                    options={[
                        { value: "open", icon: <GitPullRequestArrow />, text: "Open" },
                        { value: "changes_requested", icon: <Undo2 />, text: "Changes requested" },
                        { value: "merged", icon: <GitMerge />, text: "Merged" },
                        { value: "closed", icon: <X />, text: "Closed" },
                    ]}
                />
            }
        >
            <Loaded of={reviews}>
                {({ reviews: all }) =>
                    all.length === 0 ? (
                        <p className="lead">
                            {state === "open" && <CircleCheck />} {empty[state]}
                        </p>
                    ) : (
                        <div className="list">
                            {all.map((each) => (
                                <ReviewRow key={each.id} graph={graph} review={each} />
                            ))}
                        </div>
                    )
                }
            </Loaded>
        </Page>
    );
}
