// Generated from openapi.yaml by GeneratedFilesTest. Change the records in features/api instead.

export type Json = null | boolean | number | bigint | string | Json[] | { [name: string]: Json };

/** An access key for the DynamoDB API. */
export interface AccessKey {
    id: string;
    /** The secret key; only the first response to the request contains it */
    secret?: string;
    name: string;
    tables: string[];
    actions: string[];
    issuer: string;
    createdAt: string;
    expiresAt?: string;
}

/** The policy of a tenant. */
export interface AccessPolicy {
    /** The version number; 0 if no policy was ever applied */
    version: number;
    /** The policy in YAML, as it was applied */
    text: string;
    /** The rules and groups that changed, or that would change in a dry run */
    changes?: string[];
    /** Servers that did not confirm it. It holds for them after `token-cache-grace` at the latest. */
    unconfirmed?: string[];
}

/** A claim, or its renewal when the request has a token. */
export interface AcquireLock {
    /** Names the activity for people. Only the token proves who holds the lock. */
    holder?: string;
    leaseMs?: number;
}

/** A request to give a graph a source. */
export interface AddSource {
    upstream: SourceUpstream;
    /** How long the source must be idle before a refresh or promotion. Default: 5 seconds */
    quietMs?: number;
    /** The maximum delay of a refresh or promotion. Default: a minute */
    limitMs?: number;
    /** Whether it may commit to a protected main */
    allowProtected?: boolean;
    /** Whether it replaces a source, and the rows of existing types. The filter, the mapping and the mode stay unless `upstream` has others */
    replace?: boolean;
    /** Whether a replacement drops the filter, or a new source has none although other sources of its database have one */
    allRows?: boolean;
    /** Whether a replacement may give the graph tables, columns or rows that it did not receive. Without it, the request fails with `confirmation_required` and lists them */
    confirm?: boolean;
}

/** Those who read a graph without the right `unmask`. */
export interface AffectedReaders {
    /** Each as its name and id */
    tokens: string[];
    /** Those whom the policy gives access by name or by a group of their last sign-in */
    users: string[];
    /** The readers of the graph's feed on this server in the last hour, each as its token and address. They stop. */
    replicas: string[];
}

/** The record that a branch has had a migration, so that `apply` skips its file. */
export interface AppliedMigration {
    number: number;
    /** The name of the migration's file */
    file: string;
    /** The SHA-256 of its text, in hexadecimal */
    checksum: string;
    /** A random id, if it has changed rows. Branches that have executed it separately conflict in a merge. */
    execution?: string;
}

/** A request with either `text` or `addRule`. */
export interface ApplyPolicy {
    /** The new policy in YAML */
    text?: string;
    /** Appends a rule, and keeps the rest of the text. Nothing changes if a rule of the user has the same patterns and all of the actions. */
    addRule?: UserRule;
    /** Only validate the policy and list the changes */
    dryRun?: boolean;
    /** Fails unless the current policy has this version */
    ifVersion?: number;
}

/** Who has approved what would be merged now, or what was merged. */
export interface Approvals {
    /** The number of approvals required by the target branch */
    needed: number;
    users: string[];
    /** Whether an administrator has merged it with fewer */
    overridden: boolean;
}

/** A request to approve a review. Another commit, resolution or change voids the approval. */
export interface ApproveReview {
    /** The `fromCommit` that the caller has seen. It is needed if the review was updated. */
    ifFrom?: string;
    /** The `resolutions` that the caller has seen. It is needed if the effect has changed since the review was opened, or if others have resolved conflicts. */
    ifResolutions?: string;
}

/** What a server can read of the archives of its cell. */
export interface ArchiveStatus {
    /** Absent without the setting `archive-location` */
    location?: string;
    /** The ids of the server's keys; the first one writes */
    keys: string[];
    /** Those of the cell's hibernated graphs and backups, and of the backups of its graphs */
    neededKeys: string[];
    /** Whether some of these are not encrypted */
    plaintext: boolean;
    /** The number of checks: one for each hibernated graph and series of backups, and one for writes */
    checked: number;
    /** The checks that were left after ten seconds or ten problems */
    skipped: number;
    problems: string[];
}

/** A backup in the archive location. */
export interface ArchivedBackup {
    id: string;
    /** The backup contains every commit before this time */
    at: string;
}

/** Backups, newest first. */
export interface ArchivedBackups {
    backups: ArchivedBackup[];
}

/** Who did what. It has no row, key, parameter, password or query text. */
export interface AuditEntry {
    time: string;
    cell: string;
    /** The name, or the id after the deletion of the user */
    user?: string;
    /** The name of the token or agent, or of the rule or work of the server that has acted */
    client?: string;
    /** The id of the token or session */
    token?: string;
    /** The client's network address */
    address?: string;
    action: string;
    /** The graph's name at that time */
    graph?: string;
    object?: string;
    /** `requested` is logged before the action runs, so the action may have failed */
    outcome: "done" | "requested" | "refused";
    /** The id of a commit or operation, a setting, or the code of a refusal */
    result?: string;
    /** The number of sign-ins, refusals or checks of the right to read, in the minute before `time`; else 1 */
    count: number;
}

/** Entries of all cells. A page can be empty although more follow. */
export interface AuditPage {
    entries: AuditEntry[];
    /** The position after these entries; it stays valid for later requests */
    cursor: string;
    /** Whether the cells that have answered have further entries now */
    more: boolean;
    /** The cells that did not answer. The cursor keeps their positions. */
    silentCells?: string[];
}

/** A backup on the server's machine, and the newest transaction in it. */
export interface Backup {
    directory: string;
    /** The newest transaction in the backup */
    commit: string;
    at: string;
    bytes: number;
}

/** The settings of a transaction. */
export interface BeginTransaction {
    /** A branch, `main` when absent */
    at?: string;
    /** The commit message */
    message?: string;
    /** How long it lives after the arrival or the end of a request, also during a statement. Default: 30,000. */
    leaseMs?: number;
}

/** Who wrote each value of a node or relationship. */
export interface Blame {
    graph: string;
    /** The commit that was read */
    commit: string;
    values: ValueOrigin[];
}

/** An operation for which another one waits. */
export interface Blocker {
    id: string;
    kind: string;
}

/** A branch and its head. Every branch except the first has its parent and the commit at which it starts. */
export interface Branch {
    graph: string;
    name: string;
    /** The head of the branch */
    commit: string;
    /** The parent branch */
    parent?: string;
    createdAt?: string;
    /** The commit of the parent at which the branch starts */
    forkedAt?: string;
    /** Whether only merges of reviews change it */
    protected: boolean;
    /** Whether authors may merge their own reviews although it is protected */
    allowSelfMerge: boolean;
    /** How many other people must approve a review of it */
    approvals: number;
    /** Among tokens with a branch prefix, the only one that may change it */
    owner?: string;
    /** The number of commits that the parent does not contain, at most 100 */
    ahead: number;
    /** The number of commits of the parent that the branch does not contain, at most 100 */
    behind: number;
    /** Its newest commit */
    last?: Commit;
    /** What the caller may do: commit to it, merge reviews into it, create branches and tags, change its schema, its release, or its protection */
    may: ("write" | "merge" | "fork" | "schema" | "release" | "protect")[];
    lastOperation?: Operation;
    /** When its time to live ends, unless it gets a commit */
    expiresAt?: string;
    /** Whether its merge deletes it */
    deleteOnMerge: boolean;
}

/** A page of branches. `next` is the position of the next page, empty on the last one. */
export interface BranchPage {
    graph: string;
    branches: Branch[];
    next?: string;
}

/** A branch with all its descendants. */
export interface BranchTree {
    graph: string;
    /** Depth first. Among the forks of a branch, the one that changed last is first, and one that is not indented is last. */
    branches: TreeEntry[];
}

/** The maximum number of graphs, and the disk and memory of an instance. */
export interface Capacity {
    graphs: number;
    bytes: number;
    memoryBytes: number;
}

/** The name of a node. */
export interface Caption {
    /** The node's labels, joined by colons */
    label: string;
    text: string;
    /** The node's key, present only if another node of the page, or of a review or its target, has a caption that looks the same */
    key?: string;
    /** Only if the text or a key mixes scripts, such as `mixes Latin and Cyrillic` */
    warning?: string;
}

/** One store of a fleet: a server, or a cluster. The sizes are those of one member at the last heartbeat. */
export interface Cell {
    name: string;
    /** 0 for the control cell */
    number: number;
    state: "joining" | "ready" | "cordoned" | "removed";
    /** Whether its heartbeats are missing */
    silent: boolean;
    tier: string;
    members: CellMember[];
    /** The number of occupied slots, including deleted and arriving graphs but not subgraphs */
    graphs: number;
    slots: number;
    storedBytes: number;
    freeBytes: number;
    /** The memory use of the graphs that are loaded for queries */
    memoryBytes: number;
    heartbeatAt?: string;
    /** Until then, its instance is not replaced automatically */
    maintainedUntil?: string;
    /** The rule that keeps its silent instance from being replaced */
    replacementBlocked?: string;
    /** Why it could not commit at its last heartbeat; it then gets no new graphs */
    writeFailure?: string;
    lastOperation?: Operation;
    /** The token for `hedgerow up --cell-token`, valid once within an hour. Only the first response to the creation contains it. */
    token?: string;
}

/** A server of a cell. */
export interface CellMember {
    instance: string;
    url: string;
    zone: string;
    volumes: string[];
}

/** All cells by number, and the graphs that are moving between them. */
export interface Cells {
    cells: Cell[];
    moves: Placement[];
}

/** A changed row: `data` has the new values and `before` the old ones. In an open graph they have the properties, `type` is the first label, and `key` is the element id. */
export interface Change {
    op: "insert" | "update" | "delete";
    type?: string;
    edge?: string;
    key?: Json;
    from?: Json;
    to?: Json;
    before?: Record<string, Json>;
    data?: Record<string, Json>;
    /** Only for a node of an open graph */
    entity?: ChangedEntity;
    view: ChangeView;
}

/** A request to change a branch. */
export interface ChangeBranch {
    protected: boolean;
    /** Whether authors may merge their own reviews into the protected branch */
    allowSelfMerge?: boolean;
    /** How many users who are not its authors must approve a review. Then administrators cannot commit directly either. Default: as before. */
    approvals?: number;
}

/** A request to change many graphs. It has either `schema` or `files`. */
export interface ChangeGraphs {
    /** A pattern of names, in which `*` stands for any characters */
    graphs: string;
    /** The text of a .pg file */
    schema?: string;
    /** The file name in error messages */
    file?: string;
    /** The texts of a directory by relative path, such as `001_shop.pg`, `002_fill.cypher` and `checks/priced.cypher`; at most 2,000 files and 2 MiB */
    files?: Record<string, string>;
    /** The branch of each graph. Default: `main`. */
    on?: string;
    /** For a plan, `next` of the previous page */
    after?: string;
    /** What the directory's `source.json` leaves open */
    upstream?: SourceParameters;
}

/** A created or deleted node with its relationships, a moved relationship, the same change of many rows, any other row alone, or a change of something besides rows. */
export interface ChangeGroup {
    id: string;
    /** `rows` includes stored queries and checks. The other kinds come first, have `steps` instead of rows, and cannot be left out. `unavailable` says why the commits of an ended review cannot be compared. */
    kind: "rows" | "schema" | "import" | "migration" | "resolution" | "unavailable";
    op: "insert" | "update" | "delete";
    /** The number of all its rows */
    rows: number;
    /** Whether it has the same change of many rows */
    many: boolean;
    /** Whether its rows were deleted and created again with the same element id and equal values. This group precedes all other rows, has no samples, and is not in the summary. */
    recreated: boolean;
    /** Whether its rows are pairs: a deleted relationship, then the one that replaces it */
    moved: boolean;
    /** What it does; absent for one row or step */
    title?: string;
    /** Its first rows, whose `before` and `data` lack the vectors */
    samples: Change[];
    /** A summary of each property, if the group has more rows than samples or is `many` */
    columns: ColumnSummary[];
    /** The number of values in properties beyond the limit of 1,000 columns */
    unlistedValues: number;
    /** The title, the samples and the columns, formatted for a terminal */
    text: string;
    /** In a memory, in place of title, samples and columns */
    entry?: ReviewEntry;
    steps: ChangeStep[];
}

/** A page of the groups of a review: steps, then rows, deletions first. Every row of the merge is in exactly one. In a memory, the entries come last, and an entity that comes or goes with the entries that name it is in none. */
export interface ChangeGroupPage {
    fromCommit: string;
    intoCommit: string;
    /** The changes of the whole review by label */
    summary: Record<string, Counts>;
    groups: ChangeGroup[];
    /** Why no row or group can be left out or commented on */
    selectionRefusal?: string;
    next?: string;
}

/** A request to change which properties are hidden. Each is `Type.property`, or `property` for all types. In an open graph, a mark always holds for all labels and types. */
export interface ChangeHiddenProperties {
    hide?: string[];
    unhide?: string[];
    /** Only report what would change */
    dryRun?: boolean;
}

/** A request to change the leader. */
export interface ChangeLeader {
    member: string;
    group?: number;
}

/** Identifies a changed row without its properties. */
export interface ChangeOutline {
    id: string;
    op: "insert" | "update" | "delete";
    label: string;
    /** The node, or the source and the target of a relationship */
    nodes: Caption[];
    /** The row on one line, formatted for a terminal */
    text: string;
}

/** A request to change the caller's password. */
export interface ChangePassword {
    current: string;
    password: string;
}

/** A change as a review's timeline or its stale changes quote it. Long values end in an ellipsis. */
export interface ChangeQuote {
    /** Absent for a group or a conflict */
    op?: "insert" | "update" | "delete";
    /** That of a row, the title of a group, the kind of a memory's entry, or the id of a conflict */
    label: string;
    /** The node, or the source and the target of a relationship; otherwise empty */
    nodes: Caption[];
    fields: ChangedField[];
    /** The number of further fields */
    unlistedFields: number;
}

/** A change of a release. */
export interface ChangeRelease {
    /** `promote`, `rollback` or `follow` */
    action: "promote" | "rollback" | "follow";
    /** The branch to release; `main` when absent */
    branch?: string;
    /** The commit to promote; default: the newest */
    commit?: string;
    /** Why the commit is promoted although a check fails; needs the right to administer */
    reason?: string;
}

/** A request to change how long old versions stay readable. */
export interface ChangeRetention {
    days: number;
}

/** Changes of the rules. An entry replaces the one of its name, null removes that, and others stay. */
export interface ChangeRules {
    merges?: Record<string, MergeRule>;
    lifetimes?: Record<string, Lifetime>;
    captions?: Record<string, string>;
}

/** A request to change a schema. It has exactly one of `schema`, `addProperty`, `addRelationship` and `relax`. */
export interface ChangeSchema {
    /** The text of a .pg file */
    schema?: string;
    /** A branch. Default: `main`. */
    on?: string;
    /** The file name in error messages */
    file?: string;
    /** The change is rejected if the branch follows another version */
    ifVersion?: number;
    /** Erases what the change drops from all history and all files, by a second operation that the output names. Requires the right to administer. */
    allowDataLoss?: boolean;
    addProperty?: NewProperty;
    addRelationship?: NewRelationship;
    relax?: RelaxedRule;
}

/** A request to control a source. */
export interface ChangeSource {
    action: "touch" | "pause" | "resume" | "skip" | "rebuild" | "migrate" | "confirm" | "verify";
}

/** A new password for all sources of a connection. */
export interface ChangeSourcePassword {
    /** That of the sources; its parameters do not matter */
    address: string;
    /** Stored encrypted, and never returned */
    password: string;
}

/** A change of the schema, an import mapping or a migration record, or a conflict's resolution. */
export interface ChangeStep {
    summary: string;
    /** The declaration in the schema before the merge */
    before?: string;
    /** The declaration afterwards; absent if the summary contains it */
    after?: string;
    /** What it does to existing rows and queries */
    effect?: string;
}

