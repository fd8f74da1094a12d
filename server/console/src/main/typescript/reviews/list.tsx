/** The reviews of a graph. */
import { useState } from "react";
import { CircleCheck, GitBranch, GitMerge, GitPullRequestArrow, X } from "lucide-react";
import type { Review, ReviewPage } from "hedgerow-client/api";
import { useBranches, useMay, usePages } from "../base/data";
import { Chip, Link, Loaded, More, Segments, Time } from "../base/parts";
import { PickerButton } from "../base/picker";
import { go } from "../base/place";
import { write } from "../base/write";
import { Field, FormDialog, typed } from "../form";
import { Page } from "../frame";
import { reviewPath, useOpenReviews } from "./data";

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
export function ReviewForm({
    graph,
    from,
    into,
    onClose,
}: {
    graph: string;
    from: string;
    into: string;
    onClose: () => void;
}) {
    const open = async (form: FormData) => {
        const body = { from, into, title: typed(form, "title"), message: typed(form, "message") };
        go({ view: "review", graph, id: (await write<Review>("POST", reviewPath(graph), body)).id });
    };
    return (
        <FormDialog
            title={`Ask to merge ${from} into ${into}`}
            submit="Open the review"
            onSubmit={open}
            onClose={onClose}
        >
            <Field label="Title" name="title" required />
            <label htmlFor="review-description">Description</label>
            <textarea id="review-description" name="message" rows={4} maxLength={2000} />
        </FormDialog>
    );
}

function NewReview({ graph }: { graph: string }) {
    const [chosen, setChosen] = useState<{ from: string; into: string }>();
    const all = useBranches(graph).data?.branches ?? [];
    const heads = new Map(all.map((each) => [each.name, each.commit]));
    const branches = all.filter((each) => each.parent && each.commit !== heads.get(each.parent));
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
                    run: () => setChosen({ from: each.name, into: each.parent! }),
                }))}
            >
                <GitPullRequestArrow /> Review a branch
            </PickerButton>
            {chosen && <ReviewForm graph={graph} {...chosen} onClose={() => setChosen(undefined)} />}
        </>
    );
}

const List = ({ graph, reviews }: { graph: string; reviews: Review[] }) => (
    <div className="list">
        {reviews.map((each) => (
            <ReviewRow key={each.id} graph={graph} review={each} />
        ))}
    </div>
);

function Open({ graph }: { graph: string }) {
    return (
        <Loaded of={useOpenReviews(graph)}>
            {(reviews) =>
                reviews.length === 0 ? (
                    <p className="lead">
                        <CircleCheck /> No review is open. An agent opens one when it asks for a merge, and a writer can
                        for any branch.
                    </p>
                ) : (
                    <List graph={graph} reviews={reviews} />
                )
            }
        </Loaded>
    );
}

const EMPTY = { merged: "No review has been merged yet.", closed: "No review was closed without a merge." };

function Ended({ graph, state }: { graph: string; state: keyof typeof EMPTY }) {
    const found = usePages<ReviewPage>(["reviews", graph, state], `${reviewPath(graph)}?state=${state}`);
    const reviews = found.data?.pages.flatMap((page) => page.reviews) ?? [];
    return (
        <>
            <Loaded of={found}>
                {() =>
                    reviews.length === 0 ? (
                        <p className="lead">{EMPTY[state]}</p>
                    ) : (
                        <List graph={graph} reviews={reviews} />
                    )
                }
            </Loaded>
            <More of={found}>Older reviews</More>
        </>
    );
}

export function ReviewsView({ graph, show }: { graph: string; show: keyof typeof EMPTY | undefined }) {
    const mayOpen = useMay(graph, "main", "fork");
    return (
        <Page
            title="Reviews"
            actions={mayOpen && <NewReview graph={graph} />}
            crumbs={
                <Segments
                    label="State"
                    value={show ?? "open"}
                    onChange={(state) => go({ view: "reviews", graph, show: state === "open" ? undefined : state })}
                    options={[
                        { value: "open", icon: <GitPullRequestArrow />, text: "Open" },
                        { value: "merged", icon: <GitMerge />, text: "Merged" },
                        { value: "closed", icon: <X />, text: "Closed" },
                    ]}
                />
            }
        >
            {show ? <Ended key={show} graph={graph} state={show} /> : <Open graph={graph} />}
        </Page>
    );
}
