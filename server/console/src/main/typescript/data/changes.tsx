/** All staged edits of a branch, and the commit or review that they become. */
import { useEffect, useEffectEvent, useRef, useState } from "react";
import { useQuery } from "@tanstack/react-query";
import { GitCommitHorizontal, GitPullRequestArrow } from "lucide-react";
import type { Json, NodeType, Schema } from "hedgerow-client/api";
import { useAction } from "../base/action";
import { useBranch } from "../base/data";
import { plural } from "../base/format";
import { Button } from "../base/parts";
import { Confirm } from "../form";
import { isReviewed, onNewBranch } from "../reviews/propose";
import { commit, settle } from "./commit";
import { type Edit, discard, fitted, isContested, isWrong, stage, staged, useStaged } from "./edits";
import { attached } from "./rows";

interface Options {
    graph: string;
    branch: string;
    head: string;
    schema: Schema;
}

/** The relationships that go with the deleted nodes. */
function Attached({ graph, head, schema, edits }: Options & { edits: Edit[] }) {
    const nodes = schema.nodes
        .map((type): [NodeType, Record<string, Json>[]] => [
            type,
            edits.filter((each) => each.op === "delete" && each.type === type.name).map((each) => each.key),
        ])
        .filter(([, keys]) => keys.length > 0);
    const { data = 0, error } = useQuery({
        queryKey: ["attached", graph, head, nodes],
        queryFn: () => attached(graph, head, schema, nodes),
        enabled: nodes.length > 0,
        placeholderData: undefined,
    });
    return (
        (data > 0 || error) && (
            <span className="removed">
                This also deletes {error ? "the relationships" : plural(data, "relationship")} of the deleted nodes.
            </span>
        )
    );
}

export function Changes(options: Options) {
    const { graph, branch, schema } = options;
    const { edits, commit: begun } = useStaged(graph, branch);
    const [message, setMessage] = useState("");
    const action = useAction();
    const current = useBranch(graph, branch);
    const needsReview = current.data !== undefined && isReviewed(current.data);
    const fits = edits.map((each) => fitted(schema, each));
    const dropped = [...new Set(fits.flatMap((each) => each.dropped))];
    const open = edits.filter((each) => isContested(each) || isWrong(schema, each)).length;
    const types = [...new Set(edits.map((each) => each.type))];
    const text = message.trim() || `Change ${types.join(", ")}`;

    /** Ends a commit whose answer did not arrive, such as one before a reload. */
    const resume = () => settle(graph, branch);
    const finish = async () => {
        if (staged(graph, branch).commit) {
            await resume();
        }
        const ids = staged(graph, branch).edits.map((each) => each.id);
        if (ids.length === 0) {
            return;
        }
        const write = (target: string) => commit({ graph, branch, target, schema, message: text }, ids);
        // the branch can be protected since the page was read
        const now = (await current.refetch()).data;
        await (now && isReviewed(now) ? onNewBranch(graph, branch, "edit", write) : write(branch));
        setMessage("");
    };
    const onOpen = useEffectEvent(() => begun && void action.run(resume));
    useEffect(() => onOpen(), []);

    const submit = useRef<HTMLButtonElement>(null);
    useEffect(() => {
        const press = (event: KeyboardEvent) => {
            if (event.key === "Enter" && (event.ctrlKey || event.metaKey) && !document.querySelector(":modal")) {
                // deferred, so that a cell editor that the same key closes stages its value first
                setTimeout(() => submit.current?.click());
            }
        };
        window.addEventListener("keydown", press);
        return () => window.removeEventListener("keydown", press);
    }, []);
    if (edits.length === 0) {
        return action.status;
    }
    return (
        <div className="edits" role="form" aria-label="Changes">
            {action.status}
            <b>{plural(edits.length, "changed row")}</b>
            {types.length > 1 && <span className="muted">of {types.join(", ")}</span>}
            <input
                aria-label="Message of the commit"
                placeholder={`Why? For example: ${text}`}
                maxLength={1000}
                value={message}
                onChange={(event) => setMessage(event.target.value)}
                onKeyDown={(event) => event.key === "Enter" && submit.current!.click()}
            />
            <button
                ref={submit}
                type="button"
                onClick={() => void action.run(finish)}
                className="button primary"
                disabled={action.busy || open > 0 || dropped.length > 0}
            >
                {needsReview ? <GitPullRequestArrow /> : <GitCommitHorizontal />}
                {needsReview ? "Open a review" : `Commit to ${branch}`}
            </button>
            {!action.busy && (
                <Confirm
                    small={false}
                    label="Discard"
                    title={`Discard the edits of ${plural(edits.length, "row")}?`}
                    submit="Discard the edits"
                    onSubmit={async () => discard(graph, branch)}
                >
                    <p>
                        What you have typed into rows of {types.join(", ")} on {branch} is lost.
                    </p>
                </Confirm>
            )}
            {open > 0 && <span className="changed">{plural(open, "row")} to correct first</span>}
            {dropped.length > 0 && !begun && (
                <span className="changed">
                    The graph no longer has {dropped.join(", ")}.{" "}
                    <Button
                        small
                        onClick={() => stage(graph, branch, { edits: fits.flatMap((each) => each.edit ?? []) })}
                    >
                        Discard these values
                    </Button>
                </span>
            )}
            <Attached {...options} edits={edits} />
            {needsReview && <span className="muted">{branch} is protected.</span>}
        </div>
    );
}