/** A request to change a user. */
export interface ChangeUser {
    /** A new password; setting it revokes the user's sessions and tokens */
    password?: string;
    /** True revokes all sessions and tokens of the user, and rejects sign-ins */
    disabled?: boolean;
}

/** A changed row as people and models read it. In all of its texts, backslashes and characters that are invisible or control a display are escaped. */
export interface ChangeView {
    /** Names the row within a review */
    id: string;
    /** The labels, joined by colons, or the relationship type */
    label: string;
    /** The node, or the source and the target of a relationship */
    nodes: Caption[];
    /** The changed properties, or all of a node that the merge joins: the key of a relationship first, then texts, identifiers and times last */
    fields: ChangedField[];
    /** The label and the captions as text */
    subject: string;
    /** The fields on one line. It names all of them. Long values are cut, except those of checks and stored queries, and some that say little are left out. */
    details: string;
}

/** A changed node of an open graph. */
export interface ChangedEntity {
    /** Of a node that existed */
    labelsBefore?: string[];
    /** Of a node that exists afterwards */
    labels?: string[];
}

/** A property before and after the change; absent where the row has none. */
export interface ChangedField {
    name: string;
    /** `row` stands for the labels, or for what the id was derived from */
    kind: "row" | "text" | "value" | "vector" | "identifier";
    before?: string;
    after?: string;
    /** The difference of two texts or long values */
    words?: Span[];
    /** The cosine of two vectors */
    similarity?: number;
    /** True for an unchanged property of a node that the merge joins, or of the key of a changed relationship; otherwise absent */
    kept?: boolean;
}

/** A row with the same key and other values in both results. */
export interface ChangedRow {
    from: Json[];
    to: Json[];
}

/** A user after a change. */
export interface ChangedUser {
    name: string;
    /** The id by which the audit log finds its entries, also after its deletion */
    id: string;
    /** Servers that did not confirm the change. It holds for them after `token-cache-grace` at the latest. */
    unconfirmed?: string[];
}

/** A request to check an archived backup. */
export interface CheckBackup {
    /** The id of the backup. Default: the newest. */
    backup?: string;
}

/** A request to check a query without running it. */
export interface CheckQuery {
    cypher: string;
    /** A branch, tag, commit or time. Default: `main`. */
    at?: string;
}

/** A request to clone a graph. */
export interface CloneGraph {
    /** `https://SERVER/GRAPH`, or a publication or export: `https://HOST/PATH/manifest.json`, `s3://BUCKET/PREFIX`, or a directory of the server */
    address: string;
    /** The name of the clone; default: the origin's name */
    name?: string;
    /** From a server, the number of commits to replay after the snapshot. Default: 1,000 */
    depth?: number;
    /** Whether the server keeps pulling */
    follow?: boolean;
    /** An access token for the origin's server; stored, encrypted, only with `follow` */
    token?: string;
}

/** A request to end a review without a merge. */
export interface CloseReview {
    reason?: string;
    /** The request is rejected if the review has another `commit`. It is needed to reject the review of a standing branch that was updated. */
    ifFrom?: string;
}

/** A cluster with its members. */
export interface Cluster {
    id: string;
    members: Member[];
    /** How long old versions of tables, operations and tokens are kept */
    retentionDays: number;
    /** The format version of the data and messages that the members write */
    format: number;
}

/** A column's name and its Cypher type; `ANY` when its values have several. */
export interface Column {
    name: string;
    type: string;
}

/** Import options for a column. */
export interface ColumnChoice {
    /** The property */
    name?: string;
    /** Its type in the schema language. An existing property changes only to `String` */
    type?: string;
    /** For a column with references, the type of the relationships */
    edge?: string;
    /** The type or file whose keys the column has, `Type.column` for another unique column, or empty for none. A new name with a capital letter makes nodes of the values. Brackets, as in `[Person]`, split each string at a bar, a semicolon or a comma. The column `a+b` refers to a composite key, in the order of that key */
    refersTo?: string;
    leftOut?: boolean;
}

/** The values of one property in a group, after the change or before the deletion. */
export interface ColumnSummary {
    /** The rows that it describes: empty for the group's own, the type of the relationships that accompany its nodes, or `old` or `new` for the halves of moves. `old` also has the values that updates overwrite, if some are rare. `largest changes` has the updates that move a number farthest, each as one text. */
    scope: string;
    name: string;
    /** False if `name` is `node`, `source`, `target` or `labels` of the row itself */
    property: boolean;
    /** The number of rows that have it */
    rows: number;
    /** The number of rows in its scope */
    total: number;
    /** The number of distinct values; absent if they were not counted */
    distinct?: number;
    /** Most frequent first. Above 30 distinct values, only the most frequent and the rare ones. */
    values: ValueCount[];
    /** The smallest number, if it has only numbers */
    min?: string;
    /** The largest number */
    max?: string;
}

/** One commit of a branch. */
export interface Commit {
    commit: string;
    branch: string;
    /** The head of the merged branch */
    mergedFrom?: string;
    at: string;
    actor: string;
    message: string;
    /** The numbers of inserted, changed and deleted rows by type */
    counts: Record<string, Counts>;
    /** False if its state is older than the retention of the graph */
    readable: boolean;
    /** In a clone, the commit of the origin whose rows, time, actor and message it has */
    origin?: string;
    /** Its effect in one line, if it has no message. It names the rows of a small commit among the first 100 of a log's page, and otherwise has the counts. */
    summary?: string;
    /** Who wrote all its values, whereas the actor of a merge only merged them. Absent if several did, or if that is unknown. */
    author?: string;
    /** The review that it merges */
    review?: string;
    /** Whether it is a merge that brings a conversion of a property. It rewrites that type, so `counts` includes rows whose values stay the same. Only a log says so. */
    converts: boolean;
}

/** A page of commits of a branch, newest first. `next` is the position of the next page, with older commits. */
export interface CommitPage {
    graph: string;
    branch: string;
    commits: Commit[];
    next?: string;
}

/** A request to compare the results of queries on two versions. */
export interface Compare {
    /** Names of queries of the graph. Default: its checks and watched queries, as `into` has them. */
    queries?: string[];
    /** A query, instead of `queries` */
    cypher?: string;
    /** The parameters for `cypher` */
    parameters?: Record<string, Json>;
    /** The first version, a view. Default: `into` of the merge, else `main`. */
    from?: string;
    /** The second version: a view, or an object with `merge` or `review` */
    to: CompareTarget;
    /** The maximum number of rows in each list */
    limit?: number;
}

/** A hypothetical merge, which is not committed. */
export interface CompareMerge {
    from: string;
    /** The target branch; default: `main` */
    into?: string;
    resolutions?: ConflictChoice[];
}

/** A view as text, or an object with the result of a merge or review. */
export type CompareTarget = string | {
    view?: string;
    merge?: CompareMerge;
    /** The merge that a review asks for, with its resolutions */
    review?: string;
};

/** The results of one query on two versions of a graph: a line of the response. */
export interface Comparison {
    /** The name of the graph's query */
    query?: string;
    /** `saved`: people run it. `watched`: reviews show how its result changes. `check`: it must have no rows, and a merge that gives it rows needs a reason. */
    kind?: "saved" | "watched" | "check";
    /** The newest commit of the first version */
    fromCommit: string;
    /** For a merge, the head of `into` */
    toCommit: string;
    /** For a merge, the head of `from` */
    mergedCommit?: string;
    columns: string[];
    fromRows: number;
    toRows: number;
    /** The numbers of added (`inserted`), changed (`updated`) and removed (`deleted`) rows */
    counts: Counts;
    /** The first added rows */
    added: Json[][];
    /** The first removed rows */
    removed: Json[][];
    /** Rows that have the same first columns in both results, and other values */
    changed: ChangedRow[];
    /** Whether a list does not have all rows, or a result has more than 100,000 rows, which are not compared */
    truncated: boolean;
    /** The time to compute both results, in milliseconds */
    ms: number;
    /** Why the query has no result, as in the response of a failed request */
    problem?: Problem;
}

/** A conflict: both branches changed the same row or property, and one change would be lost. */
export interface Conflict {
    /** The id of the conflict: the row, and the property after a dot */
    id: string;
    /** The row. Repeat it in a resolution. */
    entity: string;
    /** The stored type of the row */
    type: string;
    /** As text: the key of a node, or those of a relationship's source and target, followed by its own if it has one */
    keys: string[];
    /** The row for people, as a review names it. Absent if only keys name it. */
    caption?: string;
    /** In an open graph, the first label of a node, or the type of a relationship */
    label?: string;
    /** `duplicate` has no resolution: its nodes must be unified */
    kind: string;
    property?: string;
    /** The state before both changes */
    base: ConflictSide;
    /** The branch that gets the merge */
    ours: ConflictSide;
    /** The merged branch */
    theirs: ConflictSide;
    /** A digest of the three values. A stored resolution applies while it stays the same. */
    digest: string;
    problem: string;
    /** The resolutions that can be merged, of `ours`, `theirs`, `base`, `sum` (the differences of both sides) and `value` */
    choices: string[];
}

/** The choice for a conflict. */
export interface ConflictChoice {
    conflict: string;
    take?: "ours" | "theirs" | "base";
    value?: Json;
}

/** One side of a conflict: the state before both changes, the branch that gets the merge (`ours`), or the merged branch (`theirs`). It has the commit that set the value, if that is known, also if a merge brought it to the branch. */
export interface ConflictSide {
    /** The value, or all properties of a row; null if there is none */
    value: Json;
    /** The same in short, as a word diff against the base if it can */
    text: string;
    commit?: string;
    actor?: string;
    at?: string;
    message?: string;
}

/** The numbers of inserted, updated and deleted rows of one type. */
export interface Counts {
    inserted: number;
    updated: number;
    deleted: number;
}

/** A request to create a backup. */
export interface CreateBackup {
    /** An absolute path that does not exist yet */
    directory: string;
}

/** A request to create a branch. */
export interface CreateBranch {
    /** The name of the new branch; default: one that the caller may create, such as `draft/3f9c0a1b7d2e` after the branch prefix of its token */
    name?: string;
    /** The branch, tag, commit or time to start from. Default: `main`. */
    from?: string;
    /** When the branch is deleted automatically; default: the graph's rule for its prefix, or never */
    lifetime?: Lifetime;
}

/** A request to add a cell. */
export interface CreateCell {
    name: string;
    /** The cell's tier; default: standard */
    tier?: string;
}

/** A request to create a graph. */
export interface CreateGraph {
    name: string;
    /** The text of a .pg file. Without it the graph is open: it takes any labels and properties. */
    schema?: string;
    /** The file name in error messages. Default: the name with `.pg`. */
    file?: string;
    placement?: Requirements;
}

/** A request to create a key. */
export interface CreateKey {
    /** The holder of the key */
    name: string;
    /** Names of tables, or prefixes followed by `*`. Default: all tables. An empty list means none. */
    tables?: string[];
    /** Actions of DynamoDB, or `read`, `write` and `admin`. Default: `read`. An empty list means none. */
    actions?: string[];
    /** The lifetime in seconds; default: never expires */
    validSeconds?: number;
}

/** A request to create a tag. */
export interface CreateTag {
    /** The tag's name, unique among the tags and branches of the graph */
    name: string;
    /** A branch, tag, commit or time. Default: `main`. */
    at?: string;
    message?: string;
}

/** A request to create a tenant. */
export interface CreateTenant {
    name: string;
}

/** A request to create a token. */
export interface CreateToken {
    /** The actor of commits and operations */
    name: string;
    /** `write` includes `read`. `administer` includes both, and the deletion of graphs and the administration of tokens. */
    right?: "read" | "write" | "administer";
    /** Names or ids of graphs, or patterns in which an asterisk stands for any characters. The token sees only these. Default: all graphs. An empty list means none. */
    graphs?: string[];
    /** The prefix of branches that the token can write, such as `agent/`, or one name followed by `$`. Default: all branches. An empty string means none. */
    branches?: string;
    /** Names of stored queries. The token can then only run these, on its `graphs`, with their text of `main`. A mutation also needs the right `write`. */
    queries?: string[];
    /** The lifetime in seconds; required for a user's token. Default: never expires. */
    validSeconds?: number;
    /** Whether an administrator who has signed in creates a token that is independent of users. Otherwise it has at most the current grants of its owner, and never approves. */
    ownerless?: boolean;
    /** The name or id of a graph. The token can then call only the endpoints and the tools of this memory, and has the right `write` by default. It takes no `graphs` or `queries`. */
    memory?: string;
    /** Binds a token for a `memory` to this scope, such as the id of an end user. It then reads that scope and global data, and changes only that scope, on its own standing branch. */
    scope?: string;
    /** Whether it reads hidden properties, as administrators do. A user's token also needs the user to have that right. */
    unmask?: boolean;
}

/** A request to create a user. */
export interface CreateUser {
    /** The user name: 1 to 64 characters from a-z, 0-9, '.', '_' and '-'. It can never be reused. */
    name: string;
    /** The password, 8 to 1,024 characters */
    password: string;
}

/** A token, a user or an access key, without its secret. */
export interface Credential {
    kind: "token" | "user" | "key";
    id: string;
    name: string;
    tenant: string;
    createdAt: string;
}

/** An attempt to sign in with a password. */
export interface Credentials {
    /** The user, as `NAME`, or `TENANT/NAME` */
    user: string;
    password: string;
}

/** A named series of imports. */
export interface Dataset {
    name: string;
    tables: DatasetTable[];
}

/** The mapping of one table. */
export interface DatasetTable {
    /** A type or label; empty for the entry that lists the graph files */
    name: string;
    ofNodes: boolean;
    /** The properties that identify a node, or a relationship among those with the same ends */
    key: string[];
    /** The names of the files from which it was imported, at most 1,001 */
    files: string[];
}

/** All datasets of a branch, ordered by name. Imports create at most 100. */
export interface Datasets {
    graph: string;
    datasets: Dataset[];
}

/** A graph that can be undeleted. */
export interface DeletedGraph {
    id: string;
    name: string;
    createdAt: string;
    deletedAt: string;
    /** It is removed within an hour after this time */
    expiresAt: string;
}

/** A page of deleted graphs. `next` is the position of the next page, empty on the last one. */
export interface DeletedGraphPage {
    graphs: DeletedGraph[];
    next?: string;
}

/** A deleted tag and the commit that it named. */
export interface DeletedTag {
    graph: string;
    name: string;
    commit: string;
}

/** A branch that was deleted with its forks. */
export interface DeletedTree {
    graph: string;
    name: string;
    /** How many the request has deleted, with this one */
    branches: number;
}

/** A commit in the change feed, or the part of it that fits on the page. To follow it, apply its schema, and then load the changes of all its parts together. */
export interface Delta {
    commit: string;
    at: string;
    actor: string;
    /** Who wrote all its values. It differs from the actor in a merge, and is absent if several did or it is unknown. */
    author?: string;
    message: string;
    /** The text of the new schema, with `@rename_from` for what the commit renames. Only the first part of a commit that creates the graph or changes its schema has it. */
    schema?: string;
    /** True in the first part of a commit that changes values which neither its schema nor its changes express, as a conversion does. Export this or a later commit, and continue after that one. */
    needsSnapshot: boolean;
    /** All migration records after the commit. Only the first part of a commit that changes them has them. */
    migrations?: AppliedMigration[];
    /** The number of the one among `migrations` that the commit has run. A merge that brings a migration has none. */
    ranMigration?: number;
    /** Rows as a load reads them, with the `op` `insert`, `upsert` for a changed row with all its values, or `delete` */
    changes: Row[];
    /** False if the commit continues on the next page */
    last: boolean;
}

