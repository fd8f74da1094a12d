/** The rows that differ between two versions of a graph. */
import { useState } from "react";
import { useInfiniteQuery } from "@tanstack/react-query";
import type { Diff } from "hedgerow-client/api";
import { after, get, graphPath, useSchema } from "../base/data";
import { Button, Loaded } from "../base/parts";
import { ChangeSection } from "../reviews/changes";

const CHANGES = 50;

export function Difference({ graph, from, to }: { graph: string; from: string; to: string }) {
    const [type, setType] = useState("");
    const schema = useSchema(graph, to).data;
    const views = new URLSearchParams({ from, to, limit: String(CHANGES), ...(type ? { type } : {}) });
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
                        more={
                            changes.hasNextPage && (
                                <Button
                                    small
                                    disabled={changes.isFetchingNextPage}
                                    onClick={() => void changes.fetchNextPage()}
                                >
                                    More changes
                                </Button>
                            )
                        }
                    />
                )
            }
        </Loaded>
    );
}
