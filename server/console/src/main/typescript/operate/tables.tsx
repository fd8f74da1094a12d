/** Tables of the DynamoDB API: their keys, indexes and items. */
import { type InfiniteData, useInfiniteQuery, useQuery } from "@tanstack/react-query";
import { Table } from "lucide-react";
import type { Json, Operation } from "hedgerow-client/api";
import { plural } from "../base/format";
import { Chip, Command, Link, Loaded, More } from "../base/parts";
import { Page } from "../frame";
import { last, useList } from "./automation";
import { bytes, dynamo } from "./data";
import { DataTable } from "./table";

/** A value with the name of its type, such as `{"N": "12"}`. */
type Attribute = Record<string, Json>;
type Item = Record<string, Attribute>;

interface KeyPart {
    AttributeName: string;
    KeyType: "HASH" | "RANGE";
}

interface Index {
    IndexName: string;
    IndexStatus?: string;
    KeySchema: KeyPart[];
    Projection?: { ProjectionType?: string };
}

interface Description {
    TableName: string;
    TableStatus: string;
    KeySchema: KeyPart[];
    AttributeDefinitions: { AttributeName: string; AttributeType: string }[];
    GlobalSecondaryIndexes?: Index[];
    LocalSecondaryIndexes?: Index[];
    ItemCount?: number;
    TableSizeBytes?: number;
}

const TABLES = 100;
const ITEMS = 50;
const COLUMNS_MAX = 12;

/** The value without the names of types. */
function simple(value: Attribute | undefined): Json {
    if (value === undefined) {
        return "";
    }
    const [type, content] = Object.entries(value)[0] ?? ["NULL", true];
    switch (type) {
        case "NULL":
            return null;
        case "L":
            return (content as Attribute[]).map(simple);
        case "M":
            return Object.fromEntries(Object.entries(content as Item).map(([name, each]) => [name, simple(each)]));
        default:
            return content;
    }
}

function shown(value: Attribute | undefined): string {
    const found = simple(value);
    return typeof found === "string" ? found : JSON.stringify(found);
}

export function TablesView() {
    const tables = useInfiniteQuery({
        queryKey: ["tables"],
        queryFn: ({ signal, pageParam }) =>
            dynamo<{ TableNames: string[]; LastEvaluatedTableName?: string }>(
                "ListTables",
                { Limit: TABLES, ...(pageParam ? { ExclusiveStartTableName: pageParam } : {}) },
                signal,
            ),
        initialPageParam: "",
        getNextPageParam: (page) => page.LastEvaluatedTableName,
    });
    return (
        <Page title="Tables">
            <p className="lead">Tables of the DynamoDB API. Programs read and write them with the AWS SDKs.</p>
            <Loaded of={tables}>
                {({ pages }) => {
                    const names = pages.flatMap((page) => page.TableNames);
                    return names.length === 0 ? (
                        <Command>hedgerow up --dynamodb-port 8000</Command>
                    ) : (
                        <div className="list">
                            {names.map((name) => (
                                <Link key={name} to={{ view: "table", name }} className="list-row table-row" data-row>
                                    <Table />
                                    <b>{name}</b>
                                </Link>
                            ))}
                        </div>
                    );
                }}
            </Loaded>
            <More of={tables}>More tables</More>
        </Page>
    );
}

function KeyParts({ parts, types }: { parts: KeyPart[]; types: Map<string, string> }) {
    return parts.map((part, index) => (
        <span key={part.AttributeName}>
            {index > 0 && ", "}
            <code>{part.AttributeName}</code>{" "}
            <span className="faint">
                {part.KeyType === "HASH" ? "partition" : "sort"} {types.get(part.AttributeName)}
            </span>
        </span>
    ));
}

function Keys({ table }: { table: Description }) {
    const types = new Map(table.AttributeDefinitions.map((each) => [each.AttributeName, each.AttributeType]));
    const newest = useList<{ operations: Operation[] }>(
        `/v1/operations?limit=1&table=${encodeURIComponent(table.TableName)}`,
    );
    const indexes = [...(table.GlobalSecondaryIndexes ?? []), ...(table.LocalSecondaryIndexes ?? [])];
    return (
        <DataTable
            label="Keys and indexes"
            head={["Index", "Key", "Attributes", "State", "Last operation"]}
            rows={[
                {
                    key: "",
                    cells: [
                        <b>Table</b>,
                        <KeyParts parts={table.KeySchema} types={types} />,
                        "all",
                        <Chip tone={table.TableStatus === "ACTIVE" ? "good" : "info"}>
                            {table.TableStatus.toLowerCase()}
                        </Chip>,
                        last(newest?.operations[0]),
                    ],
                },
                ...indexes.map((index) => ({
                    key: index.IndexName,
                    cells: [
                        index.IndexName,
                        <KeyParts parts={index.KeySchema} types={types} />,
                        (index.Projection?.ProjectionType ?? "ALL").toLowerCase().replaceAll("_", " "),
                        (index.IndexStatus ?? "ACTIVE").toLowerCase(),
                        "",
                    ],
                })),
            ]}
        />
    );
}

interface ItemPage {
    Items: Item[];
    LastEvaluatedKey?: Item;
}

/** Key attributes first, then those that the first items have. */
function columns(table: Description, { pages }: InfiniteData<ItemPage, unknown>): string[] {
    const keys = table.KeySchema.map((part) => part.AttributeName);
    const others = pages.flatMap((page) => page.Items.flatMap((item) => Object.keys(item)));
    return [...new Set([...keys, ...others])].slice(0, COLUMNS_MAX);
}

function Items({ table }: { table: Description }) {
    const items = useInfiniteQuery({
        queryKey: ["items", table.TableName],
        queryFn: ({ signal, pageParam }) =>
            dynamo<ItemPage>(
                "Scan",
                {
                    TableName: table.TableName,
                    Limit: ITEMS,
                    ...(pageParam ? { ExclusiveStartKey: pageParam } : {}),
                },
                signal,
            ),
        initialPageParam: null as Item | null,
        getNextPageParam: (page) => page.LastEvaluatedKey,
    });
    return (
        <>
            <Loaded of={items}>
                {(data) => {
                    const names = columns(table, data);
                    const all = data.pages.flatMap((page) => page.Items);
                    return all.length === 0 ? (
                        <p className="muted">The table has no items.</p>
                    ) : (
                        <DataTable
                            label="Items"
                            head={names}
                            rows={all.map((item, index) => ({
                                key: String(index),
                                cells: names.map((name) => <span className="item-value">{shown(item[name])}</span>),
                            }))}
                        />
                    );
                }}
            </Loaded>
            <More of={items}>More items</More>
        </>
    );
}

export function TableView({ name }: { name: string }) {
    const table = useQuery({
        queryKey: ["table", name],
        queryFn: ({ signal }) => dynamo<{ Table: Description }>("DescribeTable", { TableName: name }, signal),
        placeholderData: undefined,
    });
    return (
        <Page
            title={name}
            crumbs={
                <Link to={{ view: "tables" }} className="muted">
                    Tables
                </Link>
            }
        >
            <Loaded of={table}>
                {({ Table: found }) => (
                    <>
                        {/* the number is counted from time to time, so a new table has none */}
                        {(found.ItemCount ?? 0) > 0 && (
                            <p className="lead">
                                About {plural(found.ItemCount!, "item")}, {bytes(found.TableSizeBytes ?? 0)}
                            </p>
                        )}
                        <Keys table={found} />
                        <h2>Items</h2>
                        <Items table={found} />
                    </>
                )}
            </Loaded>
        </Page>
    );
}