/** The difference between two views. */
export interface Diff {
    graph: string;
    from: string;
    to: string;
    /** The numbers of inserted, changed and deleted rows by type */
    counts: Record<string, Counts>;
    /** Whether `counts` is complete. It is not if more than 250,000 rows differ. */
    counted: boolean;
    /** Nodes before relationships, ordered by type and key */
    changes: Change[];
    /** Whether there are more changes after this page */
    truncated: boolean;
    /** The `after` of the next page; absent on the last one */
    next?: string;
    /** The steps from the schema of one view to that of the other. Absent if there are none, in a review, and for a caller from whom properties are hidden. */
    schema?: string[];
}

/** A request for a dry run of a merge. `limit` and `after` select conflicts. */
export interface DryRunMerge {
    from: string;
    /** The target branch; default: `main` */
    into?: string;
    /** The request is rejected if `from` has another head */
    ifFrom?: string;
    /** The request is rejected if `into` has another head */
    ifHead?: string;
    /** The maximum number of listed conflicts */
    limit?: number;
    /** `next` of the previous page of conflicts */
    after?: string;
}

/** A request for a dry run of a revert or a cherry-pick. `limit` and `after` select conflicts. */
export interface DryRunPick {
    commit: string;
    /** The target branch; default: `main` */
    on?: string;
    /** The maximum number of listed conflicts */
    limit?: number;
    /** `next` of the previous page of conflicts */
    after?: string;
}

/** A relationship in a cell, with the keys of its ends where they are known. */
export interface EdgeCell {
    /** The relationship type */
    type: string;
    /** The type's name in rows, such as `Person:LIKES:Post`, if it is not `type` */
    edge?: string;
    from?: Json;
    to?: Json;
    properties: Record<string, Json>;
    /** In an open graph, and with typed values: its element id */
    id?: string;
    /** In a typed graph, the types of its source and target. With plain values, only if they are different nodes with equal keys */
    ends?: string[];
    /** With typed values: the type and the name of each end, for the first 1,000 ends of a result */
    endNames?: string[];
    /** With typed values: its caption, if the rules of the graph choose one for its type */
    name?: string;
    /** With typed values: true if a procedure has computed it, and no graph stores it */
    virtual?: boolean;
}

/** The relationships of one type between two node types. A type with several ends is listed once for each pair of them. */
export interface EdgeType {
    /** The name in rows, changes and counts: the relationship type, or `Source:TYPE:Target` if another pair or type has that name too */
    name: string;
    /** The name in Cypher */
    relationshipType: string;
    /** Whether parallel relationships have generated ids */
    multi: boolean;
    key: string[];
    properties: Property[];
    description?: string;
    from: string;
    to: string;
}

/** What to erase: a node by its type and key, or what a query returns. It is in the body, because URLs are logged. */
export interface EraseNode {
    type?: string;
    /** The values of its key as a string, or its generated id */
    key?: string[];
    /** Reads main together with the deleted rows and those of other branches. It returns at most 2,000 nodes and relationships. For a map such as `{row: n, earlier: ['name']}`, the row stays, and those properties keep only their present value on main */
    cypher?: string;
    /** JSON values; `{"$date": "2026-01-31"}` is a date */
    parameters?: Record<string, Json>;
    /** At most 100; messages and reviews that contain one of them are erased too */
    texts?: string[];
    /** Whether imports and pushes may create the nodes again */
    allowReturn?: boolean;
}

/** The scope to erase. */
export interface EraseScope {
    scope: string;
}

/** A row of an erasure. */
export interface ErasedRow {
    row: string;
    /** Those that lose their earlier values; empty if the whole row goes */
    properties: string[];
    /** The stored versions that go or change */
    versions: number;
}

/** What an erasure would remove, and where the strings of those rows would remain. */
export interface ErasurePlan {
    rows: ErasedRow[];
    /** The number of those that go, also with their nodes */
    relationships: number;
    /** The rarest first */
    occurrences: Occurrence[];
    /** What the erasure or this search cannot reach */
    notes: string[];
}

/** Whether a user may do something. */
export interface Explanation {
    allowed: boolean;
    /** The first rule that grants the action */
    rule?: string;
    /** An explanation, which also covers branch protection */
    reason: string;
}

/** A fact with the time and the actor of the commit that wrote its text. */
export interface Fact {
    id: string;
    /** Its first 2,000 characters */
    text: string;
    at?: string;
    /** Absent if that is the caller; `(unknown)` if blame finds none */
    author?: string;
    scope?: string;
    when?: string;
    pinned: boolean;
    /** Up to five texts that it has replaced, the latest first */
    earlier: string[];
}

/** A page of facts. `next` is the position of the next page, empty on the last one. */
export interface FactPage {
    facts: Fact[];
    next?: string;
    warnings: string[];
}

/** A page of the change feed. Take a new snapshot if `graphId` or `epoch` differs from the previous page. */
export interface Feed {
    graph: string;
    /** The id of the graph, which differs if another graph has taken its name */
    graphId: string;
    branch: string;
    /** Changes when an erasure removes data from earlier commits. The feed does not list what was erased. */
    epoch: number;
    /** The newest commit of the branch */
    head: string;
    /** The commit that readers see, if the branch has a pinned release */
    release?: string;
    /** Oldest first; empty if there is no commit after the position */
    commits: Delta[];
    /** The `after` of the next request */
    next: string;
    /** The seed from which an open graph derives ids; only for callers who may write */
    seed?: string;
    /** By label, the property that names its nodes now. They belong to no commit. */
    captions: Record<string, string>;
    /** The names of the branch's datasets now. Their baselines are not in the feed. */
    datasets: string[];
    /** The marks of the graph's hidden properties now. The feed has their values. */
    hidden: string[];
}

/** Import options for a file. */
export interface FileChoice {
    /** The type of the rows */
    type?: string;
    /** Whether the rows are nodes, also if each only connects two others */
    node?: boolean;
    /** The columns that identify a row */
    key?: string[];
    /** The columns of the source and the target, to make the rows relationships */
    ends?: string[];
    columns?: Record<string, ColumnChoice>;
    /** The character encoding of a CSV file, such as `windows-1252`; UTF-8 by default */
    encoding?: string;
    /** The CSV field separator: one character, or `tab`; by default it is detected from the first line */
    separator?: string;
    /** Whether the first line of a CSV file names its columns; by default, this is inferred from the values */
    header?: boolean;
    /** The order of day and month in dates such as 01/02/2026; by default, this is inferred from other values */
    dateOrder?: "dmy" | "mdy";
    /** Whether rows that cannot be read, or lack their key or an end, are left out and counted */
    skipBadRows?: boolean;
    /** The columns of a CSV file without a header */
    names?: string[];
    /** Whether the fields that a row of a CSV file lacks are null; by default, such a row is an error */
    padShortRows?: boolean;
    /** The number of lines above the header of a CSV file; by default, a title there is an error */
    skipLines?: number;
    /** Whether the rows of a CSV file with a label such as Total or North Total are left out; by default, such a row is an error */
    skipTotals?: boolean;
    /** By column, the pattern of its dates, such as `d/M/yy` or `dd-MMM-yyyy HH:mm`; or `excel` or `excel-time` for Excel's serial numbers */
    dateFormats?: Record<string, string>;
    /** The time zone of the times without an offset, such as `Europe/Berlin`; by default they are read as UTC, with a note */
    timeZone?: string;
}

/** A search by property values. */
export interface FindRequest {
    /** A node type, a relationship type or an interface */
    type: string;
    /** The values of properties, as in a row. `null` finds rows without a value. */
    where?: Record<string, Json>;
    /** A branch, tag, commit or time. Default: `main`. */
    at?: string;
    limit?: number;
    /** `next` of the previous page */
    after?: Record<string, Json>;
}

/** What a drain or a rebalance would move. */
export interface FleetPlan {
    transfers: Transfer[];
}

/** What to forget. An unknown id, name or link fails the request. */
export interface Forget {
    /** The ids of the facts to forget */
    facts?: string[];
    /** The names of the entities to forget, with the facts about them. Other scopes keep their entities. */
    entities?: string[];
    links?: MemoryLink[];
    /** The project whose facts can be forgotten, besides those without a scope */
    scope?: string;
    /** Whether a review is opened afterwards. An open one is updated only if something was deleted. */
    propose?: boolean;
}

/** A request to fork a graph. */
export interface Fork {
    /** The name of the new graph */
    name: string;
    /** A branch, tag, commit or time. Default: `main`. */
    at?: string;
}

/** A page, in the order of the keys. */
export interface Found {
    graph: string;
    branch: string;
    commit: string;
    /** Either nodes or relationships */
    rows: FoundRow[];
    /** The position of the next page. Absent on the last page. */
    next?: Record<string, Json>;
    source?: SourceFreshness;
}

/** A node, which has a type, a key and an id, or a relationship, which has its type as `edge` and the keys of its ends. */
export interface FoundRow {
    type?: string;
    edge?: string;
    from?: Json;
    to?: Json;
    key: Json;
    id?: string;
    /** The commit that wrote it */
    version: string;
    properties: Record<string, Json>;
    /** The labels of a node of an open graph, whose `type` is the first of them */
    labels?: string[];
    /** The display name of a node in an open graph */
    caption?: string;
}

/** The commit that readers of a branch see, compared with its newest commit. */
export interface Freshness {
    /** `behind` when a release is pinned and the branch has newer commits */
    state: "fresh" | "behind";
    /** The newest commit */
    head: string;
    headAt: string;
    /** The commit that readers see */
    visible: string;
    visibleAt: string;
    /** How many commits readers do not see, at most 1,000 */
    commits: number;
    /** The age of the oldest commit that readers do not see */
    lagMs: number;
}

/** The text of a .gq file. */
export interface GqFile {
    text: string;
    /** The edition of the language. Only 2 is supported. There is no default, because the same text can have another meaning in edition 3. */
    edition: number;
}

/** What a rule of the policy allows a user. */
export interface Grant {
    rule: string;
    actions: string[];
    /** Patterns of graph names */
    graphs: string[];
    /** Patterns of branch names; they restrict only writes */
    branches: string[];
    /** The stored queries that the action `run` allows */
    queries: string[];
}

/** A graph with its default branch, row counts and last operation. */
export interface Graph {
    id: string;
    name: string;
    tenant: string;
    createdAt: string;
    schemaVersion: number;
    /** The default branch */
    branch: string;
    /** The head of the default branch */
    commit: string;
    /** The number of nodes or relationships by type */
    counts: Record<string, number>;
    freshness?: Freshness;
    lastOperation?: Operation;
    /** Whether its rows are in the archive location, until the next request for them */
    hibernated: boolean;
    /** The restore report; only in the response to a restore, or to the load of a dump */
    restored?: RestoreReport;
    /** Only in the order by usage: the execution time of the last seven days, in its current cell */
    recentExecutionMs?: number;
    /** Since when and why main lacks changes of its source; absent if it is fresh or has none */
    behindSource?: SourcePeriod;
}

/** A page of graphs. */
export interface GraphPage {
    graphs: Graph[];
    /** The position of the next page, empty on the last one */
    next?: string;
    /** When sorted by name, the graphs of this page whose cell did not answer */
    offline?: OfflineGraph[];
    /** In other sort orders, the cells that did not answer, and whose graphs are missing */
    silentCells?: string[];
}

/** The graphs with the same plan. Without steps and refusals, they are up to date. */
export interface GraphPlan {
    steps: string[];
    refusals: Violation[];
    /** The stored queries that no longer work after it. Absent: none. */
    brokenQueries?: Violation[];
    /** Their names */
    graphs: string[];
    /** What a changed source gives or takes only with `confirm`. Absent: nothing. */
    confirmations?: Violation[];
}

/** The plans of a page of graphs. `next` is the position of the next page. */
export interface GraphPlans {
    plans: GraphPlan[];
    /** The `after` of the next page; absent on the last one */
    next?: string;
}

/** The rules of a graph. */
export interface GraphRules {
    /** The automatic merge rules, by the name of the protected branch */
    merges: Record<string, MergeRule>;
    /** The lifetimes, by a prefix of names, for branches that do not set it themselves. The longest one applies. */
    lifetimes: Record<string, Lifetime>;
    /** By label or relationship type, the property that gives its captions */
    captions: Record<string, string>;
}

/** The retention of a graph, and its size on the server that answers. The sizes of a large graph can be some minutes old. */
export interface GraphStorage {
    graph: string;
    /** How long a commit stays readable after the next one; absent if history is kept forever */
    retentionDays?: number;
    /** Every state from this time on is readable; absent if the whole history is */
    readableSince?: string;
    /** The size of the current rows, indexes and logs of all branches, before compression */
    stateBytes: number;
    /** The size of older versions and deleted rows, before compression */
    historyBytes: number;
    /** The approximate total size on disk, which counts against the tenant's quota; 0 while the graph is hibernated */
    diskBytes: number;
}

/** A Raft group. */
export interface Group {
    group: number;
    /** Grows with every election */
    term: number;
    /** The index of the newest committed log entry */
    committed: number;
    replicas: Replica[];
}

/** Whether the server is alive or accepts requests, and the checks that decide it. */
export interface Health {
    status: "alive" | "ready";
    checks?: HealthCheck[];
}

/** The result of one check. */
export interface HealthCheck {
    name: string;
    ok: boolean;
    /** The problem; empty when there is none */
    detail: string;
}

/** The properties of a graph that only callers with the right `unmask` can read. Their names are not secret. */
export interface HiddenProperties {
    graph: string;
    /** Those of `main`, with their present names, and with all that is computed from them. `*.name` stands for all nodes and relationships. */
    properties: string[];
    /** As they were set, or came with a copy. They cover all branches and commits. */
    marks: string[];
    /** Who could read the graph's properties before the request, and cannot read these. Present if an administrator of the tenant hides something. */
    losing?: AffectedReaders;
    /** About marks that match nothing yet */
    warnings?: string[];
}

/** A possible answer. To give it, add its `answers` and `dataset` to the request for the proposal. */
export interface ImportAnswer {
    /** What it means, for people */
    text: string;
    /** The option of `hedgerow import` that gives it */
    option: string;
    answers: Record<string, string>;
    dataset?: string;
}

/** A request for a proposal. */
export interface ImportChoices {
    /** An existing graph to import into */
    graph?: string;
    /** Options by file name. Those of a ZIP archive apply to the files in it */
    files?: Record<string, FileChoice>;
    /** Which of several rows with the same key counts. Without it, rows that differ are rejected */
    repeated?: "FIRST" | "LAST";
    /** What happens to a reference without a node: it is created with its key, or the relationship is left out */
    missing?: "CREATE" | "SKIP";
    /** The branch of `graph` that gets the rows; main by default */
    on?: string;
    /** A schema to use. For a new graph, what it lacks is left out. With `graph`, it replaces the graph's schema, and gets what is new in the files */
    schema?: string;
    /** Whether the load deletes the rows that this dataset has created and that its files now lack, in the tables that are sent */
    sync?: boolean;
    /** Words that mean null in every column, also in strings */
    nulls?: string[];
    /** The decimal separator for numbers such as 1.605 that can be read both ways; by default, other values must show it */
    decimalMark?: "POINT" | "COMMA";
    /** The number of files that the caller has sent. If the server has another number, as after a failover, the request fails with `not_found` */
    sent?: number;
    /** For an open graph, the property that identifies the nodes of a label, or parallel relationships of a type. The dataset remembers it */
    by?: Record<string, string>;
    /** Names the series of imports to which the files belong. It stores their mapping, and the values last read from them as the base of the next merge */
    dataset?: string;
    /** By type, the property that names its rows for people. For a graph that exists, this needs the right to administer it */
    captions?: Record<string, string>;
    /** By the subject of a question, `FILE` or `FILE.COLUMN`: `dropped`, `kept` or `renamed:NAME`. A split file has several names, separated by commas. The dataset remembers them */
    answers?: Record<string, string>;
}

