/** One graph: what it contains, what changed last, and queries to begin with. */
import { ArrowRight, SquareTerminal } from "lucide-react";
import type { Schema } from "hedgerow-client/api";
import { useCommits, useGraph, useRelease, useSchema } from "../base/data";
import { count, plural } from "../base/format";
import { Chip, Link, Loaded, Time, TypeName } from "../base/parts";
import { captionProperty, hue } from "../base/values";
import { Page } from "../frame";
import { ImportButton, importFiles } from "../imports/files";
import { edgePattern, name } from "../query/names";
import { CommitRow } from "./commits";
import { DeleteGraph } from "./deletion";
import { Picture } from "./picture";
import { SourceCard } from "./source";
import { useOpenReviews } from "../reviews/data";
import { ReviewRow } from "../reviews/list";
import { go } from "../base/place";

const COMMITS = 6;
const REVIEWS = 5;
/** More types are a diagram instead of cards. */
const CARDS_MAX = 6;

/** Queries that have rows, because their types do. */
export function firstQueries(schema: Schema): { title: string; text: string }[] {
    const rows = (type: string) => schema.counts?.[type] ?? 0;
    const queries = [];
    const edge = schema.edges.toSorted((a, b) => rows(b.name) - rows(a.name)).find((each) => rows(each.name) > 0);
    if (edge) {
        const from = name(edge.from);
        const named = captionProperty(schema, edge.from);
        queries.push(
            {
                title: `${edge.from} nodes with ${edge.relationshipType} relationships`,
                text: `MATCH (a:${from})-[r:${name(edge.relationshipType)}]->(b:${name(edge.to)})\nRETURN a, r, b LIMIT 50`,
            },
            {
                title: `${edge.from} nodes with the most ${edge.relationshipType} relationships`,
                text:
                    `MATCH (a:${from})-[r:${name(edge.relationshipType)}]->()\n` +
                    `RETURN ${named ? `a, a.${name(named)}` : "a"}, count(r) AS number\n` +
                    "ORDER BY number DESC LIMIT 20",
            },
        );
    }
    const type = schema.nodes.toSorted((a, b) => rows(b.name) - rows(a.name)).find((each) => rows(each.name) > 0);
    if (type) {
        queries.push({ title: `Some ${type.name} nodes`, text: `MATCH (n:${name(type.name)})\nRETURN n LIMIT 50` });
    }
    return queries;
}

function Types({ graph, schema }: { graph: string; schema: Schema }) {
    if (schema.nodes.length + schema.edges.length > CARDS_MAX) {
        return (
            <div className="card overview-picture">
                <Picture schema={schema} chosen="" choose={(type) => go({ view: "data", graph, type })} />
            </div>
        );
    }
    return (
        <>
            <div className="types">
                {schema.nodes.map((type) => (
                    <Link
                        key={type.name}
                        className="card type-card"
                        data-row
                        to={{ view: "query", graph, text: `MATCH (n:${name(type.name)})\nRETURN n LIMIT 50` }}
                    >
                        <TypeName hue={hue(schema, type.name)}>{type.name}</TypeName>
                        <b>{count(schema.counts?.[type.name] ?? 0)}</b>
                    </Link>
                ))}
            </div>
            <div className="types">
                {schema.edges.map((type) => (
                    <Link
                        key={type.name}
                        className="card type-card"
                        data-row
                        to={{
                            view: "query",
                            graph,
                            text: `MATCH ${edgePattern(type, "r")}\nRETURN a, r, b LIMIT 50`,
                        }}
                    >
                        <span className="edge">{type.relationshipType}</span>
                        <b>{count(schema.counts?.[type.name] ?? 0)}</b>
                        <small className="muted">
                            {type.from} <ArrowRight aria-label="to" /> {type.to}
                        </small>
                    </Link>
                ))}
            </div>
        </>
    );
}

export function GraphView({ graph }: { graph: string }) {
    const summary = useGraph(graph);
    const schema = useSchema(graph);
    const commits = useCommits(graph);
    const reviews = useOpenReviews(graph).data ?? [];
    const pinned = useRelease(graph, "main").data?.release;
    return (
        <Page
            title={graph}
            actions={<ImportButton onFiles={(files) => importFiles(files, graph)}>Import files</ImportButton>}
        >
            <Loaded of={summary}>
                {({ freshness, createdAt, lastOperation }) => (
                    <p className="lead">
                        {freshness && (
                            <>
                                Changed <Time of={freshness.headAt} />, created <Time of={createdAt} />.{" "}
                            </>
                        )}
                        {pinned && freshness && (
                            <Link to={{ view: "releases", graph }}>
                                <Chip tone={freshness.commits > 0 ? "warn" : "info"}>
                                    Readers see a release
                                    {freshness.commits > 0 && `, ${plural(freshness.commits, "commit")} behind`}
                                </Chip>
                            </Link>
                        )}
                        {lastOperation?.state === "failed" && (
                            <Chip tone="bad" title={lastOperation.failure?.detail ?? ""}>
                                {lastOperation.kind} failed
                            </Chip>
                        )}
                    </p>
                )}
            </Loaded>
            <SourceCard graph={graph} />
            {reviews.length > 0 && (
                <>
                    <h2>
                        Open reviews <Link to={{ view: "reviews", graph }}>All reviews</Link>
                    </h2>
                    <div className="list overview-reviews">
                        {reviews.slice(0, REVIEWS).map((each) => (
                            <ReviewRow key={each.id} graph={graph} review={each} />
                        ))}
                    </div>
                </>
            )}
            <Loaded of={schema}>{(data) => <Types graph={graph} schema={data} />}</Loaded>
            {schema.data && (
                <>
                    <h2>Begin with a query</h2>
                    <div className="list">
                        {firstQueries(schema.data).map(({ title, text }) => (
                            <Link
                                key={title}
                                to={{ view: "query", graph, text }}
                                className="list-row query-row"
                                data-row
                            >
                                <SquareTerminal />
                                <b>{title}</b>
                                <code className="muted ellipsis">{text.replaceAll("\n", " ")}</code>
                            </Link>
                        ))}
                    </div>
                </>
            )}
            <h2>
                Last commits <Link to={{ view: "history", graph }}>All commits</Link>
            </h2>
            <Loaded of={commits}>
                {({ pages }) => (
                    <div className="list">
                        {pages[0]!.commits.slice(0, COMMITS).map((each) => (
                            <CommitRow key={each.commit} graph={graph} commit={each} />
                        ))}
                    </div>
                )}
            </Loaded>
            {summary.data && <DeleteGraph graph={summary.data} />}
        </Page>
    );
}
