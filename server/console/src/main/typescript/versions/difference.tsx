/** The rows and the declarations that differ between two versions of a graph. */
import { useState } from "react";
import { useInfiniteQuery } from "@tanstack/react-query";
import type { Diff } from "hedgerow-client/api";
import { after, get, graphPath, useSchema } from "../base/data";
import { Loaded, More } from "../base/parts";
import { ChangeSection } from "../reviews/changes";

const CHANGES = 50;

/** @param diverged whether to show only what the branch `to` has changed since its merge base with the branch `from` */
export function Difference({
    graph,
    from,
    to,
    diverged = false,
}: {
    graph: string;
    from: string;
    to: string;
    diverged?: boolean;
}) {
    const [type, setType] = useState("");
    const schema = useSchema(graph, to).data;
    const views = new URLSearchParams({
        from,
        to,
        limit: String(CHANGES),
        ...(type ? { type } : {}),
        ...(diverged ? { mergeBase: "true" } : {}),
    });
    const changes = useInfiniteQuery({
        queryKey: ["diff", graph, String(views)],
        queryFn: ({ signal, pageParam }) => get<Diff>(`${graphPath(graph)}/diff?${views}${after(pageParam)}`, signal),
        initialPageParam: "",
        getNextPageParam: (page) => page.next,
    });
    return (
        <Loaded of={changes} lines={3}>
            {({ pages }) =>
                schema && (
                    <>
                        {pages[0]!.schema && (
                            <section>
                                <h2>Schema</h2>
                                <ul className="schema-steps">
                                    {pages[0]!.schema.map((step) => (
                                        <li key={step}>{step}</li>
                                    ))}
                                </ul>
                            </section>
                        )}
                        <ChangeSection
                            graph={graph}
                            from={to}
                            schema={schema}
                            mayWrite={false}
                            onCommitted={() => undefined}
                            counts={pages[0]!.counts}
                            changes={pages.flatMap((page) => page.changes)}
                            type={type}
                            setType={setType}
                            empty="No row differs."
                            removedAt={pages[0]!.from}
                            more={<More of={changes}>More changes</More>}
                        />
                    </>
                )
            }
        </Loaded>
    );
}