/** An import whose files were deleted. */
export interface ImportEnded {
    /** Its id */
    ended: string;
}

/** A file that the server has received. */
export interface ImportFile {
    name: string;
    bytes: number;
}

/** A proposal, with the first rows of each file. */
export interface ImportProposal {
    /** In the schema language */
    schema: string;
    tables: ProposedTable[];
    /** Rows that cannot be loaded as they are */
    problems: RowProblem[];
    /** The problems by which a load would drop or guess values */
    losses: RowProblem[];
    /** Files without rows, and those for which the schema has no type */
    unused: string[];
    /** What the import assumes or leaves out, and how to change that, such as times without a zone */
    notes: string[];
    /** Cypher queries for the graph, the best ones first */
    queries: string[];
    /** The first rows of each file, for up to 200 files */
    samples: Record<string, Record<string, Json>[]>;
    /** In place of tables, for files that describe a graph */
    graph?: ProposedGraph;
    /** By type, the caption properties that the load stores in the rules of the graph */
    captions: Record<string, string>;
}

/** A question about files whose structure differs from the mapping of their dataset. */
export interface ImportQuestion {
    /** The file or column */
    subject: string;
    /** The question, for people */
    text: string;
    /** The possible answers, likely renames first */
    answers: ImportAnswer[];
}

/** A running server. */
export interface Instance {
    id: string;
    state: "joining" | "ready" | "retired" | "lost";
    address: string;
    zone: string;
    tier: string;
    capacity?: Capacity;
    heartbeatAt?: string;
    epoch: number;
    volumes: string[];
    lastOperation?: Operation;
}

/** A page of instances. */
export interface InstancePage {
    instances: Instance[];
    /** The position of the next page, empty on the last one */
    next?: string;
    /** The cells that did not answer, so their instances are missing */
    silentCells?: string[];
}

/** What a member gives to a new server. */
export interface JoinAnswer {
    /** The id of the cluster */
    cluster: string;
    /** The certificate of the cluster's authority, in Base64 */
    authority: string;
    /** Of the new server, in Base64 */
    certificate: string;
    /** The ids of the voting members with their addresses */
    members: Record<string, string>;
}

/** The request of a new server to a member. */
export interface JoinRequest {
    /** The id of the join token */
    token: string;
    /** The id that the new server has chosen */
    member: string;
    /** At which other servers reach it, `HOST:PORT` */
    address: string;
    /** For its certificate, in Base64 */
    publicKey: string;
    /** Of the other fields with the secret of the token, in Base64 */
    signature: string;
}

/** A token with which one server can join. */
export interface JoinToken {
    token: string;
    expiresAt: string;
}

/** A page of access keys. `next` is the position of the next page, empty on the last one. */
export interface KeyPage {
    keys: AccessKey[];
    next?: string;
}

/** A request to leave rows out of a review. */
export interface LeaveOut {
    /** The ids of the rows or groups to leave out */
    ids: string[];
    /** The head of the merged branch that you have seen */
    ifFrom: string;
    /** The `resolutions` that you have seen. A merge without a digest is then bound to the rest of that effect, and no longer to that of the opening. */
    ifResolutions?: string;
    /** An explanation for the author */
    reason?: string;
    /** Whether to also leave out the rows that depend on these */
    withDependents?: boolean;
    /** Whether the facts are also erased from all commits and files. The ids must be those of at most 20 entries that are `erasable`. */
    erase?: boolean;
    /** Whether to proceed although this may leave out only half of a moved relationship. With `withDependents`, the moves that the review has paired still stay whole. */
    splitMoves?: boolean;
}

/** The result of a request to leave rows out. */
export interface LeaveOutResult {
    /** The `ifFrom` for the merge of the rest, which fails if the review has got later facts; absent if nothing was left out, because the request needs `withDependents` or `splitMoves` */
    commit?: string;
    /** That of the rest, as in an effect. Absent without `ifResolutions`, for a repeated request, and while the server is too busy. */
    version?: string;
    /** The number of rows left out, including dependents */
    rows: number;
    dependents: number;
    /** The first 100 dependents */
    changes: ChangeOutline[];
    /** The number of relationships that stay in the review, although each may be the other half of a move that is left out */
    counterpartCount: number;
    /** The first 100 of them */
    counterparts: ChangeOutline[];
    /** The ids of the operations that erase the facts; none for a repeated request */
    erasures: string[];
}

/** When a branch is deleted. */
export interface Lifetime {
    /** Delete the branch this many seconds after its last commit, unless it is protected, or has an open review, a release or an operation */
    ttlSeconds?: number;
    /** Delete the branch when it is merged, unless it has newer commits */
    deleteOnMerge?: boolean;
}

/** The fields of a form for `LOAD`. */
export interface LoadForm {
    on?: string;
    message?: string;
    mode?: "merge" | "replace" | "insert" | "sync";
    /** Report the changes without writing anything */
    dryRun?: boolean;
    /** Words for null in CSV files, separated by commas. An empty field is always null. */
    nulls?: string;
    /** The time zone of the times without an offset, such as `Europe/Berlin` or `UTC`. Default: such times are rejected. */
    timeZone?: string;
    /** A node type and its file, such as `Airport=airports.csv`. A name that ends with `.parquet` is a Parquet file. */
    node?: string[];
    /** A relationship type and its file, such as `Route=flights.csv:from=origin,to=destination,flights=count` */
    edge?: string[];
    /** The names of JSONL files */
    rows?: string[];
    /** The directories of exports, whose files have names such as `DIRECTORY/manifest.json` */
    export?: string[];
    /** The names of files whose lines are batches of up to 4,096 rows: {@code {"type": "Item", "rows": 2, "columns": {"name": ["a", null]}}}. A column is a list, or packed as in the result of a query. Lists of numbers are packed as `{"type": "float32", "lengths": "…", "data": "…"}`, also `float64` or `int64`, with a 32-bit length for each row, which is -1 for a null. Relationships have `edge` in place of `type`, and in `from` and `to` a list with a column for each part of the key. */
    columns?: string[];
    /** In an open graph, such as `Customer=mail`: the property that identifies the nodes of a label, or parallel relationships of a type. A label that is no word needs backticks. */
    by?: string[];
    file: string[];
}

/** A request to load the last proposal. */
export interface LoadImport {
    graph: string;
    create?: boolean;
    message?: string;
    /** A branch that gets the rows directly. If the proposal was for it, its schema gets what that needs */
    on?: string;
    /** Whether the server only reports the changes, and keeps the files */
    dryRun?: boolean;
    /** Whether the files replace all manual edits of their rows, and the dataset takes ownership of these rows */
    overwrite?: boolean;
    /** Resolves the conflicts that `resolutions` does not name: `ours` keeps the graph's side, and `theirs` takes that of the files */
    take?: "manual" | "ours" | "theirs" | "sum";
    /** The resolutions for single conflicts, as in a merge */
    resolutions?: Resolution[];
}

/** The result of a load, with the id of the review that it opened. */
export interface LoadedImport {
    written: WriteResult;
    /** The id of the review; absent for a new graph, with `on`, and if the import changes nothing. If the same files and options already wait in a review, it is that one, and `written` is `replayed` */
    review?: string;
    /** The number of the files' rows that stay corrected or deleted in the graph */
    keptEdits: number;
    /** The number of rows whose manual edits the files replace */
    overwrittenEdits: number;
    /** Whether the mapping or the baseline changes, which needs a commit even if no row does */
    changesDataset: boolean;
}

/** The materialization lock of a graph. Only its holder changes releases. */
export interface Lock {
    graph: string;
    /** The current claim. It is absent when the lock is free. */
    held?: LockClaim;
    /** The token for the header `X-Materialization-Lock-Token`. Only the holder gets it. */
    token?: string;
}

/** A claim. */
export interface LockClaim {
    holder: string;
    /** The fencing token, which grows with each claim */
    fence: number;
    since: string;
    /** The end of the lease, unless it is extended */
    until: string;
}

/** A request to suspend automatic replacement. */
export interface Maintenance {
    /** The duration in seconds from now; 0 ends the maintenance */
    seconds: number;
}

/** A member. */
export interface Member {
    /** The id of its instance */
    id: string;
    /** The address at which other members reach it, as `HOST:PORT` */
    address: string;
    /** `leader`, `voter`, or `learner`, which has a copy of the data and does not vote */
    role: "leader" | "voter" | "learner";
    /** The time since its last answer to the leader */
    silentMillis?: number;
}

/** What a member stores. */
export interface MemberChecksum {
    member: string;
    /** The timestamp at which the member was read */
    at: string;
    /** Rows of all graphs, tables and registries */
    rows: number;
    /** CRC-32C of all rows, in hexadecimal digits */
    crc: string;
}

/** The certificate of a member. */
export interface MemberKey {
    member: string;
    /** How often its key was replaced */
    generation: number;
}

/** A memory as one caller uses it: `(:Fact {text, scope?, when?, pinned?, earlier?})-[:ABOUT]->(:Entity {name})`, and links between entities. The facts and links of a scope use its own `(:ScopedEntity {name, scope})`. */
export interface Memory {
    graph: string;
    /** The branch that the caller writes to; absent if it may only read */
    branch?: string;
    /** Whether that is a standing branch */
    reviewed: boolean;
}

/** The pinned facts of a scope, and then its 20 newest. */
export interface MemoryBrief {
    facts: Fact[];
    /** The number of all others */
    moreFacts: number;
    /** The facts that the caller has added, changed or forgotten, and that no review has merged yet */
    waitingFacts: number;
    /** The number of open reviews of all agents, counted up to 100; for a token that is bound to a scope, only its own */
    openReviews: number;
    /** The unanswered feedback that concerns the scope */
    notices: ReviewEvent[];
}

/** A relationship between two entities, by their names. */
export interface MemoryLink {
    from: string;
    type: string;
    to: string;
}

/** The review of a standing branch. */
export interface MemoryProposal {
    /** The id of the review; absent if there is nothing to merge */
    review?: string;
    /** `merged` if a rule has accepted it */
    state?: "open" | "changes_requested" | "merged" | "closed";
    notices: ReviewEvent[];
}

/** The result of remembering or forgetting. A request that is repeated with its idempotency key gets the same ids, also those that are known or deleted, but no hints at similar facts or entities. */
export interface MemoryWrite {
    /** The ids of the given facts, in their order */
    ids: string[];
    /** Those of these ids whose text was there before */
    known: string[];
    /** Up to three other facts that may repeat or contradict a new text */
    similar: Fact[];
    /** The forgotten ones, with their other spellings and those joined to them */
    entities: string[];
    /** Those that stay although their names resemble a forgotten one */
    similarEntities: string[];
    /** The element ids of the deleted nodes, at most 100, the entities first; an erasure takes them */
    deleted: string[];
    /** The number of all deleted facts */
    deletedFacts: number;
    /** The review, if the request has opened a review */
    proposal?: MemoryProposal;
    notices: ReviewEvent[];
    warnings: string[];
}

/** A request to merge a branch into another one. */
export interface Merge {
    from: string;
    /** The target branch; default: `main` */
    into?: string;
    resolutions?: Resolution[];
    /** The default for conflicts without a resolution. `manual` rejects the merge. */
    take?: "manual" | "ours" | "theirs" | "sum";
    /** The merge is rejected if `from` has another head, so that it has no commit that you did not see */
    ifFrom?: string;
    /** The merge is rejected if `into` has another head */
    ifHead?: string;
    message?: string;
    /** Why an administrator merges although the branch brings commits of another owner, or a check fails */
    reason?: string;
}

/** The checks that would block a merge or its review. */
export interface MergeChecks {
    /** Those that have rows on the result, or cannot run on it */
    failedChecks: string[];
    /** Why some of them could not run, by name */
    checksNotRun: Record<string, string>;
}

/** The preview of a merge. With violations, the merge would be rejected. */
export interface MergePreview {
    graph: string;
    from: string;
    into: string;
    fromCommit: string;
    intoCommit: string;
    /** The numbers of inserted, changed and deleted rows by type */
    counts: Record<string, Counts>;
    /** The number of nodes and relationships that were deleted and created again with the same element id and equal values. They are merged too, but are neither in `counts` nor in `changes`. */
    recreated: number;
    changes: Change[];
    /** What changes in the schema */
    schema: string[];
    /** Ordered by id */
    conflicts: Conflict[];
    /** The number of all conflicts */
    inConflict: number;
    /** The constraints that the merged rows violate. The merge is rejected. */
    violations: Violation[];
    /** Whether there are more changes or conflicts than the response lists */
    truncated: boolean;
    /** The `after` of the next page of conflicts; absent on the last one */
    next?: string;
    /** That the target has checks, which a dry run does not run */
    warnings?: string[];
}

/** A request to merge the branch of a review. */
export interface MergeReview {
    /** The merge is rejected if `from` has another head. Default: the commit of the review. Required once the review has been updated with other commits. */
    ifFrom?: string;
    /** The merge is rejected if `into` has another head */
    ifInto?: string;
    /** The merge is rejected if changes and resolutions have another digest. Without it, the effect must be that from the opening of the review, and all resolutions the caller's own. */
    ifResolutions?: string;
    /** The commit message; default: title and description of the review */
    message?: string;
    /** Why an administrator merges although a check fails, approvals are missing, or the branch brings commits of another owner */
    reason?: string;
}

/** Which reviews are merged when they are opened: those with new nodes and the relationships among them, and with what the rule allows besides. They must also pass all checks, have no conflict, and change neither schema nor stored queries. An existing node never gains a label. */
export interface MergeRule {
    /** The maximum number of changed rows in a review */
    rows: number;
    /** The maximum number of deleted rows in a review, with those that lose a label, a key or a unique value, or are deleted and created again. Default: 0. */
    deletions?: number;
    /** The hourly limit on the changed rows of all reviews that the rule merges. Default: 100 times `rows`. */
    rowsPerHour?: number;
    /** The hourly limit on deleted rows; default: 100 times `deletions` */
    deletionsPerHour?: number;
    /** The labels that a changed node may have before and after, and the relationship types. Default: any. */
    labels?: string[];
    /** By label or relationship type, the properties of existing rows that may change. Default: none. */
    updates?: Record<string, string[]>;
    /** The types of new relationships that may begin or end at an existing node. Default: none, but for the `ABOUT` of a new fact in a memory. */
    attach?: string[];
}

/** A request to move a graph with its subgraphs. */
export interface MoveGraph {
    /** A name, or the id of any tenant's graph */
    graph: string;
    /** The name of a cell */
    to: string;
}

/** What a move would do. */
export interface MovePlan {
    /** The graph and its subgraphs */
    graphs: string[];
    from: string;
    to: string;
    /** The approximate size on disk */
    bytes: number;
}

/** A request to move either a table or a range to a Raft group. */
export interface MoveRange {
    /** An existing group, or the next number for a new one */
    group: number;
    table?: string;
    /** Only these items of the table, as in a parallel scan: `0/2` is the first half */
    segment?: string;
    /** The first key of a range */
    range?: string;
}

/** A mutation, which is one commit. */
export interface Mutate {
    /** A branch. Default: `main`. */
    on?: string;
    ops: Row[];
    /** The write is rejected if the branch has another head */
    ifHead?: string;
    message?: string;
    return?: "diff";
}

/** A fact to remember. A text that its scope has, whatever its case, spaces and final full stop, is known: it only gains the entities, the time and the pin. With another time, it is another fact. */
export interface NewFact {
    text: string;
    /** The names of entities, which are created if they are missing */
    about?: string[];
    /** The ids of facts. The first gets this text and time, and keeps its id, scope and entities. The others are deleted. */
    replaces?: string[];
    /** The year, month or day that it is about, or two of them with a slash between */
    when?: string;
    /** Whether it leads a recall without arguments; a scope has at most 30 of these */
    pinned?: boolean;
    /** Whether it has no scope, although the request has one */
    everywhere?: boolean;
}

