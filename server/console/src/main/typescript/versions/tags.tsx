/** Permanent names of commits. */
import { type FormEvent, useState } from "react";
import { Tag as TagIcon, Trash2 } from "lucide-react";
import type { Tag } from "hedgerow-client/api";
import { newKey } from "hedgerow-client/http";
import { client, graphPath, useCaller, useTags } from "../base/data";
import { Button, Chip, Failure, Link, Time } from "../base/parts";
import { request } from "../base/request";
import { Dialog } from "../dialog";
import { CommitLink } from "../views/commits";

export const TagChip = ({ name }: { name: string }) => (
    <Chip tone="info">
        <TagIcon /> {name}
    </Chip>
);

export function TagButton({ graph, commit }: { graph: string; commit: string }) {
    const prefix = useCaller().data?.branches ?? "";
    const [open, setOpen] = useState(false);
    const [error, setError] = useState<Error | null>(null);
    const create = async (event: FormEvent<HTMLFormElement>) => {
        event.preventDefault();
        const form = new FormData(event.currentTarget);
        try {
            const body = { name: String(form.get("name")).trim(), at: commit, message: form.get("message") };
            await request("POST", `${graphPath(graph)}/tags`, { body, key: newKey() });
            await client.invalidateQueries();
            setOpen(false);
        } catch (failure) {
            setError(failure as Error);
        }
    };
    return (
        <>
            <Button small onClick={() => setOpen(true)}>
                <TagIcon /> Tag
            </Button>
            {open && (
                <Dialog label="New tag" className="form-dialog" onClose={() => setOpen(false)}>
                    <form onSubmit={(event) => void create(event)}>
                        <h2>Name this commit</h2>
                        <p className="muted">A tag never changes, and keeps its commit readable.</p>
                        <label htmlFor="tag-name">Name</label>
                        <input id="tag-name" name="name" required maxLength={100} autoFocus defaultValue={prefix} />
                        <label htmlFor="tag-message">Message</label>
                        <input id="tag-message" name="message" maxLength={1000} />
                        {error && <Failure error={error} />}
                        <div className="row">
                            <Button primary type="submit">
                                Create
                            </Button>
                            <Button onClick={() => setOpen(false)}>Cancel</Button>
                        </div>
                    </form>
                </Dialog>
            )}
        </>
    );
}

function TagRow({ graph, tag, onError }: { graph: string; tag: Tag; onError: (error: Error) => void }) {
    const mayDelete = useCaller().data?.right === "administer";
    const [leaving, setLeaving] = useState(false);
    const remove = () =>
        request("DELETE", `${graphPath(graph)}/tags/${encodeURIComponent(tag.name)}`, { key: newKey() })
            .then(() => client.invalidateQueries())
            .catch(onError);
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
                <Button
                    small
                    onBlur={() => setLeaving(false)}
                    onClick={() => (leaving ? void remove() : setLeaving(true))}
                >
                    <Trash2 /> {leaving ? "Really?" : "Delete"}
                </Button>
            )}
        </div>
    );
}

export function TagList({ graph }: { graph: string }) {
    const page = useTags(graph).data;
    const [error, setError] = useState<Error | null>(null);
    return (
        page &&
        page.tags.length > 0 && (
            <>
                <h2>Tags</h2>
                {error && <Failure error={error} />}
                <div className="list">
                    {page.tags.map((each) => (
                        <TagRow key={each.name} graph={graph} tag={each} onError={setError} />
                    ))}
                </div>
                {page.next && (
                    <p className="muted">
                        There are more: see <code>hedgerow tag list</code>.
                    </p>
                )}
            </>
        )
    );
}
