/** Permanent names of commits. */
import { useState } from "react";
import { Tag as TagIcon, Trash2 } from "lucide-react";
import type { Tag } from "hedgerow-client/api";
import { graphPath, useCaller, useMay, useTags } from "../base/data";
import { count, short } from "../base/format";
import { Button, Chip, Link, Time } from "../base/parts";
import { write } from "../base/write";
import { Confirm, Field, FormButton, typed } from "../form";
import { CommitLink } from "../views/commits";

const PAGE = 50;

export const TagChip = ({ name }: { name: string }) => (
    <Chip tone="info">
        <TagIcon /> {name}
    </Chip>
);

export function TagButton({ graph, commit }: { graph: string; commit: string }) {
    const prefix = useCaller().data?.branches ?? "";
    const create = (form: FormData) =>
        write("POST", `${graphPath(graph)}/tags`, {
            name: typed(form, "name"),
            at: commit,
            message: form.get("message"),
        });
    return (
        <FormButton
            small
            label={
                <>
                    <TagIcon /> Tag
                </>
            }
            title="Name this commit"
            submit="Create"
            onSubmit={create}
        >
            <p className="muted">A tag never changes, and keeps its commit readable.</p>
            <Field label="Name" name="name" required maxLength={100} defaultValue={prefix} />
            <Field label="Message" name="message" maxLength={1000} />
        </FormButton>
    );
}

function TagRow({ graph, tag, mayDelete }: { graph: string; tag: Tag; mayDelete: boolean }) {
    return (
        <div className="list-row tag-row">
            <Link to={{ view: "query", graph, at: tag.name }} className="ellipsis" data-row>
                <b>{tag.name}</b>
            </Link>
            <span className="muted ellipsis">{tag.message}</span>
            <CommitLink graph={graph} id={tag.commit} />
            <span className="muted time">
                <Time of={tag.createdAt} />
            </span>
            {mayDelete && (
                <Confirm
                    label={
                        <>
                            <Trash2 /> Delete
                        </>
                    }
                    name={`Delete the tag ${tag.name}`}
                    title={`Delete the tag ${tag.name}?`}
                    submit="Delete"
                    onSubmit={() => write("DELETE", `${graphPath(graph)}/tags/${encodeURIComponent(tag.name)}`)}
                >
                    <p>
                        Queries at this name fail. It no longer keeps <code>{short(tag.commit)}</code> readable, which
                        is lost if it is older than the retention.
                    </p>
                </Confirm>
            )}
        </div>
    );
}

export function TagList({ graph }: { graph: string }) {
    const tags = useTags(graph).data?.tags ?? [];
    const mayDelete = useMay(graph, "main", "protect");
    const [limit, setLimit] = useState(PAGE);
    return (
        tags.length > 0 && (
            <>
                <h2>Tags</h2>
                <div className="list">
                    {tags.slice(0, limit).map((each) => (
                        <TagRow key={each.name} graph={graph} tag={each} mayDelete={mayDelete} />
                    ))}
                </div>
                {tags.length > limit && (
                    <Button onClick={() => setLimit(limit + PAGE)}>More tags ({count(tags.length - limit)})</Button>
                )}
            </>
        )
    );
}