/** An optional property to add to the current schema of a typed graph. */
export interface NewProperty {
    /** The node type or relationship type that gets it */
    owner: string;
    name: string;
    /** The type of its values, in the schema language */
    type: string;
}

/** A relationship type between two node types, to add to the current schema of a typed graph. */
export interface NewRelationship {
    name: string;
    from: string;
    to: string;
}

/** A node at a commit. */
export interface NodeAt {
    graph: string;
    branch: string;
    commit: string;
    node: FoundRow;
    /** Its caption as in a diff, unless only its key names it */
    name?: string;
    /** The value of `elementId()` */
    elementId: string;
}

/** A node in a cell. */
export interface NodeCell {
    /** In an open graph its first label, or `Node` */
    type: string;
    /** In an open graph its element id */
    key: Json;
    id: string;
    properties: Record<string, Json>;
    /** The node's labels; only in an open graph */
    labels?: string[];
    /** The node's display name; only in an open graph */
    caption?: string;
    /** With typed values: its caption as in a diff, unless only its key names it */
    name?: string;
    /** With typed values: the value of `elementId()` */
    elementId?: string;
    /** With typed values: true if a procedure has computed it, and no graph stores it */
    virtual?: boolean;
}

/** A commit that changed a node. */
export interface NodeChange {
    commit: string;
    /** The branch of the commit */
    branch: string;
    at: string;
    actor: string;
    message: string;
    /** The change of the node */
    changes: Change[];
    /** For a merge, up to 20 changes on other branches that it contains, newest first */
    merged: NodeChange[];
    /** Whether it contains more */
    mergedTruncated: boolean;
    /** Who wrote all of the change, whereas the actor of a merge only merged it. Absent if several did, if that is unknown, and within `merged`. */
    author?: string;
    /** Who wrote each part of the change; empty within `merged` */
    blame: ValueOrigin[];
    /** The review that the commit merges */
    review?: string;
}

/** A page of commits that changed one node, newest first, each with this change. */
export interface NodeHistory {
    graph: string;
    branch: string;
    commits: NodeChange[];
    /** Whether the server keeps all of its changes; older ones can be gone */
    complete: boolean;
    /** The position of the next page, empty on the last one */
    next?: string;
}

/** A node type. Nodes of a type without a key have generated ids. */
export interface NodeType {
    name: string;
    key: string[];
    properties: Property[];
    description?: string;
}

/** A string that remains in other rows, their history, messages or reviews. */
export interface Occurrence {
    value: string;
    /** The number of places */
    count: number;
    /** The first ten */
    places: string[];
}

/** A graph whose cell did not answer for it. */
export interface OfflineGraph {
    id: string;
    name: string;
    cell: string;
}

/** Hedgerow as a public client of an identity provider. */
export interface OidcClient {
    issuer: string;
    clientId: string;
    publicUrl: string;
    tokenEndpoint: string;
    /** The device authorization endpoint of RFC 8628, if the provider has one */
    deviceEndpoint?: string;
    /** The value of the parameter `audience` in the device flow */
    audience?: string;
    /** The scopes to request in the device flow, separated by spaces */
    scopes?: string;
}

/** The OpenID Connect provider of a tenant. */
export interface OidcProvider {
    /** The provider's URL, exactly as in its tokens */
    issuer: string;
    /** The id of a public client with PKCE and the device flow */
    clientId: string;
    /** The URL at which browsers and agents reach Hedgerow */
    publicUrl: string;
    /** The audience of access tokens for REST and Bolt; default: the public URL. That of MCP is the public URL and `/mcp`. */
    audience?: string;
    /** The claim that contains the user name; default: `preferred_username` */
    nameClaim?: string;
    /** The claim that contains the user's groups; default: `groups` */
    groupsClaim?: string;
    /** The scopes that the device flow requests, separated by spaces; default: `openid profile` */
    scopes?: string;
}

/** A request to open a review. */
export interface OpenReview {
    /** The branch to merge */
    from: string;
    into?: string;
    /** The review's title; default: the first line of the message */
    title?: string;
    /** The description; a comment if the review exists */
    message?: string;
}

/** A durable operation with its steps. */
export interface Operation {
    id: string;
    kind: string;
    state: "waiting" | "ready" | "running" | "succeeded" | "failed" | "cancelled" | "expired";
    lane: "interactive" | "normal" | "background";
    targets: Target[];
    request?: Json;
    attempt: number;
    cancelRequested: boolean;
    output?: Json;
    failure?: OperationError;
    actor: string;
    tenant: string;
    parent?: string;
    createdAt: string;
    startedAt?: string;
    endedAt?: string;
    steps: Step[];
    progress?: Progress;
    /** The earlier operations for which it waits now */
    blockedBy: Blocker[];
    /** Operations that must end before it starts */
    runsAfter: string[];
    /** Operations that must succeed before it starts */
    dependsOn: string[];
    /** Whether it runs as part of a request, like a load; then it cannot be retried */
    attached: boolean;
}

/** The reason of a failure, and the step in which it happened. */
export interface OperationError {
    code: string;
    detail: string;
    step?: string;
    context: Record<string, string>;
    /** What to do */
    fix: string;
}

/** A page of operations. */
export interface OperationPage {
    operations: Operation[];
    /** The position of the next page, empty on the last one */
    next?: string;
    /** The cells that did not answer, so their operations are missing */
    silentCells?: string[];
}

/** The part of a property that matches best, or the beginning of an embedded text. */
export interface Passage {
    property: string;
    text: string;
    /** The start and the end of each matching word in `text`, in UTF-16 units */
    matches: number[][];
}

/** A `Delta` without the fields that only an origin can state, as a push sends it. Its author is the caller. */
export interface Patch {
    /** That of the first patch is the message for the review */
    message: string;
    schema?: string;
    migrations?: AppliedMigration[];
    /** The number of the one among `migrations` whose changes these are. A merge with another run of it applies them once. */
    ranMigration?: number;
    /** Strict rows: `insert`, `delete`, or `update` with the changed values. In an open graph, `labels` and `properties` are one value each, and replace the stored one. New nodes come before their relationships. */
    changes: Row[];
    /** False if the commit continues in the next patch */
    last: boolean;
    /** The properties that the commit has computed from their old values, or `*` for all. An equal change of them on another branch is then a conflict. That of its first patch counts. */
    computed?: string[];
}

/** A request to revert or to cherry-pick one commit. In conflicts, `ours` is the branch, and `theirs` what the request would set. */
export interface Pick {
    commit: string;
    /** The branch that gets the new commit. Default: `main`. */
    on?: string;
    resolutions?: Resolution[];
    /** The default for conflicts without a resolution. `manual` rejects the request. */
    take?: "manual" | "ours" | "theirs" | "sum";
    /** The request is rejected if the branch has another head */
    ifHead?: string;
    message?: string;
    /** Why an administrator commits although a check fails */
    reason?: string;
}

/** A pinned release. */
export interface PinnedRelease {
    commit: string;
    /** Who promoted it */
    actor: string;
    since: string;
    /** The commit that a rollback returns to */
    previous?: string;
    /** Why it was promoted although a check fails */
    reason?: string;
}

/** The cell of a graph. */
export interface Placement {
    graph: string;
    name: string;
    /** Who created it */
    owner: string;
    tenant: string;
    cell: string;
    tier: string;
    parent?: string;
    state: "reserved" | "active" | "moving" | "deleted";
    /** The cell to which it is moving */
    destination?: string;
    /** Grows with each attempt to move it */
    epoch: number;
    /** The URLs of the cell's servers. Every other server forwards to them. */
    route: string[];
}

/** A cell that was considered. */
export interface PlacementCandidate {
    cell: string;
    graphs: number;
    freeBytes: number;
    /** Its graphs with the new one, divided by the free GiB of its disk. The lowest wins. */
    load: number;
    /** Why the cell cannot take the graph; absent if it can */
    refusal?: string;
}

/** Where a new graph would go. */
export interface PlacementExplanation {
    /** The chosen cell; absent if no cell can take it */
    chosen?: string;
    candidates: PlacementCandidate[];
}

/** A page of placements. `next` is the position of the next page, empty on the last one. */
export interface PlacementPage {
    placements: Placement[];
    next?: string;
}

/** A step of the last plan; steps of subqueries are indented. */
export interface PlanStep {
    step: string;
    details: string;
}

/** An error, as a problem document (RFC 9457). */
export interface Problem {
    type: string;
    title: string;
    status: number;
    /** A message for people. Its wording can change, so programs must use `code` and `context`. */
    detail: string;
    code: string;
    /** Structured details of the error */
    context?: Record<string, Json>;
    violations?: Violation[];
    conflicts?: Conflict[];
    questions?: ImportQuestion[];
}

/** The progress of the running step. A total that is absent or 0 is unknown. */
export interface Progress {
    done: number;
    total?: number;
    unit: string;
    text: string;
}

/** A property with its type in the schema language. */
export interface Property {
    name: string;
    type: string;
    nullable: boolean;
    description?: string;
}

/** A request for a review. */
export interface Propose {
    /** A message for the reviewer. It answers the scope's feedback, and resubmits a review with requested changes. */
    message?: string;
    /** The scope whose feedback the message answers */
    scope?: string;
}

/** The open graph that some files describe. */
export interface ProposedGraph {
    /** The detected format, such as "an edge list" */
    format: string;
    nodes: number;
    relationships: number;
    /** The number of nodes by label */
    labels: Record<string, number>;
    /** The number of relationships by type */
    types: Record<string, number>;
    /** What the graph keeps differently from the files */
    notes: string[];
}

/** What becomes of the files of one table. */
export interface ProposedTable {
    /** The names of the files */
    files: string[];
    rows: number;
    /** The node type or relationship type of the rows */
    type: string;
    /** The types at the ends of a relationship; empty for nodes */
    ends: string[];
    /** The properties that identify a row */
    key: string[];
    /** The number of properties */
    properties: number;
    /** The columns that become properties */
    columns: ProposedTableColumn[];
    /** The columns with keys of other nodes */
    references: ProposedTableReference[];
    /** Column to the words that mean null in it */
    nulls: Record<string, string[]>;
    /** The columns that are not loaded */
    leftOut: string[];
    /** Whether the format of the files declares types, keys and references, so that there are no choices */
    declared: boolean;
}

/** A column whose values are those of a property. */
export interface ProposedTableColumn {
    name: string;
    property: string;
    /** Of the property, in the schema language */
    type: string;
    /** Whether the property can be null */
    nullable: boolean;
}

/** A column whose values name nodes. */
export interface ProposedTableReference {
    column: string;
    /** The type of the relationship */
    edge: string;
    /** The node type; `Type.property` if the values are not its keys */
    target: string;
    /** The number of rows with a value */
    rows: number;
    /** The number of values that have a node in the files or in the graph */
    matches: number;
}

/** The machines and volumes that the provider has for this fleet. */
export interface Provider {
    /** Its setting; `none` without a provider */
    name: string;
    instances: ProviderInstance[];
    volumes: ProviderVolume[];
    /** What an operator has to repair */
    problems: string[];
}

/** An instance of the provider. */
export interface ProviderInstance {
    id: string;
    /** The provider's name for it */
    handle: string;
    zone: string;
    /** `new` waits for an empty volume, and `spare` for that of another instance; `silent` runs, but its process does not wait */
    state: "new" | "spare" | "silent" | "attached" | "stopped";
    volumes: string[];
    lastOperation?: Operation;
}

/** A request to change an instance or a volume. */
export interface ProviderTask {
    kind: "replace-instance" | "create-volume" | "grow-volume" | "snapshot-volume" | "delete-snapshot";
    /** An instance for the first two kinds, and otherwise a volume */
    target: string;
    /** The spare instance for a replacement; default: any in the same zone */
    spare?: string;
    /** The size of a new or grown volume */
    gibibytes?: number;
    /** The name of the snapshot */
    snapshot?: string;
}

/** A volume of the provider, with the whole store of a cell. */
export interface ProviderVolume {
    id: string;
    handle: string;
    zone: string;
    gibibytes: number;
    /** Grows with each attachment */
    epoch: number;
    instance?: string;
    cell?: string;
    snapshots: VolumeSnapshot[];
    lastOperation?: Operation;
}

/** A location to which a graph was published. */
export interface Publication {
    location: string;
    /** The one that was published last; absent before the first run has succeeded, and after a withdrawal */
    commit?: string;
    /** The interval of its schedule, if it has one */
    everyMs?: number;
    /** Why an erasure has deleted its files. Publishing again restores it. */
    withdrawn?: string;
}

/** At most 10 publications, ordered by location. */
export interface Publications {
    publications: Publication[];
}

/** A request to publish a graph. */
export interface Publish {
    /** A directory of the server or `s3://BUCKET/PREFIX`, within the setting `export-locations` */
    to: string;
    /** Also sets a schedule with this interval */
    everyMs?: number;
    /** Whether to overwrite the tenant's existing publication at that location */
    replace?: boolean;
}

/** A request to pull. */
export interface PullGraph {
    /** Whether to tag the current state and take a snapshot, whatever history the origin has */
    reset?: boolean;
    /** The new address of the origin */
    address?: string;
    /** An access token for the origin's server. If an administrator gives one to a replica, it replaces the stored one. */
    token?: string;
}

/** The result of a clone or pull. */
export interface Pulled {
    graph: string;
    /** The origin's commit that main now has */
    origin: string;
    /** The number of the origin's commits that were replayed */
    commits: number;
    /** Whether all rows were downloaded */
    snapshot: boolean;
    counts: Record<string, Counts>;
    /** The size of all downloads */
    bytes: number;
    /** What the caller should know, such as the branches that delay an erasure */
    notes: string[];
    /** That the clone is too large to query, and what to do */
    warnings?: string[];
}

/** A request to push. */
export interface PushBranch {
    branch: string;
    /** The message for the review. Default: those of the local commits */
    message?: string;
    /** The name of the branch in the origin. Default: the local one */
    name?: string;
    /** Whether to close the review, delete its branch with what others have committed there, and start over */
    replace?: boolean;
    /** An access token for the origin's server; never stored */
    token?: string;
}

/** The origin's review after a push. */
export interface Pushed {
    /** Its name in the origin */
    branch: string;
    review: string;
    /** `merged` if a rule has merged it at once */
    state: string;
    /** Its page in the origin's console */
    url: string;
    /** The number of changes that this push has sent */
    rows: number;
}

/** A request to run an action regularly, with either an interval or a cron expression. */
export interface PutSchedule {
    action: string;
    branch?: string;
    everyMs?: number;
    /** Minute, hour, day, month and weekday, as in crontab */
    cron?: string;
    /** The time zone of `cron`; default: UTC */
    timeZone?: string;
}

/** All limits of a tier. */
export interface PutTier {
    /** The maximum number of graphs in one cell; default: 100,000 */
    slots?: number;
    graphBytes?: number;
    queryBytes?: number;
    /** The tenants that may create graphs in it; default: all */
    tenants?: string[];
}

/** A request to post events to a URL. */
export interface PutWebhook {
    url: string;
    events: ("operation.failed" | "source.failed" | "instance.replaced" | "cell.silent" | "cell.recovered" | "cell.unwritable" | "cell.unstable" | "replacement.blocked" | "backup.overdue" | "disk.low" | "fleet.differs" | "graph.stale" | "graph.restored" | "review.opened" | "review.commented" | "review.changes_requested" | "review.trimmed" | "review.merged" | "review.closed" | "branch.committed")[];
    /** The graph whose events are sent; default: all graphs; `branch.committed` needs one */
    graph?: string;
    /** The branch for `branch.committed`; default: `main` */
    branch?: string;
}

/** A Cypher query. One that changes the graph makes one commit. */
export interface Query {
    cypher: string;
    parameters?: Record<string, Json>;
    /** A branch, tag, commit or time; default: `main` */
    at?: string;
    /** The query fails with `behind` when its result cannot contain this commit, and with `commit_not_found` when the graph does not have it */
    minCommit?: string;
    timeoutMs?: number;
    maxRows?: number;
    /** Whether a query that changes the graph is rejected */
    readOnly?: boolean;
    /** The message of the commit, if the query changes the graph */
    message?: string;
    /** A branch. The query sees the state of the branch `at` after a merge of this one, which is not stored. */
    merge?: string;
    /** Names the query, so that it can be cancelled */
    id?: string;
    /** Whether the query first waits, at most for its timeout, until the vectors of `@embed` are computed */
    waitForVectors?: boolean;
    /** Whether a query is rejected that creates, merges, reverts or deletes branches, or changes tags, graphs or users */
    stayOnBranch?: boolean;
    /** A position in the log of the graph's PostgreSQL source, such as `0/16B3748`. The query first waits until main has it, and fails with `behind` after its timeout */
    minSourcePosition?: string;
}

/** What a query would return and need, found without running it. */
export interface QueryCheck {
    /** The result columns of the last statement; empty if it has problems */
    columns: string[];
    /** Their names without the dollar sign */
    parameters: string[];
    /** Whether any statement changes the graph */
    writes: boolean;
    problems: QueryProblem[];
    /** The statements between semicolons, at most 100. Each is checked against the same commit, and must be sent in a request of its own */
    statements: string[];
}

/** The first line of a streamed result. */
export interface QueryHeader {
    graph: string;
    at: string;
    commit: string;
    columns: Column[];
}

/** The first or the last line of a streamed result. The lines between them are rows. */
export interface QueryLine {
    header?: QueryHeader;
    summary?: QuerySummary;
    /** Replaces the summary if the query fails after its first row */
    problem?: Problem;
}

/** A problem in a range of a query, counted in UTF-16 code units. */
export interface QueryProblem {
    /** The offset of the first character, in UTF-16 code units */
    start: number;
    /** The offset after the last character */
    end: number;
    message: string;
}

/** The result of a query, with the commit that it read. */
export interface QueryResult {
    graph: string;
    /** The view that was asked for */
    at: string;
    /** The newest commit that the result contains */
    commit: string;
    columns: Column[];
    /** Cells in the order of the columns, as JSON values */
    rows: Json[][];
    /** Whether the result has more than `maxRows` rows */
    truncated: boolean;
    /** The changes of a query that changed the graph, as one commit */
    written?: QueryWrites;
    statistics: Statistics;
    /** Why the result is behind its branch or source, names that an open graph lacks, and what the schema of a typed graph makes impossible */
    warnings?: string[];
    source?: SourceFreshness;
}

/** The last line of a streamed result. */
export interface QuerySummary {
    truncated: boolean;
    written?: QueryWrites;
    statistics: Statistics;
    /** Why the result is behind its branch or source, names that an open graph lacks, and what the schema of a typed graph makes impossible */
    warnings?: string[];
    source?: SourceFreshness;
}

/** What a query changed, as one commit. */
export interface QueryWrites {
    /** The numbers of inserted, changed and deleted rows by type */
    counts: Record<string, Counts>;
    /** Whether an earlier request with the same `Idempotency-Key` made the changes. Then there are no rows. */
    replayed: boolean;
}

/** An interval of keys. */
export interface Range {
    /** The first key */
    from: string;
    /** The first key after the range */
    to: string;
    /** The Raft group that owns the range */
    group: number;
    /** The commit that gave it to this group */
    generation?: string;
    /** What was moved, for example `graph shop` */
    content?: string;
}

/** The ranges of the store in the order of their keys, and the groups that own them. */
export interface Ranges {
    ranges: Range[];
    groups: Group[];
}

/** A request for facts. Without `query`, the newest ones. Without `about` and `when` too, all pinned facts come before them, and do not count for `limit`. */
export interface Recall {
    query?: string;
    /** Only facts about one of these entities. A name also matches without its accents, and by whole words. */
    about?: string[];
    /** Prefers the facts of this year, month, day or period, by their time or else by their commit */
    when?: string;
    /** The project whose facts are read, besides those without a scope */
    scope?: string;
    limit?: number;
    /** A time, on the caller's own branch */
    at?: string;
    /** Whether the embedding model is not used */
    wordsOnly?: boolean;
}

/** Facts, the best first. */
export interface Recalled {
    facts: Fact[];
    /** How many others match. With a query, that is a lower bound. */
    moreFacts: number;
    /** The entities that the names in the request have matched */
    about: string[];
    /** Those of the facts; without arguments, those with the most facts and links */
    entities: string[];
    /** The links of these entities, and those that match the query, the best first */
    links: MemoryLink[];
    /** A lower bound of the number of others */
    moreLinks: number;
    notices: ReviewEvent[];
    warnings: string[];
}

/** The origin's response to a push. */
export interface ReceivedPush {
    review: string;
    /** That of the review; `merged` if a rule has merged it at once */
    state: "open" | "changes_requested" | "merged" | "closed";
    /** The `base` of the next push. It is absent if the review had ended, so that nothing was written. */
    commit?: string;
}

/** A request to compare registry, cells and volumes. */
export interface Reconcile {
    /** Only list the repairs, without changing the registry */
    dryRun?: boolean;
}

/** A request to remove the text of an event. */
export interface RedactComment {
    /** The comment's number in the timeline; 1 for the title and description */
    comment: number;
}

/** A rule of the current schema of a typed graph to loosen. */
export interface RelaxedRule {
    /** The node type or relationship type that has it */
    owner: string;
    rule: "required" | "unique" | "range" | "check" | "card" | "type";
    /** Its properties; for `card`, `out` or `in`; for `type`, a property and its wider type */
    arguments: string[];
}

/** The commit that readers of a branch see. */
export interface Release {
    graph: string;
    branch: string;
    freshness: Freshness;
    /** Absent while readers follow the newest commit */
    release?: PinnedRelease;
}

/** What to remember. */
export interface Remember {
    facts?: NewFact[];
    links?: MemoryLink[];
    /** Two names of one entity, which the link `SAME_AS` then joins */
    same?: string[];
    /** The project or end user to which the new facts, links and aliases belong */
    scope?: string;
    /** Whether a review is opened afterwards. An open one is updated only if something was replaced. */
    propose?: boolean;
}

/** The graph that no longer has a source. */
export interface RemovedSource {
    graph: string;
}

/** The new name of a graph. */
export interface RenameGraph {
    name: string;
}

/** The copy of a group on one member. Its numbers are empty if the member does not answer. */
export interface Replica {
    member: string;
    address: string;
    /** `leader`, `voter` or `learner` */
    role: "leader" | "voter" | "learner";
    /** The committed log entries that it has not applied */
    behind?: number;
    /** The approximate size of the member's storage for all groups */
    bytes?: number;
    /** How far the member's wall clock is ahead of the cluster's time */
    clockOffsetMillis?: number;
}

/** A message for the author. */
export interface RequestChanges {
    /** What the author should change */
    message: string;
    /** The `fromCommit` that you have read, for `lastReview` */
    ifFrom?: string;
    /** The `intoCommit` that you have read */
    ifInto?: string;
}

/** Where a new graph may be placed. All that are given must hold. */
export interface Requirements {
    /** The required tier; default: standard, unless a cell or a parent decides */
    tier?: string;
    /** An availability zone in which the cell must have a member */
    zone?: string;
    cell?: string;
    /** The parent graph. The new graph stays in the parent's cell and moves with it. */
    parent?: string;
}

/** The resolution of one conflict. */
export interface Resolution {
    entity: string;
    property?: string;
    take?: "ours" | "theirs" | "base" | "sum";
    /** A value, instead of `take` */
    value?: Json;
}

/** The resolution of a conflict; `take: none` withdraws it. */
export interface ResolveConflict {
    /** The id of the conflict */
    conflict: string;
    /** The conflict's `digest` when you read it */
    digest: string;
    /** The side to take; `none` withdraws the resolution */
    take?: "ours" | "theirs" | "base" | "sum" | "none";
    /** A value, instead of `take` */
    value?: Json;
}

/** A request to resolve conflicts. */
export interface ResolveReview {
    resolutions: ResolveConflict[];
}

/** A request to create a graph from a backup. */
export interface RestoreBackup {
    /** The name at the time of the backup */
    graph: string;
    /** The id of the backup. Default: the newest, or the first after `at`. */
    backup?: string;
    /** A time, as in a view. A last commit returns `main` to its state at that time. */
    at?: string;
    /** The name of the new graph */
    name: string;
}

/** A request to replace a graph with one of its backups. */
export interface RestoreInPlace {
    /** The id of the backup. Default: the newest, or the first after `at`. */
    backup?: string;
    /** A time, as in a view. A last commit returns `main` to its state at that time. */
    at?: string;
    /** The name of the graph at the time of the backup. Default: its current name. */
    formerName?: string;
    /** Whether to accept a backup that is older than an erasure, and thus brings the erased data back */
    allowErased?: boolean;
}

/** Something that a restore did not carry over. */
export interface RestoreOmission {
    /** Such as `tokens` or `schedules` */
    kind: string;
    /** What is missing, and what to do about it */
    detail: string;
}

/** The report of a restore. */
export interface RestoreReport {
    /** The id of the backup; absent for a dump */
    backup?: string;
    /** After a restore in place, the id of the deleted graph that has the earlier state */
    replaced?: string;
    /** What the restore did not carry over */
    omitted: RestoreOmission[];
}

/** A request to resume suspended credentials. */
export interface ResumeCredentials {
    /** The ids or names of those that stay suspended. Each must match at least one. */
    except?: string[];
    /** Only list them */
    dryRun?: boolean;
}

/** The credentials that were suspended. */
export interface ResumedCredentials {
    /** Those that are valid again, or would be after a dry run */
    resumed: Credential[];
    /** Those that were left out */
    suspended: Credential[];
}

/** The new retention of a graph. */
export interface RetainGraph {
    /** How many days old commits stay readable; absent to keep the whole history from now on */
    days?: number;
}

/** A request to revert a branch to an earlier state. */
export interface RevertTo {
    /** A commit or tag in the history of the branch, or a time */
    at: string;
    /** The branch to revert. Default: `main`. */
    on?: string;
    /** The revert is rejected if the branch has another head */
    ifHead?: string;
    message?: string;
    /** Whether to write nothing and list the first 1,000 changes */
    dryRun?: boolean;
    /** Whether to delete or change back the checks that are newer than `at`. Otherwise the branch keeps the checks that it has */
    revertChecks?: boolean;
    /** Why an administrator reverts although a check fails */
    reason?: string;
}

/** A request to merge a branch, which waits for a reviewer. */
export interface Review {
    /** Its number within the graph, from 1 */
    id: string;
    graph: string;
    from: string;
    into: string;
    /** Stays the same over all rounds, unless an author sets another */
    title: string;
    description: string;
    /** Who asked for the merge */
    author: string;
    createdAt: string;
    /** The newest commit of `from` when the author asked */
    commit: string;
    /** `open`, `changes_requested`, `merged` or `closed` */
    state: "open" | "changes_requested" | "merged" | "closed";
    /** What the merge would do now, with the stored resolutions. Absent if the review has ended, while the server is too busy, and in lists. */
    effect?: ReviewEffect;
    /** Who merged or closed it */
    endedBy?: string;
    endedAt?: string;
    /** The commit of the merge */
    merged?: string;
    /** All events, the oldest first; absent in lists */
    timeline?: ReviewEvent[];
    /** How a reviewer has rejected earlier work of a branch with this name, or of its parent */
    earlier?: ReviewEvent;
    /** The id of the event in which the caller last approved, trimmed, commented on or requested changes to this open review; send it as `since` */
    lastReview?: number;
    /** The number of facts that a standing branch has proposed since `commit`. They wait for an update or for the next review. */
    newerFacts?: number;
    /** Why the rule of `into` has not merged it */
    notAutomatic?: string;
    /** Who has approved it; absent if there are none and none are needed, and in lists */
    approvals?: Approvals;
    /** The actions that the caller cannot take, with reasons; absent in lists */
    refusals?: ReviewRefusals;
    /** Whether `from` is the standing branch of an agent's memory. The review then covers it up to `commit`, whatever its head is, and a reviewer who closes it reverts its rows. */
    standing: boolean;
    /** An open review that undoes this one, among the newest 200; absent in lists */
    undoing?: string;
}

/** A comment on a review. */
export interface ReviewComment {
    /** The comment, in plain text */
    message: string;
    /** The id of the row or group that it refers to */
    change?: string;
    /** The `fromCommit` that you have read, for `lastReview` */
    ifFrom?: string;
    /** The `intoCommit` that you have read */
    ifInto?: string;
}

/** A conflict, and the resolution that applies to its current values. */
export interface ReviewConflict {
    conflict: Conflict;
    resolution?: ReviewResolution;
}

/** A page of the conflicts of a review. */
export interface ReviewConflictPage {
    graph: string;
    fromCommit: string;
    intoCommit: string;
    conflicts: ReviewConflict[];
    /** The number of all conflicts, with and without a resolution */
    total: number;
    /** The position of the next page, empty on the last one */
    next?: string;
}

/** What the merge of a review would do now, with its resolutions. */
export interface ReviewEffect {
    /** The newest merged commit of `from` */
    fromCommit: string;
    /** The head of `into` */
    intoCommit: string;
    /** A digest of the changes and the stored resolutions */
    resolutions: string;
    /** These three as `RESOLUTIONS.FROM.INTO`, for the option `--if-version` of commands and `if_version` in Python */
    version: string;
    /** The numbers of rows that queries read differently afterwards, by type */
    counts: Record<string, Counts>;
    /** The number of nodes and relationships that were deleted and created again with the same element id and equal values. They are merged too, but are not in `counts`. */
    recreated: number;
    /** The number of conflicts without a resolution that applies */
    openConflicts: number;
    /** Why the merge would be rejected otherwise */
    violations: Violation[];
    /** Checks of `into` that have rows on the result, or cannot run on it */
    failedChecks: string[];
    /** Why some of `failedChecks` could not run, by name */
    checksNotRun: Record<string, string>;
    /** Checks that the merge adds, alters or removes, or whose names or search indexes it changes */
    changedChecks: string[];
    /** Why the protection of `into` does not let the caller merge */
    objection?: string;
    /** How the merge changes the schema */
    schema: SchemaChange[];
    /** How the merge changes what later imports or migrations do, one sentence for each change */
    datasets: string[];
    /** Whether `datasets` has more than the routine of a release */
    datasetWarning: boolean;
    /** Names of the graph's queries that run now, and would fail after the merge */
    brokenQueries: string[];
    /** The first 100 branches besides `from`, live or deleted, whose commits the merge brings */
    otherBranches: string[];
    /** The number of all such branches */
    otherBranchCount: number;
    /** Why commits of another owner block the merge, unless an administrator gives a reason */
    foreignCommits?: string;
    /** The changes whose nodes `into` has changed since they were written; absent if there are none */
    stale?: StaleChanges;
    /** Present if the caller may not read the graph's hidden properties. The counts are then those of the branch itself, and conflicts, violations, stale changes, digests and changes of the schema are left out. */
    masked?: boolean;
}

/** One change of a memory, with its whole texts. */
export interface ReviewEntry {
    kind: "fact" | "link" | "entity";
    /** The heading under which it is listed: an entity, or why it comes first. Entries with one heading follow each other. */
    heading: string;
    /** The text after the change; absent if it is deleted */
    text?: string;
    /** The texts that it replaces or deletes */
    before: string[];
    /** The entities of a fact, after the change or before its deletion */
    about: string[];
    scope?: string;
    when?: string;
    pinned: boolean;
    /** Whatever else it changes, a sentence each */
    notes: string[];
    /** Why it needs a closer look, a sentence each */
    warnings: string[];
    /** Whether the caller can `erase` it when leaving it out */
    erasable: boolean;
}

/** One entry of a review's timeline. */
export interface ReviewEvent {
    review: string;
    /** Its position, from 1 */
    id: number;
    kind: "opened" | "commits-added" | "retitled" | "comment" | "changes-requested" | "resubmitted" | "left-out" | "conflict-resolved" | "approved" | "rejected" | "closed" | "merged" | "undone";
    actor: string;
    at: string;
    /** Whether its actor could merge or reject the review. Only such texts reach agents. */
    byReviewer: boolean;
    /** A comment or reason, as unescaped plain text; for `retitled`, the former title */
    text?: string;
    /** The commit of the branch that its actor had read, or that of the merge */
    commit?: string;
    /** The id of the row or group that a comment refers to */
    change?: string;
    /** The number of the rows or conflicts that it concerns */
    count: number;
    /** The first of them, an escaped line each; none after an erasure in the graph */
    changes: string[];
    /** The same changes as structured data */
    quotes: ChangeQuote[];
    /** The review that undoes this one; for `opened`, the one that this undoes */
    related?: string;
    /** Who has removed its text */
    redactedBy?: string;
}

/** What reviewers have told the caller, who has not answered it. */
export interface ReviewFeedback {
    /** The first 20; those of open reviews come first */
    events: ReviewEvent[];
    /** The number of all, at most 200 */
    total: number;
}

/** A page of reviews, newest first. `next` is the position of the next page. */
export interface ReviewPage {
    graph: string;
    reviews: Review[];
    next?: string;
}

/** Why the caller's rights or the state of the review rule out an action; absent if they do not. A request can still fail for its arguments. */
export interface ReviewRefusals {
    /** Absent if an administrator's reason would allow it. Without an `effect`, it covers only the rights. */
    merge?: string;
    approve?: string;
    /** Applies to requesting changes, resolving conflicts and adding newer facts */
    resolve?: string;
    leaveOut?: string;
    close?: string;
    resubmit?: string;
    comment?: string;
    redact?: string;
    undo?: string;
}

/** The resolution of a conflict. */
export interface ReviewResolution {
    /** `ours`, `theirs`, `base`, `sum` or `value` */
    take: "ours" | "theirs" | "base" | "sum" | "value";
    /** The value instead of a side */
    value?: Json;
    actor: string;
    at: string;
}

/** A revoked key. */
export interface RevokedKey {
    id: string;
    name: string;
}

/** A revoked token. */
export interface RevokedToken {
    id: string;
    name: string;
    /** Servers that did not confirm the revocation. They reject the token after `token-cache-grace` at the latest. */
    unconfirmed?: string[];
}

/** One row of a mutation. A node row has a `type`. A relationship row has an `edge`, and the keys of its ends in `from` and `to`. */
export interface Row {
    /** The operation; default: `merge` for types with a key, else `insert`. `upsert` replaces the whole row. */
    op?: "insert" | "upsert" | "merge" | "update" | "delete";
    type?: string;
    /** The relationship type; `Source:TYPE:Target` if it connects several pairs of node types */
    edge?: string;
    id?: string;
    /** The key of the source node. A composite key is an array. */
    from?: Json;
    /** The key of the target node. A composite key is an array. */
    to?: Json;
    /** The write is rejected if another commit changed the row since */
    ifVersion?: string;
    /** The properties. To delete a node, those of its key. */
    data?: Record<string, Json>;
    /** Only in a mutation, with `update` or `delete`: changes all rows of the type that have these values */
    where?: Record<string, Json>;
}

/** Rows that cannot be loaded as they are, and what happens to them. */
export interface RowProblem {
    kind: "REPEATED_KEY" | "CREATED_NODE" | "NO_NODE" | "NO_END" | "NO_KEY" | "NUMBERED_ROWS" | "UNCLEAR_NUMBER" | "MIXED_CURRENCIES" | "NOT_FINITE" | "TRIMMED_KEY" | "POSSIBLE_REFERENCE" | "POSSIBLE_NODES" | "SHORT_ROW" | "DROPPED_EDGE" | "UNCLEAR_DATE" | "ODD_NUMBER" | "ODD_DATE" | "NO_HEADER" | "UNCLEAR_HEADER" | "BAD_ROW" | "SEVERAL_LABELS" | "UNDIRECTED" | "MARKUP";
    /** The names of the files */
    table: string;
    /** The column, or the columns of a key */
    column: string;
    /** The type whose key the column has; for numbers in doubt the type of the property */
    type: string;
    /** The number of rows */
    rows: number;
    /** The number of nodes that these rows refer to and that get only a key */
    created: number;
    /** Some values, each with its place */
    examples: string[];
}

/** A run of one query of a .gq file, which is not stored. */
export interface RunGq {
    file: GqFile;
    /** The name of the query; optional if the file has only one */
    name?: string;
    /** JSON values, which take the declared types. A string is accepted for every type. */
    parameters?: Record<string, Json>;
    /** The view to read, or the branch to change. Default: `main`. */
    at?: string;
    /** The query fails with `behind` when its result cannot contain this commit, and with `commit_not_found` when the graph does not have it */
    minCommit?: string;
    timeoutMs?: number;
    maxRows?: number;
    /** The message of the commit of a mutation */
    message?: string;
    /** Names the run, so that it can be cancelled */
    id?: string;
    /** Whether it first waits, at most for its timeout, until the vectors of `@embed` are computed */
    waitForVectors?: boolean;
}

/** A run of a stored query. */
export interface RunStoredQuery {
    /** JSON values, which take the declared types. A string is accepted for every type. */
    parameters?: Record<string, Json>;
    /** The view to read, or the branch to change. Default: `main`. */
    at?: string;
    /** The view whose text of the query runs. Default: `at`. A token that is limited to queries always runs the text of `main`. */
    definedAt?: string;
    /** The query fails with `behind` when its result cannot contain this commit, and with `commit_not_found` when the graph does not have it */
    minCommit?: string;
    timeoutMs?: number;
    maxRows?: number;
    /** The message of the commit of a mutation */
    message?: string;
    /** Names the run, so that it can be cancelled */
    id?: string;
    /** Whether it first waits, at most for its timeout, until the vectors of `@embed` are computed */
    waitForVectors?: boolean;
    /** As in a query */
    minSourcePosition?: string;
}

/** The open transactions, the oldest first. A query outside a session is one. */
export interface RunningQueries {
    queries: RunningQuery[];
}

/** A transaction. */
export interface RunningQuery {
    id: string;
    /** The graph's name; absent when the graph was deleted */
    graph?: string;
    /** The first 1,000 characters of its running statement; empty between two */
    cypher: string;
    since: string;
    /** The branch that it changes; absent while it only reads */
    changes?: string;
    actor: string;
    /** The time since its last statement; 0 during one */
    idleMs: number;
    locks: number;
    /** The ids of the transactions that hold the lock it waits for */
    waitsFor: string[];
}

/** A query of the graph. Each of its parameters needs a type, a value, or both. */
export interface SaveStoredQuery {
    /** A query that writes if and only if its kind is `mutation` */
    cypher: string;
    /** JSON values; `{"$date": "2026-01-31"}` is a date. That of a parameter with a type is its default; the others are constants. */
    parameters?: Record<string, Json>;
    /** The parameters that a caller gives, with their types in the schema language, such as `[String]?` */
    types?: Record<string, string>;
    /** `saved`: people and programs run it. `mutation`: the same for a query that writes. `watched`: reviews show how its result changes. `check`: it must have no rows, and a merge that gives it rows needs a reason. */
    kind?: "saved" | "watched" | "check" | "mutation";
    description?: string;
}

/** An action that runs regularly. */
export interface Schedule {
    graph: string;
    name: string;
    action: string;
    branch?: string;
    everyMs?: number;
    cron?: string;
    timeZone?: string;
    paused: boolean;
    /** The time of the next run; absent while it is paused */
    nextAt?: string;
    /** The number of consecutive failures; ten pause the schedule */
    failures: number;
    actor: string;
    lastOperation?: Operation;
}

/** The schedules of a graph. */
export interface Schedules {
    schedules: Schedule[];
}

/** A graph's schema at a commit. */
export interface Schema {
    graph: string;
    branch: string;
    commit: string;
    version: number;
    /** The schema in the schema language */
    text: string;
    /** Whether the graph takes any labels and properties. Then `nodes` and `edges` are what its entities look like, if `counts` was requested: each label, and each relationship type between two first labels. */
    open: boolean;
    /** Whether it has a full-text index or vectors, so a search needs no scan */
    searchable: boolean;
    /** By label or relationship type, the property that gives its captions: the one in the rules of the graph, or else a conventional one such as `name` */
    captions: Record<string, string>;
    nodes: NodeType[];
    edges: EdgeType[];
    /** The number of nodes or relationships by type */
    counts?: Record<string, number>;
}

/** The `hedgerow schema` command that would allow a rejected write. Validators know only the schema, so the command appears in a message when a caller {@linkplain #addressed names the graph}. */
export interface SchemaAdvice {
    /** `add-property`, `add-relationship` or `relax` */
    command: string;
    /** Its first argument, such as `shop@next` */
    graph?: string;
    /** The others */
    arguments: string[];
}

/** One change of the schema. */
export interface SchemaChange {
    /** `add`, `change` or `remove` */
    kind: "add" | "change" | "remove";
    /** As in the plan of a schema */
    change: string;
    /** What it does to existing rows and queries */
    effect: string;
}

/** The migration of a branch to a schema. */
export interface SchemaPlan {
    graph: string;
    branch: string;
    /** The version that the branch follows */
    version: number;
    /** The version after the migration */
    result: number;
    /** The steps of the migration. Empty if nothing changes. */
    steps: string[];
    /** What the steps do to stored rows. Empty after a request to apply it. */
    details: SchemaPlanStep[];
    /** The first rows that prevent each step */
    refusals: Violation[];
    /** The stored queries of the branch that no longer work after it, each with its name as the place. They do not prevent it. Absent: none, or after a request to apply it. */
    brokenQueries?: Violation[];
    /** Executes the migration, after a request to apply it */
    operation?: Operation;
}

/** One step of a migration. */
export interface SchemaPlanStep {
    /** Its line in the plan */
    step: string;
    /** `checked` and `converting` steps read all rows first. After a `soft drop`, only earlier commits have the values, and after a `hard drop` none. */
    category: "additive" | "checked" | "converting" | "soft drop" | "hard drop";
    /** The number of rows that it reads, rewrites or hides */
    rows: number;
    /** The number of problems that prevent it */
    obstacles: number;
    /** False if there were too many rows to search all for obstacles */
    complete: boolean;
}

/** A node or a relationship, without its vectors. */
export interface SearchHit {
    node?: NodeCell;
    edge?: EdgeCell;
    /** The sum of weight / (60 + rank) over the rankings */
    score: number;
    /** The full-text rank, from 1; absent if the hit is not among the best matches */
    textRank?: number;
    /** The vector rank, from 1; absent if the hit is not among the nearest neighbors */
    vectorRank?: number;
    passage?: Passage;
}

/** A search by words and by meaning, in all full-text and vector indexes. */
export interface SearchRequest {
    /** Plain words or a question; it has no syntax. Only a search with a vector can do without. */
    text?: string;
    /** A branch, tag, commit or time. Default: `main`. */
    at?: string;
    /** Only nodes and relationships of these types, interfaces or labels */
    types?: string[];
    limit?: number;
    /** A vector to use instead of the embedding of the text */
    vector?: number[];
    /** Embeds the text for vector indexes without `@embed` */
    model?: string;
    /** The weight of the full-text ranking in the fusion; 0 disables it */
    textWeight?: number;
    /** The weight of the vector ranking in the fusion */
    vectorWeight?: number;
    /** Whether the search first waits, at most for its timeout, until no vector is missing */
    waitForVectors?: boolean;
    timeoutMs?: number;
}

/** The hits of a search, best first. */
export interface SearchResult {
    graph: string;
    at: string;
    commit: string;
    hits: SearchHit[];
    /** Rows whose vector is not computed yet. Only their words can find them. */
    missingVectors: number;
    /** Name the indexes that are missing or could not be searched */
    warnings: string[];
    source?: SourceFreshness;
}

/** The caller and its permissions. */
export interface Self {
    name: string;
    tenant: string;
    /** `write` includes `read`. `administer` includes both, and the deletion of graphs and the administration of tokens. Of a user, the highest on any graph. */
    right: "read" | "write" | "administer";
    graphs?: string[];
    branches?: string;
    queries?: string[];
    memoryOnly?: boolean;
    /** The memory scope to which the token is bound */
    scope?: string;
    /** Whether the token was given the right to read hidden properties */
    unmask?: boolean;
    /** Who has signed in, or owns the token */
    user?: string;
    /** The grants of that user */
    grants?: Grant[];
}

/** A session of a browser. */
export interface Session {
    expiresAt: string;
    /** The value of the header `Hedgerow-Session`; absent when the session ends */
    secret?: string;
}

/** A session, whose secret is sent like an access token. */
export interface SessionToken {
    token: string;
    expiresAt: string;
}

/** A request to sign in, with a one-time code, an access token, or the name and password of a user. */
export interface SignIn {
    code?: string;
    token?: string;
    user?: string;
    password?: string;
}

/** The secret of a sign-in link. */
export interface SignInCode {
    code: string;
}

/** What a client needs to sign a user of a tenant in. */
export interface SignInOptions {
    /** Whether the tenant has had users with a password */
    passwords: boolean;
    provider?: OidcClient;
}

/** The queries that a server has run since its start, by their text. */
export interface SlowQueries {
    queries: SlowQuery[];
    /** The position of the next page, empty on the last one */
    next?: string;
}

/** Queries with the same text. */
export interface SlowQuery {
    /** The graph's name; absent when it was deleted */
    graph?: string;
    /** The text, with `?` for each value */
    cypher: string;
    count: number;
    /** How many ended without a result, for example at their deadline */
    failures: number;
    /** The median duration in milliseconds */
    p50Ms: number;
    /** The 99th percentile of the duration in milliseconds */
    p99Ms: number;
    totalMs: number;
    /** The peak memory that one execution used for rows */
    memoryBytes: number;
    lastAt: string;
    plan: PlanStep[];
}

/** A database or directory that some types on a graph's main branch are synchronized with. */
export interface Source {
    graph: string;
    address: string;
    /** `clone` and `replica` have another graph as their source, and a replica pulls by itself */
    mode: "follow" | "refresh" | "clone" | "replica";
    /** Stale while a snapshot is pending; behind while the log is late or cannot be read; lost after the graph was deleted or restored, until the source is added again or removed */
    state: "fresh" | "stale" | "behind" | "paused" | "lost";
    /** Since when and why it is not fresh */
    behind?: SourcePeriod;
    where?: SourceFilter;
    quietMs: number;
    limitMs: number;
    allowProtected: boolean;
    log?: SourceLog;
    /** The last failure, even if the source has recovered. The code `migration_required` asks for the action `migrate`, and `confirmation_required` for `confirm`. */
    failure?: SourceFailure;
    /** The id of the latest rebuild or promotion */
    operation?: string;
    /** The types that the source owns */
    types: string[];
    notes: string[];
    /** What endangers the source, its graph or its database, and what to do */
    warnings: string[];
    /** The columns that the graph does not receive, as `schema.table.column` */
    leftOut: string[];
    /** Rows that are left out, by table and key */
    skipped: string[];
    /** The last 100 times in which it was not fresh, oldest first */
    history: SourcePeriod[];
    /** The result of the last one */
    verification?: SourceVerification;
    /** The table mapping; only in a response about one source */
    mapping?: Record<string, Json>[];
}

/** The graphs whose sources share an address and its password. */
export interface SourceConnection {
    address: string;
    graphs: string[];
}

/** A failure of a source, with the rows that break a rule. */
export interface SourceFailure {
    at: string;
    code: string;
    detail: string;
    rows: Violation[];
}

/** Restricts every table that has the column to the rows with this value. */
export interface SourceFilter {
    column: string;
    value: string;
}

/** How far an answer from main is behind the graph's source. */
export interface SourceFreshness {
    /** That of the source; also `behind` if a release hides its commits */
    state: "fresh" | "stale" | "behind" | "paused" | "lost";
    /** The answer has every transaction before this position of the log. Absent if no log continues the graph */
    position?: string;
    /** How long changes have been missing; 0 while it is fresh, which allows the log to be 5 seconds late */
    lagMs: number;
    /** Why it is not fresh */
    reason?: string;
}

/** The change log of a followed source. */
export interface SourceLog {
    /** The log subscription, shared by the sources with the same address; in PostgreSQL the name of the replication slot */
    slot: string;
    /** Main has every transaction before it */
    position?: string;
    /** The size of the log that the database retains for the slot */
    retainedBytes: number;
}

/** Sources by the name of their graph. `next` is the position of the next page. */
export interface SourcePage {
    sources: Source[];
    next?: string;
}

/** The parameters of the `source.json` of a directory. With `where` or `allRows`, the request names one graph, and creates it if it does not exist. */
export interface SourceParameters {
    /** Replaces that of the file */
    address?: string;
    /** The database password, for the graphs whose source changes; stored encrypted, and never returned. Default: that of the other sources with the address */
    password?: string;
    /** The graph's value of the file's `tenantColumn`. Default: each graph keeps its own, and one without a source gets none */
    where?: SourceFilter;
    /** Whether the graph gets the source of a file without a `tenantColumn` */
    allRows?: boolean;
    /** Whether graphs may receive more than before, and lose properties and annotations */
    confirm?: boolean;
}

/** A time in which a graph was behind its source. It has no end while it lasts. */
export interface SourcePeriod {
    since: string;
    until?: string;
    reason: string;
}

/** What a source would become. */
export interface SourcePlan {
    mode: string;
    mapping: Record<string, Json>[];
    /** The proposed schema; absent if there are problems */
    schema?: string;
    /** Guesses and omissions */
    notes: string[];
    problems: Violation[];
}

/** What a source reads. */
export interface SourceUpstream {
    /** `postgresql://USER@HOST/DATABASE`, `jdbc:DRIVER://USER@HOST:PORT/DATABASE`, `dynamodb://TABLE`, `s3://BUCKET/PREFIX`, or a directory of the server */
    address: string;
    /** The database password; stored encrypted, and never returned. Default: that of the other sources with this address */
    password?: string;
    /** Whether to follow the change log or refresh from snapshots; default: `follow` for PostgreSQL and DynamoDB */
    mode?: "follow" | "refresh";
    /** Names or patterns such as `public.*`. Default: all */
    tables?: string[];
    /** An edited mapping from a plan, instead of `tables` */
    mapping?: Record<string, Json>[];
    where?: SourceFilter;
}

/** A comparison of a graph with one snapshot of its source. */
export interface SourceVerification {
    at: string;
    /** By type, the rows that the repair has inserted, updated and deleted; empty if the graph was equal */
    differences: Record<string, Counts>;
}

/** A part of a word diff. */
export interface Span {
    op: "keep" | "insert" | "delete";
    text: string;
}

/** A change that was written before the target changed its node, its relationship, or an end of that. */
export interface StaleChange {
    /** The id of its row, to comment on it or leave it out */
    id: string;
    /** What the review does */
    change: ChangeQuote;
    /** What the target has done to those rows since, with the old and the new values */
    onTarget: ChangeQuote[];
    /** Both, formatted for a terminal */
    text: string;
}

/** The stale changes of a review. No rule merges it, and its digest covers which they are. */
export interface StaleChanges {
    /** The number of them, at most 10,000 */
    total: number;
    /** False if there can be more than `total`; `summary` says why */
    complete: boolean;
    /** Their number and meaning, as a sentence */
    summary: string;
    /** The first 100 */
    changes: StaleChange[];
}

/** An export that the server writes. */
export interface StartExport {
    /** An empty directory of the server, or `s3://BUCKET/PREFIX`, that its operator has allowed */
    to: string;
    /** A branch, tag, commit or time; default: `main` */
    at?: string;
    /** `parquet`, which is the default, or `csv` */
    format?: string;
}

/** Tasks that are queued together, or not at all. */
export interface StartOperations {
    tasks: Task[];
}

/** A statement of a transaction. */
export interface Statement {
    /** 1 for the first. After a repeated or skipped number the transaction is rolled back, so that no statement counts twice. */
    number: number;
    cypher: string;
    parameters?: Record<string, Json>;
    timeoutMs?: number;
    maxRows?: number;
}

/** The time to run the query, and from request to response. */
export interface Statistics {
    rows: number;
    /** The time to run the query */
    executeMs: number;
    /** The time from the validated request to the response, with waits */
    totalMs: number;
}

/** A step with its state (`running`, `done` or `failed`) and duration. */
export interface Step {
    name: string;
    state: "running" | "done" | "failed";
    startedAt?: string;
    endedAt?: string;
    ms?: number;
}

/** A stored query: one that belongs to a graph and is versioned with its branches. A token that is limited to queries sees neither texts nor constants. */
export interface StoredQuery {
    name: string;
    /** `saved`: people and programs run it. `mutation`: the same for a query that writes. `watched`: reviews show how its result changes. `check`: it must have no rows, and a merge that gives it rows needs a reason. */
    kind: "saved" | "watched" | "check" | "mutation";
    /** Its text, if that is Cypher */
    cypher?: string;
    /** Its text, if that is a declaration of a .gq file, in edition 2 */
    gq?: string;
    /** The defaults of parameters with a type, and the constant values of the others */
    parameters: Record<string, Json>;
    /** The parameters that a caller gives, with their types in the schema language. Absent: none. */
    types?: Record<string, string>;
    description?: string;
    /** The commit that saved it */
    commit: string;
}

/** Queries at a commit, ordered by name. `next` is the position of the next page. */
export interface StoredQueryPage {
    graph: string;
    commit: string;
    queries: StoredQuery[];
    next?: string;
}

/** A permanent name for a commit. It can be read wherever a branch can. */
export interface Tag {
    graph: string;
    name: string;
    commit: string;
    createdAt: string;
    actor: string;
    message: string;
}

/** A page of tags. `next` is the position of the next page, empty on the last one. */
export interface TagPage {
    graph: string;
    tags: Tag[];
    next?: string;
}

/** An object on which the operation works. */
export interface Target {
    kind: string;
    id: string;
    mode: "exclusive" | "shared";
    /** The name of the graph, while it exists or can be undeleted */
    name?: string;
}

/** An action that runs as an operation. */
export interface Task {
    /** The name by which other tasks of the request refer to it; default: the action */
    name?: string;
    action: string;
    graph: string;
    branch?: string;
    /** Tasks, or ids of operations, that must end first */
    runsAfter?: string[];
    /** Tasks, or ids of operations, that must succeed first */
    dependsOn?: string[];
    /** How long it waits for these before it fails */
    maxWaitMs?: number;
}

/** A namespace of graphs and tokens. */
export interface Tenant {
    name: string;
    graphs: number;
    /** The secret of a new administrator. Only the first response to the request contains it. */
    token?: string;
}

/** A page of tenants. `next` is the position of the next page, empty on the last one. */
export interface TenantPage {
    tenants: Tenant[];
    next?: string;
}

/** A class of cells, with the limits of the graphs in them. */
export interface Tier {
    name: string;
    /** The maximum number of graphs in one cell */
    slots: number;
    /** The maximum size of one graph on disk, with its history; absent for no limit */
    graphBytes?: number;
    /** The working memory of one token on one server; absent for the limit of the server */
    queryBytes?: number;
    /** The tenants that may create graphs in it; absent for all. Only the operator sees them. */
    tenants?: string[];
}

/** All tiers, by name. */
export interface Tiers {
    tiers: Tier[];
}

/** An access token. */
export interface Token {
    id: string;
    /** The secret. Only the first response to the request contains it. */
    token?: string;
    /** The actor of its commits: `USER via NAME` if a user owns it, and with the suffix `.scope-DIGEST` if it is bound */
    name: string;
    tenant: string;
    /** `write` includes `read`. `administer` includes both, and the deletion of graphs and the administration of tokens. */
    right: "read" | "write" | "administer";
    /** The graphs that the token sees, as far as they exist. Absent: all graphs. */
    graphs?: string[];
    branches?: string;
    /** The stored queries to which the token is limited. Absent: it is not limited. */
    queries?: string[];
    /** Whether it can only use its graph as a memory. Absent: it is not limited. */
    memoryOnly?: boolean;
    /** The scope of that memory to which it is bound */
    scope?: string;
    /** Whether it was given the right to read hidden properties */
    unmask?: boolean;
    issuer: string;
    createdAt: string;
    expiresAt?: string;
    /** Present if the token has come from a backup, and is not resumed yet */
    suspended?: boolean;
}

/** A page of tokens. `next` is the position of the next page, empty on the last one. */
export interface TokenPage {
    tokens: Token[];
    next?: string;
}

/** A transaction. */
export interface Transaction {
    id: string;
    /** For the paths of its further requests, because the name can pass to another graph */
    graphId: string;
    /** Its commit; absent before that, and if it has changed nothing */
    commit?: string;
}

/** The number of graphs that would move from one cell to another. */
export interface Transfer {
    source: string;
    destination: string;
    graphs: number;
}

/** A branch in a tree. */
export interface TreeEntry {
    name: string;
    /** Its head; absent if it was deleted while the tree was read */
    commit?: string;
    parent?: string;
    protected: boolean;
    /** The number of its forks and of theirs, which are the next entries */
    descendants: number;
    /** The number of forks from the root of the tree to it */
    depth: number;
    /** Its column in a drawing, less than 20. It is that of its parent for a fork that continues a long line, and otherwise one more. */
    indent: number;
}

/** A request to undelete a graph. */
export interface UndeleteGraph {
    /** The name of the restored graph; default: its former name */
    name?: string;
}

/** A request to unify the duplicates of a merge. */
export interface Unify {
    /** The merged branch, which gets the commit */
    from: string;
    /** The target branch; default: `main` */
    into?: string;
    message?: string;
}

/** What a graph, or a tenant, used on one day. */
export interface Usage {
    /** The date in UTC, such as `2030-01-31` */
    day: string;
    tenant: string;
    /** Absent in the sum of a tenant */
    graphId?: string;
    /** Its latest name; absent in the sum of a tenant */
    graph?: string;
    /** Authorized REST requests for the graph, and Bolt statements */
    requests: number;
    /** The time for which they held a CPU slot */
    executionMs: number;
    /** Inserted, updated and deleted on any branch */
    rowsWritten: number;
    /** The day's last estimate of the size on disk, with history, on one server */
    storedBytes: number;
}

/** A page of a usage report, ordered by day, tenant and graph id. */
export interface UsagePage {
    usage: Usage[];
    next?: string;
}

/** A person or service that signs in. The policy gives it its grants. */
export interface User {
    id: string;
    name: string;
    /** The URL of the identity provider; absent for a user with a password */
    issuer?: string;
    /** The groups that the provider reported last */
    groups: string[];
    disabled: boolean;
    createdAt: string;
    /** The time of the last sign-in, accurate to a day */
    signedInAt?: string;
    /** Present if the user has come from a backup, and is not resumed yet */
    suspended?: boolean;
}

/** A page of users, ordered by name. `next` is the position of the next page. */
export interface UserPage {
    users: User[];
    next?: string;
}

/** A rule that grants one user actions. */
export interface UserRule {
    user: string;
    actions: string[];
    /** Names or patterns */
    graphs: string[];
    /** Names or patterns of the branches that the user may change; default: all */
    branches?: string[];
}

/** A value and its frequency in a column. */
export interface ValueCount {
    /** `text` for a string, which has no quotes */
    kind: "text" | "value";
    /** The value, truncated with an ellipsis after 300 characters */
    text: string;
    rows: number;
    /** Whether it is at least ten times less frequent than the column's typical value */
    rare: boolean;
    /** The id of the first row with a rare value, or of a largest change; absent if the review is too large to select rows */
    change?: string;
}

/** Who wrote a value. The author, commit, time and message are absent if they are unknown. */
export interface ValueOrigin {
    /** `entity` stands for the creation or deletion of the node or relationship */
    kind: "entity" | "label" | "property";
    /** The name of the label or property; empty for the entity */
    name: string;
    /** The value of a property in short, safe to print */
    text?: string;
    /** The actor of the commit, or who entered the value to resolve a conflict */
    author?: string;
    /** The commit that wrote the value. Its branch may have been deleted. */
    commit?: string;
    at?: string;
    /** The first line of its message, cut to 72 characters */
    message?: string;
    /** The last merge that brought the value */
    merge?: string;
    /** The last review that the value passed on its way */
    review?: string;
}

/** The versions of the server and its parts. */
export interface Version {
    version: string;
    java: string;
    /** The storage engine */
    storage: string;
    startedAt: string;
}

/** One problem in an input. */
export interface Violation {
    /** The position as the user knows it: `file:line:column`, `row 12`, a property */
    place: string;
    /** What is wrong and what was expected, one sentence without a full stop */
    problem: string;
    /** What to do, or empty when the problem says it */
    fix?: string;
    /** The name of the property, if the problem is that of one value in a row */
    property?: string;
    /** The schema command that would allow the input */
    advice?: SchemaAdvice;
}

/** A volume: storage for the files of graphs. One instance at a time can attach it. */
export interface Volume {
    /** Absent while the usage is unknown, as `usedBytes` */
    sizeBytes?: number;
    usedBytes?: number;
    id: string;
    state: "available" | "attached" | "retired";
    zone: string;
    tier: string;
    graphs: number;
    slots: number;
    instance?: string;
    epoch: number;
    lastOperation?: Operation;
}

/** A page of volumes. */
export interface VolumePage {
    volumes: Volume[];
    /** The position of the next page, empty on the last one */
    next?: string;
    /** The cells that did not answer, so their volumes are missing */
    silentCells?: string[];
}

/** A copy of a volume at one moment. It can be used when its state is `completed`. */
export interface VolumeSnapshot {
    name: string;
    handle: string;
    state: string;
    createdAt: string;
}

/** A receiver of events. */
export interface Webhook {
    name: string;
    /** The scheme, host and port of the URL. The rest is hidden because it can contain a credential. */
    origin: string;
    events: string[];
    graph?: string;
    branch?: string;
    /** The key that verifies signatures; returned only when the webhook is created */
    secret?: string;
    /** The newest delivery */
    lastOperation?: Operation;
}

/** The webhooks of a tenant. */
export interface Webhooks {
    webhooks: Webhook[];
    /** The cells that did not answer, so their webhooks are missing */
    silentCells?: string[];
}

/** The result of a write: its commit and the changed rows. */
export interface WriteResult {
    graph: string;
    branch: string;
    commit: string;
    /** The numbers of inserted, changed and deleted rows by type */
    counts: Record<string, Counts>;
    /** Whether this is the first response to a repeated request */
    replayed: boolean;
    /** Whether this is a dry run. `commit` is then the head. */
    dryRun?: boolean;
    /** The changed rows, if the request asked for them. After a commit it is absent, and never partial, if they are more than 100,000 or do not fit into memory: read the diff of `commit` then */
    diff?: Change[];
    /** For a load, the number of rows read, also rows without a change */
    read?: number;
    /** For a merge, a revert and its dry run, what changes in the schema, including indexes and constraints */
    schema?: string[];
    /** For a revert to an earlier state and its dry run, what changes in the checks and stored queries */
    queries?: string[];
    /** For a load or an import, that the branch is now too large to query or may have duplicates, and what to do */
    warnings?: string[];
}
