openapi: 3.1.0
# Generated from features/api: ./hedgerow test server GeneratedFilesTest -Dgenerate
info:
  title: Hedgerow
  version: "1"
  summary: Typed, versioned property graphs with Cypher.
  description: "The endpoints of the REST API. Each response to a write has the graph, the branch, the new commit and the numbers of changed rows. Each response to a read has the commit that was read. A view of a graph is a branch (`main`), a commit (`co_…`) or an RFC 3339 time.\n\nA write with an `Idempotency-Key` can be repeated, and returns the first response. A key belongs to the token that sent it. An error is a problem (RFC 9457) with a `code` from a closed list.\n\nConcurrent requests, and the memory for bodies and responses, are limited for each token, each tenant and the server. After `overloaded` (503), try again after the seconds in `Retry-After`. HEAD works wherever GET does.\n\nLists are pages. `limit` is the maximum number of items, and `next` of a page is the `after` of the next request.\n\nOperations marked `x-stability: preview` are more likely to change. The changelog has the upgrade step for each change."
  license: {name: Apache-2.0, identifier: Apache-2.0}
servers:
  - url: http://127.0.0.1:7420
security:
  - token: []
tags:
  - {name: Graph, description: "Graphs as a whole."}
  - {name: Schema, description: "Schemas and their migrations."}
  - {name: Branch, description: "Branches, tags and commits."}
  - {name: Row, description: "Writes and reads of nodes and relationships."}
  - {name: Import, description: "Graphs that the server makes of files."}
  - {name: Query, description: "Cypher queries."}
  - {name: Transaction, description: "Transactions of several Cypher statements."}
  - {name: StoredQuery, description: "The queries that belong to a graph, and comparisons of their results."}
  - {name: Merge, description: "Three-way merges: of a branch, and to undo or repeat a commit."}
  - {name: Review, description: "Requests to merge a branch."}
  - {name: Memory, description: "An open graph as the memory of agents. A caller who may write an unprotected `main` does so. Every other writer has a standing branch, which follows `main` and is merged by reviews."}
  - {name: Release, description: "Which commit the readers of a branch see."}
  - {name: Operation, description: "Background operations and their events."}
  - {name: Automation, description: "Dependent operations, schedules and webhooks."}
  - {name: Source, description: "Databases and directories that graphs are synchronized with."}
  - {name: Storage, description: "What the store keeps: retention, compaction, erasure, deleted graphs."}
  - {name: Archive, description: "Exports, archived backups and hibernation."}
  - {name: Fleet, description: "Cells, tiers, placements, instances and volumes."}
  - {name: Cluster, description: "The members and the ranges of a cluster."}
  - {name: Access, description: "Tenants, access tokens and the sessions of browsers."}
  - {name: User, description: "Users, their policy and identity provider, and the audit log. Most of them need the right to administer all graphs."}
  - {name: Table, description: "The DynamoDB API and its access keys."}
  - {name: Server, description: "The server itself."}
  - {name: Console, description: "The console. All of its views are one page, which reads the path itself."}

paths:
  /v1/graphs:
    get:
      tags: [Graph]
      operationId: listGraphs
      description: "Lists the graphs that the token sees."
      parameters:
        - {name: match, in: query, description: "A pattern of names, in which `*` stands for any characters", schema: {type: string, maxLength: 100}}
        - {name: sort, in: query, description: "`attention` begins with graphs whose last operation failed, then with those that are behind their source, then with those whose readers are behind. `behind` and `size` begin with the largest, and `usage` with the most execution time in the last seven days. These orders look at all graphs, and can be some seconds old.", schema: {type: string, enum: [name, attention, behind, size, usage], default: name}}
        - {name: limit, in: query, description: "The maximum number of items", schema: {type: integer, minimum: 1, maximum: 1000, default: 100}}
        - {name: after, in: query, description: "`next` of the previous page", schema: {type: string}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/GraphPage"}}}}
        default: {$ref: "#/components/responses/problem"}
    post:
      tags: [Graph]
      operationId: createGraph
      description: "Creates a graph with its branch `main`."
      parameters:
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/CreateGraph"}}}}
      responses:
        "201": {description: Created, content: {"application/json": {schema: {$ref: "#/components/schemas/Graph"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}:
    get:
      tags: [Graph]
      operationId: showGraph
      description: "Shows a graph with its size, freshness and last operation."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/Graph"}}}}
        default: {$ref: "#/components/responses/problem"}
    delete:
      tags: [Graph]
      operationId: deleteGraph
      description: "Deletes a graph. It can be undeleted for seven days. The operation frees its memory, or erases it."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {name: purge, in: query, description: "Erase the graph permanently from all files, even if it is already deleted", schema: {type: boolean, default: false}}
        - {$ref: "#/components/parameters/idempotencyKey"}
      responses:
        "202": {description: "An operation does the work", content: {"application/json": {schema: {$ref: "#/components/schemas/Operation"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/rename:
    post:
      tags: [Graph]
      operationId: renameGraph
      description: "Renames a graph. Its id and history stay, and running reads continue."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/RenameGraph"}}}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/Graph"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/fork:
    post:
      tags: [Graph]
      operationId: forkGraph
      description: "Creates an independent graph with the schema and the rows of a view, as its first commit. It appears complete or not at all."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/Fork"}}}}
      responses:
        "200": {description: "With `Accept: text/event-stream` the response is a stream of `progress` events. The last event has the result (`written`) or is a `problem`.", content: {"application/json": {schema: {$ref: "#/components/schemas/WriteResult"}}, "text/event-stream": {schema: {$ref: "#/components/schemas/Progress"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/dump:
    get:
      tags: [Graph]
      operationId: dumpGraph
      description: "Writes the graph with its schemas, branches, tags, reviews, releases and all retained history, while writers continue. Requires the right to administer. If the dump fails, the last line is {@code {\"problem\": {…}}}. The lines are a header, pages with checksums, and a trailer."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
      responses:
        "200": {description: Success, content: {"application/x-ndjson": {schema: {type: object}}}}
        default: {$ref: "#/components/responses/problem"}
    put:
      tags: [Graph]
      operationId: loadDump
      description: "Creates a graph with this name from a dump, with a new id and the same commit ids. It appears complete or not at all. A corrupt or truncated dump is rejected with its position. Requires the right to administer all graphs."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody: {required: true, content: {"application/octet-stream": {schema: {type: string, contentMediaType: "application/octet-stream"}}}}
      responses:
        "201": {description: Created, content: {"application/json": {schema: {$ref: "#/components/schemas/Graph"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/usage:
    get:
      tags: [Graph]
      operationId: listUsage
      description: "Reports the daily usage of the graphs that the caller can read, including deleted ones, from all cells. It wakes no graph. Other members of a cluster add their counts within a minute. Days are kept for 400 days."
      parameters:
        - {name: match, in: query, description: "A pattern of graph names, in which `*` stands for any characters", schema: {type: string, maxLength: 100}}
        - {name: since, in: query, description: "The first day in UTC, such as `2030-01-01`. Default: the last day.", schema: {type: string}}
        - {name: until, in: query, description: "The last day. Default: today.", schema: {type: string}}
        - {name: by, in: query, description: "`tenant` adds up the matching graphs of each tenant", schema: {type: string, enum: [graph, tenant], default: graph}}
        - {name: allTenants, in: query, description: "Whether to report every tenant, which only the operator's administrators may", schema: {type: boolean, default: false}}
        - {name: limit, in: query, description: "The maximum number of items", schema: {type: integer, minimum: 1, maximum: 1000, default: 100}}
        - {name: after, in: query, description: "`next` of the previous page", schema: {type: string}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/UsagePage"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/schema:
    get:
      tags: [Schema]
      operationId: showSchema
      description: "Shows the schema of a view. `Accept: text/plain` gets only its text."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {name: at, in: query, description: "A view: a branch, a commit or a time. Default: `main`.", schema: {type: string}}
        - {name: counts, in: query, description: "Whether the answer has the number of nodes or relationships of each type, and for an open graph the types in use", schema: {type: boolean, default: false}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/Schema"}}, "text/plain": {schema: {type: string}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/schema/plan:
    post:
      tags: [Schema]
      operationId: planSchema
      description: "Plans the migration of a branch to a schema. Changes nothing."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/ChangeSchema"}}}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/SchemaPlan"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/schema/apply:
    post:
      tags: [Schema]
      operationId: applySchema
      description: "Migrates a branch to a schema, as an operation. One that only adds types and properties has ended with the response, unless it has to wait for another. Reads and writes continue. If the migration is impossible, the response is the problem `schema_invalid` with the reasons. The status is 200 if the branch already follows this schema."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/ChangeSchema"}}}}
      responses:
        "202": {description: "An operation does the work", content: {"application/json": {schema: {$ref: "#/components/schemas/SchemaPlan"}}}}
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/SchemaPlan"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/schema/plan:
    post:
      tags: [Schema]
      operationId: planSchemas
      description: "Plans a schema or a directory of migrations for many graphs, a page at a time, and groups them by plan. Changes nothing."
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/ChangeGraphs"}}}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/GraphPlans"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/schema/apply:
    post:
      tags: [Schema]
      operationId: applySchemas
      description: "Applies a schema, or a directory of migrations and stored queries, to all graphs whose names match, as one operation. Each graph gets each migration once. A graph that cannot be migrated does not stop the others, but the operation then fails. Its output has the numbers of graphs, and the failures by reason. After a failure or a cancellation, the same request continues."
      parameters:
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/ChangeGraphs"}}}}
      responses:
        "202": {description: "An operation does the work", content: {"application/json": {schema: {$ref: "#/components/schemas/Operation"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/branches:
    get:
      tags: [Branch]
      operationId: listBranches
      description: "Lists the branches, ordered by name."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {name: limit, in: query, description: "The maximum number of items", schema: {type: integer, minimum: 1, maximum: 1000, default: 100}}
        - {name: after, in: query, description: "`next` of the previous page", schema: {type: string}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/BranchPage"}}}}
        default: {$ref: "#/components/responses/problem"}
    post:
      tags: [Branch]
      operationId: createBranch
      description: "Creates a branch. No rows are copied."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/CreateBranch"}}}}
      responses:
        "201": {description: Created, content: {"application/json": {schema: {$ref: "#/components/schemas/Branch"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/branches/{branch}:
    get:
      tags: [Branch]
      operationId: showBranch
      description: "Shows a branch, with its relation to its parent."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {name: branch, in: path, required: true, schema: {type: string}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/Branch"}}}}
        default: {$ref: "#/components/responses/problem"}
    put:
      tags: [Branch]
      operationId: changeBranch
      description: "Protects or unprotects a branch. Only merged reviews and administrators can change a protected branch. Requires the right to administer."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {name: branch, in: path, required: true, schema: {type: string}}
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/ChangeBranch"}}}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/Branch"}}}}
        default: {$ref: "#/components/responses/problem"}
    delete:
      tags: [Branch]
      operationId: deleteBranch
      description: "Deletes a branch, and closes the reviews from and into it. Its forks keep their rows and history, and get its parent as theirs. The response has its last commit."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {name: branch, in: path, required: true, schema: {type: string}}
        - {$ref: "#/components/parameters/idempotencyKey"}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/Branch"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/branches/{branch}/tree:
    get:
      tags: [Branch]
      operationId: showBranchTree
      description: "Lists a branch with all its descendants, in one response. The tree of `main` has every branch. It compares no branches, so it is much cheaper than their list."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {name: branch, in: path, required: true, schema: {type: string}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/BranchTree"}}}}
        default: {$ref: "#/components/responses/problem"}
    delete:
      tags: [Branch]
      operationId: deleteBranchTree
      description: "Deletes a branch with all its descendants, but nothing unless the caller may delete each, and none is protected, standing or under review. A tree that does not fit into one transaction is deleted leaves first. An obstacle that arises meanwhile stops that, and the problem has the number of branches that are gone in `deleted`."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {name: branch, in: path, required: true, schema: {type: string}}
        - {$ref: "#/components/parameters/idempotencyKey"}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/DeletedTree"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/tags:
    get:
      tags: [Branch]
      operationId: listTags
      description: "Lists the tags, ordered by name."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {name: limit, in: query, description: "The maximum number of items", schema: {type: integer, minimum: 1, maximum: 1000, default: 100}}
        - {name: after, in: query, description: "`next` of the previous page", schema: {type: string}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/TagPage"}}}}
        default: {$ref: "#/components/responses/problem"}
    post:
      tags: [Branch]
      operationId: createTag
      description: "Names a commit. The tag keeps it readable, also beyond the retention and after its branch is deleted."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/CreateTag"}}}}
      responses:
        "201": {description: Created, content: {"application/json": {schema: {$ref: "#/components/schemas/Tag"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/tags/{tag}:
    delete:
      tags: [Branch]
      operationId: deleteTag
      description: "Deletes a tag. Requires the right to administer."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {name: tag, in: path, required: true, schema: {type: string}}
        - {$ref: "#/components/parameters/idempotencyKey"}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/DeletedTag"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/log:
    get:
      tags: [Branch]
      operationId: showLog
      description: "Lists the commits of a branch, newest first."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {name: "on", in: query, description: "A branch, tag, commit or time, at which the log ends. Default: `main`.", schema: {type: string}}
        - {name: limit, in: query, description: "The maximum number of items", schema: {type: integer, minimum: 1, maximum: 1000, default: 100}}
        - {name: after, in: query, description: "`next` of the previous page", schema: {type: string}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/CommitPage"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/revert-to:
    post:
      tags: [Branch]
      operationId: revertTo
      description: "Reverts a branch to the nodes and relationships that it had at a commit or time, as one new commit. Later commits stay in the history, and the branch keeps its schema: properties that were added since then get their default. During a large revert, other writers of the branch are rejected with `locked`. If no row differs, the response has the head. A client that disconnects from its events cancels it."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/RevertTo"}}}}
      responses:
        "200": {description: "With `Accept: text/event-stream` the response is a stream of `progress` events. The last event has the result (`written`) or is a `problem`.", content: {"application/json": {schema: {$ref: "#/components/schemas/WriteResult"}}, "text/event-stream": {schema: {$ref: "#/components/schemas/Progress"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/mutate:
    post:
      tags: [Row]
      operationId: mutate
      description: "Inserts, updates and deletes rows in one commit. If one row is invalid, nothing is written."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {name: id, in: query, description: "Lists it among the running queries, where it can be cancelled until its commit begins", schema: {type: string, minLength: 1, maxLength: 64}}
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/Mutate"}}}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/WriteResult"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/load:
    post:
      tags: [Row]
      operationId: load
      description: "Loads files in one commit. If one row is invalid, nothing is written. In a form, the fields `node`, `edge` and `rows` describe the files, and the parts `file` contain them. The file names connect both:\n\n    curl -F node=Airport=airports.csv -F edge=Route=flights.csv:from=origin,to=destination,flights=count \\\n         -F file=@airports.csv -F file=@flights.csv http://127.0.0.1:7420/v1/graphs/flights/load\n\nIn an open graph, the type of a table is a label, or `Source:TYPE:Target`, and the counts are by label.\n\nWith NDJSON, the body contains the rows, and the fields are query parameters.\n\n`mode` applies to rows without an `op`. With `merge`, the default, missing properties keep their values. `replace` writes whole rows. `insert` rejects rows that exist. `sync` merges, and deletes the rows that the load does not contain, for each type in the load. Two rows for one node or relationship are rejected. With `dryRun=true` nothing is written, and `diff` lists the first 1,000 changes."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {name: "on", in: query, description: "A branch. Default: `main`.", schema: {type: string}}
        - {name: message, in: query, schema: {type: string, maxLength: 4096}}
        - {name: mode, in: query, schema: {type: string, enum: [merge, replace, insert, sync], default: merge}}
        - {name: dryRun, in: query, schema: {type: boolean, default: false}}
        - {name: timeZone, in: query, description: "The time zone of the times without an offset, such as `Europe/Berlin` or `UTC`. Default: such times are rejected.", schema: {type: string}}
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody: {required: true, content: {"multipart/form-data": {schema: {$ref: "#/components/schemas/LoadForm"}}, "application/x-ndjson": {schema: {$ref: "#/components/schemas/Row"}}}}
      responses:
        "200": {description: "With `Accept: text/event-stream` the response is a stream of `progress` events. The last event has the result (`written`) or is a `problem`.", content: {"application/json": {schema: {$ref: "#/components/schemas/WriteResult"}}, "text/event-stream": {schema: {$ref: "#/components/schemas/Progress"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/nodes/{type}/{key}:
    get:
      tags: [Row]
      operationId: showNode
      description: "Reads a node by its key."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {name: type, in: path, required: true, schema: {type: string}}
        - {name: key, in: path, required: true, description: "The key as a string. A composite key is a JSON array. Nodes of a type without a key have generated ids.", schema: {type: string}}
        - {name: at, in: query, description: "A view: a branch, a commit or a time. Default: `main`.", schema: {type: string}}
        - {name: numbers, in: query, description: "`safe` writes integers above 2^53 as strings", schema: {type: string, enum: [plain, safe]}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/NodeAt"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/nodes/{type}/{key}/history:
    get:
      tags: [Row]
      operationId: nodeHistory
      description: "Lists the commits that changed a node, newest first, each with the node before and after it."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {name: type, in: path, required: true, schema: {type: string}}
        - {name: key, in: path, required: true, description: "The node's key as a string. A composite key is a JSON array.", schema: {type: string}}
        - {name: "on", in: query, description: "A branch, tag, commit or time, at which the history ends. Default: `main`.", schema: {type: string}}
        - {name: limit, in: query, description: "The maximum number of items", schema: {type: integer, minimum: 1, maximum: 1000, default: 100}}
        - {name: after, in: query, description: "`next` of the previous page", schema: {type: string}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/NodeHistory"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/relationships/{type}/history:
    get:
      tags: [Row]
      operationId: relationshipHistory
      description: "Lists the commits that changed a relationship, newest first."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {name: type, in: path, required: true, schema: {type: string}}
        - {name: from, in: query, required: true, description: "The key of its source", schema: {type: string}}
        - {name: to, in: query, required: true, description: "The key of its target", schema: {type: string}}
        - {name: key, in: query, description: "The key or element id of one of several relationships between the same nodes", schema: {type: string}}
        - {name: "on", in: query, description: "A branch, tag, commit or time that has the relationship. Default: `main`.", schema: {type: string}}
        - {name: limit, in: query, description: "The maximum number of items", schema: {type: integer, minimum: 1, maximum: 1000, default: 100}}
        - {name: after, in: query, description: "`next` of the previous page", schema: {type: string}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/NodeHistory"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/blame:
    get:
      tags: [Row]
      operationId: blame
      description: "Shows the author, commit and review of each value of a node or relationship."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {name: type, in: query, required: true, description: "A node type, label or relationship type", schema: {type: string}}
        - {name: key, in: query, description: "The key of a node, or the key or element id of one of several relationships between the same nodes", schema: {type: string}}
        - {name: from, in: query, description: "For a relationship, the key of its source", schema: {type: string}}
        - {name: to, in: query, description: "For a relationship, the key of its target", schema: {type: string}}
        - {name: at, in: query, description: "A branch, tag, commit or time. Default: `main`.", schema: {type: string}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/Blame"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/find:
    post:
      tags: [Row]
      operationId: find
      description: "Finds nodes or relationships of a type, or nodes of all types of an interface, by the values of properties. The rows are ordered by key. The search reads the store, at any view. An index over some of the properties makes it fast."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {name: numbers, in: query, description: "`safe` writes integers above 2^53 as strings", schema: {type: string, enum: [plain, safe]}}
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/FindRequest"}}}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/Found"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/search:
    post:
      tags: [Row]
      operationId: search
      description: "Searches nodes and relationships by words and by meaning, at any view. All full-text indexes give one ranking, the vector indexes another, and reciprocal rank fusion combines them. A graph without such an index is an invalid request."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {name: numbers, in: query, description: "`safe` writes integers above 2^53 as strings", schema: {type: string, enum: [plain, safe]}}
        - {name: values, in: query, description: "`typed` names the types of dates, decimals and other values. `packed` does too, and streams rows as batches of columns.", schema: {type: string, enum: [plain, typed, packed], default: plain}}
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/SearchRequest"}}}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/SearchResult"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/diff:
    get:
      tags: [Row]
      operationId: diff
      description: "Lists the rows that differ between two views."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {name: from, in: query, required: true, description: "The first version: a branch, tag, commit or time", schema: {type: string}}
        - {name: to, in: query, description: "The second version; default: `main`", schema: {type: string}}
        - {name: mergeBase, in: query, description: "Whether the first version is the merge base of the branches `from` and `to`, so that only the changes of `to` are listed", schema: {type: boolean, default: false}}
        - {name: type, in: query, description: "Lists only rows of this node or relationship type", schema: {type: string}}
        - {name: op, in: query, description: "Lists only changes of this kind", schema: {type: string, enum: [insert, update, delete]}}
        - {name: limit, in: query, description: "The maximum number of listed changes", schema: {type: integer, minimum: 0, maximum: 10000, default: 100}}
        - {name: after, in: query, description: "`next` of the previous page", schema: {type: string}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/Diff"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/feed:
    get:
      tags: [Row]
      operationId: feed
      description: "Lists the commits of a branch after a position, oldest first, with their schema changes and changed rows. `after` is a commit or the `next` of a page; without it, the feed starts at the first commit. A page ends after `limit` commits, `maxRows` rows or about 4 MiB (at most 0.5% of the server's heap). A commit that does not fit continues on the next page.\n\nA position that the branch does not contain fails with `commit_not_found`, and one whose next rows are no longer kept with `history_gone`. Take a new snapshot then."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {name: "on", in: query, description: "A branch. Default: `main`.", schema: {type: string}}
        - {name: waitMs, in: query, description: "The maximum time to wait for a first commit", schema: {type: integer, minimum: 0, maximum: 30000, default: 0}}
        - {name: maxRows, in: query, description: "The maximum number of changed rows on the page", schema: {type: integer, minimum: 1, maximum: 10000, default: 10000}}
        - {name: limit, in: query, description: "The maximum number of items", schema: {type: integer, minimum: 1, maximum: 1000, default: 100}}
        - {name: after, in: query, description: "`next` of the previous page", schema: {type: string}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/Feed"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/imports/{import}/files/{file}:
    put:
      tags: [Import]
      operationId: sendImportFile
      description: "Sends a file for an import. An import is a proposal to make a graph of files, as `hedgerow import` does. The server keeps the files for the token until they are loaded, the import is deleted, or half an hour has passed without a request. After that, and after a restart, requests fail with `not_found`, and the caller sends the files again. An import has at most 1,000 files with 16 GiB together."
      parameters:
        - {name: import, in: path, required: true, description: "An id that the caller chooses: letters, digits and hyphens", schema: {type: string, pattern: "^[A-Za-z0-9-]{1,64}$"}}
        - {name: file, in: path, required: true, description: "Its name. For a table, the extension determines the format: csv, jsonl, ndjson, json or parquet, also with .gz or .zst. A .zip archive stands for its files", schema: {type: string, maxLength: 100}}
        - {name: path, in: query, description: "The file's path on the client, with slashes. Errors refer to it, and its last segment replaces `file` as the table name, so several files can share a name. A part such as `sales/region=north/part-0.csv` gets its table and further columns from its directories", schema: {type: string, maxLength: 4096}}
        - {name: graph, in: query, description: "In a fleet, every request of an import into an existing graph names it, so that the files go to its cell", schema: {type: string}}
      requestBody: {required: true, content: {"application/octet-stream": {schema: {type: string, contentMediaType: "application/octet-stream"}}}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/ImportFile"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/imports/{import}/proposal:
    post:
      tags: [Import]
      operationId: proposeImport
      description: "Proposes types, keys and relationships for the files. The request can override what the server infers. With `graph`, the rows are for a graph that exists, and its schema gets what is new in them. Files that describe a graph, such as GML or a Cypher script, become a new open graph or update one, and accept no options but `dataset`, `by` and `sync`. Its last event is called `proposal`. If known files or columns are missing, it fails with `answer_required`, lists the `questions`, and keeps the files."
      parameters:
        - {name: import, in: path, required: true, description: "An id that the caller chooses: letters, digits and hyphens", schema: {type: string, pattern: "^[A-Za-z0-9-]{1,64}$"}}
        - {name: graph, in: query, description: "In a fleet, every request of an import into an existing graph names it, so that the files go to its cell", schema: {type: string}}
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/ImportChoices"}}}}
      responses:
        "200": {description: "With `Accept: text/event-stream` the response is a stream of `progress` events. The last event has the result (`written`) or is a `problem`.", content: {"application/json": {schema: {$ref: "#/components/schemas/ImportProposal"}}, "text/event-stream": {schema: {$ref: "#/components/schemas/Progress"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/imports/{import}/load:
    post:
      tags: [Import]
      operationId: loadImport
      description: "Loads the rows of the last proposal. With `create` they are the first commit of a new graph. With `on` they are a commit on that branch. Otherwise they are a commit on a new branch of the graph, with a review for its merge into `main`. After a failure, and when the import is deleted meanwhile, there is neither the graph nor the branch. A repeated request returns the first response, and one for another graph or branch fails with `wrong_state`. An import into an existing graph is a three-way merge of the dataset's previous files, the new files and the graph. With unresolved conflicts, it and its dry run fail with `merge_conflict`, list them in `conflicts`, and keep the files."
      parameters:
        - {name: import, in: path, required: true, description: "An id that the caller chooses: letters, digits and hyphens", schema: {type: string, pattern: "^[A-Za-z0-9-]{1,64}$"}}
        - {name: graph, in: query, description: "In a fleet, every request of an import into an existing graph names it, so that the files go to its cell", schema: {type: string}}
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/LoadImport"}}}}
      responses:
        "200": {description: "With `Accept: text/event-stream` the response is a stream of `progress` events. The last event has the result (`written`) or is a `problem`.", content: {"application/json": {schema: {$ref: "#/components/schemas/LoadedImport"}}, "text/event-stream": {schema: {$ref: "#/components/schemas/Progress"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/imports/{import}/skipped:
    get:
      tags: [Import]
      operationId: skippedImportRows
      description: "The rows that the last proposal has skipped, as CSV: file, line, problem, text and header. A cell that a spreadsheet would run as a formula begins with an apostrophe.\n\nIt is empty if there are none."
      parameters:
        - {name: import, in: path, required: true, description: "An id that the caller chooses: letters, digits and hyphens", schema: {type: string, pattern: "^[A-Za-z0-9-]{1,64}$"}}
        - {name: graph, in: query, description: "In a fleet, every request of an import into an existing graph names it, so that the files go to its cell", schema: {type: string}}
      responses:
        "200": {description: Success, content: {"application/octet-stream": {schema: {type: string, contentMediaType: "application/octet-stream"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/imports/{import}:
    delete:
      tags: [Import]
      operationId: endImport
      description: "Cancels what the import does, waits for its end, and deletes the files."
      parameters:
        - {name: import, in: path, required: true, description: "An id that the caller chooses: letters, digits and hyphens", schema: {type: string, pattern: "^[A-Za-z0-9-]{1,64}$"}}
        - {name: graph, in: query, description: "In a fleet, every request of an import into an existing graph names it, so that the files go to its cell", schema: {type: string}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/ImportEnded"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/datasets:
    get:
      tags: [Import]
      operationId: listDatasets
      description: "Lists the datasets of a branch, with the keys and file names of their tables."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {name: "on", in: query, description: "The branch; main by default", schema: {type: string}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/Datasets"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/datasets/{dataset}:
    delete:
      tags: [Import]
      operationId: deleteDataset
      description: "Deletes the mapping and the baseline of a dataset, as one commit. Its nodes and relationships stay, and the next import under its name is a first import."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {name: dataset, in: path, required: true, schema: {type: string}}
        - {name: "on", in: query, description: "The branch; main by default", schema: {type: string}}
        - {$ref: "#/components/parameters/idempotencyKey"}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/WriteResult"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/query:
    post:
      tags: [Query]
      operationId: query
      description: "Executes a Cypher query. A reading query sees one commit of the graph. A query that changes the graph needs the right to write: it begins at the newest commit of the branch `at`, and its changes are one commit.\n\nWith `Accept: application/x-ndjson` the lines are {@code {\"header\": {…}}}, one array for each row, and {@code {\"summary\": {…}}}. A reading query then sends its rows while it runs: there is no limit unless `maxRows` is set, and the default of `timeoutMs` is its maximum. After an error the last line is {@code {\"problem\": {…}}}.\n\nA node is `{\"type\", \"key\", \"id\", \"properties\"}`, a relationship `{\"type\", \"from\", \"to\", \"properties\"}` with the keys of the nodes at its ends, a path `{\"nodes\": […], \"edges\": […]}`. A point is a list of its SRID and coordinates.\n\nWith `values=typed`, each value that JSON does not have is an object that names its type, also inside lists, maps and nodes: `{\"$date\": \"2026-01-31\"}`. The other types are `$datetime`, `$localdatetime`, `$time`, `$localtime`, `$duration`, `$decimal`, `$bytes` (base64), `$float` for `NaN` and infinity, `$point`, `$node`, `$edge` and `$path`. A map whose only name begins with `$` is inside `{\"$map\": …}`. Parameters have the same form, without nodes, relationships and paths. {@code {\"$rows\": {\"rows\": 2, \"columns\": {\"name\": [\"a\", null]}}}} is a list of maps.\n\n`values=packed` is `typed`, and a stream has batches in place of rows: `{\"rows\": 2, \"columns\": […]}`. A column is a list of values, or `{\"type\", \"data\", \"nulls\", \"zone\"}`. `data` is the base64 of eight little-endian bytes for each row, of the type `integer`, `float`, or since 1970 `date`, `micros` or `nanos`. `nulls` has a byte for each row, 1 for null. Times without a `zone` are local."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {name: numbers, in: query, description: "`safe` writes integers above 2^53 as strings", schema: {type: string, enum: [plain, safe]}}
        - {name: values, in: query, description: "`typed` names the types of dates, decimals and other values. `packed` does too, and streams rows as batches of columns.", schema: {type: string, enum: [plain, typed, packed], default: plain}}
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/Query"}}}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/QueryResult"}}, "application/x-ndjson": {schema: {oneOf: [{$ref: "#/components/schemas/QueryLine"}, {type: array}]}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/query/check:
    post:
      tags: [Query]
      operationId: checkQuery
      description: "Finds problems in the text of a query, and says what it would return. The query does not run."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/CheckQuery"}}}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/QueryCheck"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/running-queries:
    get:
      tags: [Query]
      operationId: listRunningQueries
      description: "The running queries and open transactions of all members, the oldest first. Those of other tokens need the right to administer."
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/RunningQueries"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/slow-queries:
    get:
      tags: [Query]
      operationId: listSlowQueries
      description: "The queries that this server has run since its start, with their number, time, memory and last plan. Queries that differ only in values count together, and the text has `?` for each value. The server keeps the 500 texts that took most time."
      parameters:
        - {name: sort, in: query, description: "The sort order", schema: {type: string, enum: [total, p99, count, memory], default: total}}
        - {name: limit, in: query, description: "The maximum number of items", schema: {type: integer, minimum: 1, maximum: 1000, default: 100}}
        - {name: after, in: query, description: "`next` of the previous page", schema: {type: string}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/SlowQueries"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/running-queries/{id}:
    delete:
      tags: [Query]
      operationId: cancelRunningQuery
      description: "Cancels a query, or rolls a transaction back. Its caller gets the problem `cancelled`. The query of another token needs the right to administer."
      parameters:
        - {name: id, in: path, required: true, description: "The id of a running query", schema: {type: string}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/RunningQuery"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/transactions:
    post:
      tags: [Transaction]
      operationId: beginTransaction
      description: "Begins a serializable transaction on a branch. Its statements read the head as it was at the first of them, and their own changes, which become one commit.\n\nIt is rolled back by a statement that fails, and when its lease ends. After `transaction_conflict` from a statement or the commit, nothing was written: run it again."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/BeginTransaction"}}}}
      responses:
        "201": {description: Created, content: {"application/json": {schema: {$ref: "#/components/schemas/Transaction"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/transactions/{transaction}/statements:
    post:
      tags: [Transaction]
      operationId: runStatement
      description: "Runs a statement, and answers like a query. It cannot change indexes, constraints or databases."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {name: transaction, in: path, required: true, schema: {type: string}}
        - {name: numbers, in: query, description: "`safe` writes integers above 2^53 as strings", schema: {type: string, enum: [plain, safe]}}
        - {name: values, in: query, description: "`typed` names the types of dates, decimals and other values. `packed` does too, and streams rows as batches of columns.", schema: {type: string, enum: [plain, typed, packed], default: plain}}
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/Statement"}}}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/QueryResult"}}, "application/x-ndjson": {schema: {oneOf: [{$ref: "#/components/schemas/QueryLine"}, {type: array}]}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/transactions/{transaction}/commit:
    post:
      tags: [Transaction]
      operationId: commitTransaction
      description: "Commits a transaction. For 24 hours, and also after a restart, a repeated request gets the same commit. A cluster answers `outcome_unknown` if it has lost the transaction and finds no commit."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {name: transaction, in: path, required: true, description: "Its id. Only the token that has begun it can use it.", schema: {type: string}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/Transaction"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/transactions/{transaction}/renew:
    post:
      tags: [Transaction]
      operationId: renewTransaction
      description: "Renews the lease of a transaction."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {name: transaction, in: path, required: true, description: "Its id. Only the token that has begun it can use it.", schema: {type: string}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/Transaction"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/transactions/{transaction}:
    delete:
      tags: [Transaction]
      operationId: rollBackTransaction
      description: "Rolls a transaction back, and ends its running statement. This has no effect on one that has ended."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {name: transaction, in: path, required: true, description: "Its id. Only the token that has begun it can use it.", schema: {type: string}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/Transaction"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/stored-queries:
    get:
      tags: [StoredQuery]
      operationId: listStoredQueries
      description: "The stored queries of the graph, ordered by name. They are versioned with its branches. A token that is limited to queries gets its own ones of `main`, without their texts."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {name: at, in: query, description: "A view: a branch, a commit or a time. Default: `main`.", schema: {type: string}}
        - {name: limit, in: query, description: "The maximum number of items", schema: {type: integer, minimum: 1, maximum: 1000, default: 100}}
        - {name: after, in: query, description: "`next` of the previous page", schema: {type: string}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/StoredQueryPage"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/stored-queries/{name}:
    put:
      tags: [StoredQuery]
      operationId: saveStoredQuery
      description: "Saves a query as one commit of a branch, or replaces it."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {name: name, in: path, required: true, schema: {type: string, maxLength: 100}}
        - {name: "on", in: query, description: "A branch. Default: `main`.", schema: {type: string}}
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/SaveStoredQuery"}}}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/StoredQueryPage"}}}}
        default: {$ref: "#/components/responses/problem"}
    delete:
      tags: [StoredQuery]
      operationId: deleteStoredQuery
      description: "Deletes a query as one commit of a branch."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {name: name, in: path, required: true, schema: {type: string, maxLength: 100}}
        - {name: "on", in: query, description: "A branch. Default: `main`.", schema: {type: string}}
        - {$ref: "#/components/parameters/idempotencyKey"}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/StoredQueryPage"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/stored-queries/{name}/run:
    post:
      tags: [StoredQuery]
      operationId: runStoredQuery
      description: "Runs a stored query with typed parameters. The response is that of `query`. A mutation makes one commit, and needs the right to write to the branch."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {name: name, in: path, required: true, schema: {type: string, maxLength: 100}}
        - {name: numbers, in: query, description: "`safe` writes integers above 2^53 as strings", schema: {type: string, enum: [plain, safe]}}
        - {name: values, in: query, description: "`typed` names the types of dates, decimals and other values. `packed` does too, and streams rows as batches of columns.", schema: {type: string, enum: [plain, typed, packed], default: plain}}
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/RunStoredQuery"}}}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/QueryResult"}}, "application/x-ndjson": {schema: {oneOf: [{$ref: "#/components/schemas/QueryLine"}, {type: array}]}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/gq/run:
    post:
      tags: [StoredQuery]
      operationId: runGq
      x-stability: preview
      description: "Runs one query of a .gq file. The response is that of `query`, and errors have positions in the file."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {name: numbers, in: query, description: "`safe` writes integers above 2^53 as strings", schema: {type: string, enum: [plain, safe]}}
        - {name: values, in: query, description: "`typed` names the types of dates, decimals and other values. `packed` does too, and streams rows as batches of columns.", schema: {type: string, enum: [plain, typed, packed], default: plain}}
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/RunGq"}}}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/QueryResult"}}, "application/x-ndjson": {schema: {oneOf: [{$ref: "#/components/schemas/QueryLine"}, {type: array}]}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/gq/store:
    post:
      tags: [StoredQuery]
      operationId: storeGq
      x-stability: preview
      description: "Stores all queries of a .gq file as one commit of a branch, or none. They replace those with their names."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {name: "on", in: query, description: "A branch. Default: `main`.", schema: {type: string}}
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/GqFile"}}}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/StoredQueryPage"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/compare:
    post:
      tags: [StoredQuery]
      operationId: compare
      description: "Runs queries on two versions of the graph, and compares the results. The response has one line for each query, sent when it is known. The second version can be the result of a merge that is not made; in a conflict without a resolution, it has the value of `into`. Both branches are read once, whatever is committed meanwhile."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {name: numbers, in: query, description: "`safe` writes integers beyond 2^53 as strings", schema: {type: string, enum: [plain, safe]}}
        - {name: values, in: query, description: "`typed` tags values with their types, as for a query", schema: {type: string, enum: [plain, typed], default: plain}}
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/Compare"}}}}
      responses:
        "200": {description: Success, content: {"application/x-ndjson": {schema: {$ref: "#/components/schemas/Comparison"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/merge:
    post:
      tags: [Merge]
      operationId: merge
      description: "Merges one branch into another, with any number of changes. Conflicts without a resolution are the problem `merge_conflict`, which lists the first 1,000. Into main or a protected branch, a merge, revert or cherry-pick whose result fails a check is rejected with `check_failed`, unless an administrator gives a reason. During a large merge, other writers of `into` are rejected with `locked`. A client that disconnects from its events cancels it."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/Merge"}}}}
      responses:
        "200": {description: "With `Accept: text/event-stream` the response is a stream of `progress` events. The last event has the result (`written`) or is a `problem`.", content: {"application/json": {schema: {$ref: "#/components/schemas/WriteResult"}}, "text/event-stream": {schema: {$ref: "#/components/schemas/Progress"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/merge/dry-run:
    post:
      tags: [Merge]
      operationId: dryRunMerge
      description: "Shows the first 1,000 changes that a merge would make, and a page of its conflicts. Writes nothing."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/DryRunMerge"}}}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/MergePreview"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/merge/checks:
    get:
      tags: [Merge]
      operationId: checkMerge
      description: "Runs the checks of `into` on the result of a merge, as its review would."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {name: from, in: query, required: true, schema: {type: string}}
        - {name: into, in: query, schema: {type: string, default: main}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/MergeChecks"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/merge/unify:
    post:
      tags: [Merge]
      operationId: unifyDuplicates
      description: "Resolves conflicts of the kind `duplicate` in an open graph, with one commit on the merged branch: its nodes take the ids of the target branch's nodes, with their relationships. An entity with an `id-collision` gets a new id, so that the merge keeps both. It takes up to 1,000; repeat it until `counts` is empty."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/Unify"}}}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/WriteResult"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/revert:
    post:
      tags: [Merge]
      operationId: revert
      description: "Undoes the rows of one commit of the branch, with a new commit. It is a three-way merge whose base is the commit, so later changes stay. Conflicts fail with `merge_conflict`. A merge is undone against the commit before it on its branch."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/Pick"}}}}
      responses:
        "200": {description: "With `Accept: text/event-stream` the response is a stream of `progress` events. The last event has the result (`written`) or is a `problem`.", content: {"application/json": {schema: {$ref: "#/components/schemas/WriteResult"}}, "text/event-stream": {schema: {$ref: "#/components/schemas/Progress"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/revert/dry-run:
    post:
      tags: [Merge]
      operationId: dryRunRevert
      description: "Shows what a revert would change, and its conflicts. Writes nothing."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/DryRunPick"}}}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/MergePreview"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/cherry-pick:
    post:
      tags: [Merge]
      operationId: cherryPick
      description: "Repeats the rows of one commit of any branch, with a new commit. Conflicts fail with `merge_conflict`."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/Pick"}}}}
      responses:
        "200": {description: "With `Accept: text/event-stream` the response is a stream of `progress` events. The last event has the result (`written`) or is a `problem`.", content: {"application/json": {schema: {$ref: "#/components/schemas/WriteResult"}}, "text/event-stream": {schema: {$ref: "#/components/schemas/Progress"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/cherry-pick/dry-run:
    post:
      tags: [Merge]
      operationId: dryRunCherryPick
      description: "Shows what a cherry-pick would change, and its conflicts. Writes nothing."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/DryRunPick"}}}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/MergePreview"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/reviews:
    get:
      tags: [Review]
      operationId: listReviews
      description: "Lists the requests to merge a branch, newest first."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {name: state, in: query, description: "Only reviews in this state", schema: {type: string, enum: [open, changes_requested, merged, closed]}}
        - {name: limit, in: query, description: "The maximum number of items", schema: {type: integer, minimum: 1, maximum: 1000, default: 100}}
        - {name: after, in: query, description: "`next` of the previous page", schema: {type: string}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/ReviewPage"}}}}
        default: {$ref: "#/components/responses/problem"}
    post:
      tags: [Review]
      operationId: openReview
      description: "Asks for the merge of a branch, for callers that may not merge it themselves. Two branches have one review that has not ended: a further request adds its message as a comment, and opens it again if changes were requested. The merge of the branches ends it. If the rule of `into` allows it, it is merged at once."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/OpenReview"}}}}
      responses:
        "201": {description: Created, content: {"application/json": {schema: {$ref: "#/components/schemas/Review"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/reviews/{review}:
    get:
      tags: [Review]
      operationId: showReview
      description: "The review, with what its merge would do now."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {name: review, in: path, required: true, schema: {type: string}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/Review"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/reviews/{review}/changes:
    get:
      tags: [Review]
      operationId: listReviewChanges
      description: "A page of the changes that the merge would make in `into`, with the stored resolutions. `from` is the head of `into`."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {name: review, in: path, required: true, schema: {type: string}}
        - {name: group, in: query, description: "Lists only the rows of the group, or the row, with this id", schema: {type: string}}
        - {name: intoCommit, in: query, description: "The target commit of an earlier page, so that later commits of `into` do not count. A merged review always has the one before its merge.", schema: {type: string}}
        - {name: since, in: query, description: "The id of an event, such as the review's `lastReview`: lists only how the result differs from the one that its actor had read", schema: {type: string}}
        - {name: type, in: query, description: "Lists only rows of this node or relationship type", schema: {type: string}}
        - {name: op, in: query, description: "Lists only changes of this kind", schema: {type: string, enum: [insert, update, delete]}}
        - {name: limit, in: query, description: "The maximum number of listed changes", schema: {type: integer, minimum: 0, maximum: 10000, default: 100}}
        - {name: after, in: query, description: "`next` of the previous page", schema: {type: string}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/Diff"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/reviews/{review}/groups:
    get:
      tags: [Review]
      operationId: listReviewGroups
      description: "The same changes for people: in groups, with a summary by label. A merged review has those of its commit, and a closed one those that it had when it was closed. The first page has all groups of steps, beyond its limit."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {name: review, in: path, required: true, schema: {type: string}}
        - {name: label, in: query, description: "Lists only groups with rows of this entry of the summary", schema: {type: string}}
        - {name: intoCommit, in: query, description: "The target commit of an earlier page, so that later commits of `into` do not count. A merged review always has the one before its merge.", schema: {type: string}}
        - {name: since, in: query, description: "The id of an event, such as the review's `lastReview`: lists only how the result differs from the one that its actor had read", schema: {type: string}}
        - {name: limit, in: query, description: "The maximum number of items", schema: {type: integer, minimum: 1, maximum: 1000, default: 100}}
        - {name: after, in: query, description: "`next` of the previous page", schema: {type: string}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/ChangeGroupPage"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/reviews/{review}/leave-out:
    post:
      tags: [Review]
      operationId: leaveOut
      description: "Returns rows to the merge base, with a commit on the merged branch. Requires the right to merge, and makes nobody an author. The review keeps the rows and the reason for its author."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {name: review, in: path, required: true, schema: {type: string}}
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/LeaveOut"}}}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/LeaveOutResult"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/rules:
    get:
      tags: [Review]
      operationId: showRules
      description: "The rules for automatic merges, the lifetimes of branches, and captions."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/GraphRules"}}}}
        default: {$ref: "#/components/responses/problem"}
    post:
      tags: [Review]
      operationId: changeRules
      description: "Changes some of the rules. Requires the right to administer all branches."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/ChangeRules"}}}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/GraphRules"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/reviews/{review}/conflicts:
    get:
      tags: [Review]
      operationId: listReviewConflicts
      description: "A page of all conflicts, ordered by id, with the resolutions that apply."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {name: review, in: path, required: true, schema: {type: string}}
        - {name: limit, in: query, description: "The maximum number of items", schema: {type: integer, minimum: 1, maximum: 1000, default: 100}}
        - {name: after, in: query, description: "`next` of the previous page", schema: {type: string}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/ReviewConflictPage"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/reviews/{review}/resolutions:
    put:
      tags: [Review]
      operationId: resolveReview
      description: "Stores conflict resolutions. Each replaces the earlier one for its conflict, and the others stay. A resolution applies as long as the three values of the conflict stay the same. The response has no `effect`."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {name: review, in: path, required: true, schema: {type: string}}
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/ResolveReview"}}}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/Review"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/reviews/{review}/request-changes:
    post:
      tags: [Review]
      operationId: requestChanges
      description: "Asks the author for changes. Agents read the message with the MCP tool `reviews`."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {name: review, in: path, required: true, schema: {type: string}}
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/RequestChanges"}}}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/Review"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/reviews/{review}/comments:
    post:
      tags: [Review]
      operationId: commentOnReview
      description: "Adds a comment, as an author of the review or as a reviewer. An author's comment answers its feedback. The response has no `effect`."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {name: review, in: path, required: true, schema: {type: string}}
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/ReviewComment"}}}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/Review"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/reviews/{review}/redact:
    post:
      tags: [Review]
      operationId: redactComment
      description: "Removes the text of a comment or reason. Requires the right to administer all branches."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {name: review, in: path, required: true, schema: {type: string}}
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/RedactComment"}}}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/Review"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/reviews/{review}/update:
    post:
      tags: [Review]
      operationId: updateReview
      description: "Adds the newer facts of a standing branch to its review. Requires the right to merge, and makes nobody an author."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {name: review, in: path, required: true, schema: {type: string}}
        - {$ref: "#/components/parameters/idempotencyKey"}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/Review"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/feedback:
    get:
      tags: [Review]
      operationId: showFeedback
      description: "The feedback on the caller's reviews that it has not answered with a comment or another request to merge."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/ReviewFeedback"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/reviews/{review}/merge:
    post:
      tags: [Review]
      operationId: mergeReview
      description: "Merges the branch with the stored resolutions. The checks of `into` run on exactly what is merged. If one fails, the merge is rejected with `check_failed`, unless the request gives a reason, which needs the right to administer and is recorded in the commit. Commits or resolutions that the request does not prove to have seen give `precondition_failed`."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {name: review, in: path, required: true, schema: {type: string}}
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/MergeReview"}}}}
      responses:
        "200": {description: "With `Accept: text/event-stream` the response is a stream of `progress` events. The last event has the result (`written`) or is a `problem`.", content: {"application/json": {schema: {$ref: "#/components/schemas/WriteResult"}}, "text/event-stream": {schema: {$ref: "#/components/schemas/Progress"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/reviews/{review}/undo:
    post:
      tags: [Review]
      operationId: undoReview
      description: "Opens a review that undoes a merge. Its branch `undo/REVIEW-SUFFIX`, after the prefix of the branches that the caller may write, starts at the merge and has the rows before it. Later commits stay; where they changed the same values, the new review has conflicts."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {name: review, in: path, required: true, schema: {type: string}}
        - {$ref: "#/components/parameters/idempotencyKey"}
      responses:
        "201": {description: Created, content: {"application/json": {schema: {$ref: "#/components/schemas/Review"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/reviews/{review}/close:
    post:
      tags: [Review]
      operationId: closeReview
      description: "Closes a review without a merge. Its author reads the reason."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {name: review, in: path, required: true, schema: {type: string}}
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody: {required: false, content: {"application/json": {schema: {$ref: "#/components/schemas/CloseReview"}}}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/Review"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/reviews/{review}/approve:
    post:
      tags: [Review]
      operationId: approveReview
      description: "Approves a review, as a user who has signed in and is none of its authors."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {name: review, in: path, required: true, schema: {type: string}}
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/ApproveReview"}}}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/Review"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/memory:
    get:
      tags: [Memory]
      operationId: showMemory
      description: "Shows the branch that stores the caller's facts."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/Memory"}}}}
        default: {$ref: "#/components/responses/problem"}
    put:
      tags: [Memory]
      operationId: prepareMemory
      description: "Declares the indexes of a memory on `main`, and makes its text the caption of a fact. Requires the right to administer. Without it, each agent declares the indexes on its branch, and its first review has them."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/Memory"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/memory/remember:
    post:
      tags: [Memory]
      operationId: remember
      description: "Adds facts, entities and links as one commit."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {name: id, in: query, description: "Lists it among the running queries, where it can be cancelled until its commit begins", schema: {type: string, minLength: 1, maxLength: 64}}
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/Remember"}}}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/MemoryWrite"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/memory/forget:
    post:
      tags: [Memory]
      operationId: forget
      description: "Deletes facts, entities and links as one commit. The history keeps them."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {name: id, in: query, description: "Lists it among the running queries, where it can be cancelled until its commit begins", schema: {type: string, minLength: 1, maxLength: 64}}
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/Forget"}}}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/MemoryWrite"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/memory/recall:
    post:
      tags: [Memory]
      operationId: recall
      description: "Finds facts among the caller's own and those of `main`."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/Recall"}}}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/Recalled"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/memory/brief:
    get:
      tags: [Memory]
      operationId: brief
      description: "What an agent should know when a conversation starts."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {name: scope, in: query, description: "The project whose facts it has, besides those without a scope", schema: {type: string}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/MemoryBrief"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/memory/propose:
    post:
      tags: [Memory]
      operationId: propose
      description: "Opens or updates the review of the caller's standing branch, if the branch has anything new."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/Propose"}}}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/MemoryProposal"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/memory/facts:
    get:
      tags: [Memory]
      operationId: listFacts
      description: "Lists the facts of one scope that the caller can recall, in the order of their creation. Each page reads the newest commit."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {name: scope, in: query, description: "The scope to list; default: that of a bound token, or else the global facts", schema: {type: string}}
        - {name: limit, in: query, description: "The maximum number of items", schema: {type: integer, minimum: 1, maximum: 1000, default: 100}}
        - {name: after, in: query, description: "`next` of the previous page", schema: {type: string}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/FactPage"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/memory/erase:
    post:
      tags: [Memory]
      operationId: eraseScope
      description: "Erases the facts, entities and links of a scope from every commit of every branch, and from the files of all members. Requires the right to administer. The operation cannot be cancelled. Its output is the report."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/EraseScope"}}}}
      responses:
        "202": {description: "An operation does the work", content: {"application/json": {schema: {$ref: "#/components/schemas/Operation"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/release:
    get:
      tags: [Release]
      operationId: showRelease
      description: "The commit that readers of a branch see, compared with its newest one."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {name: branch, in: query, description: "The branch to release; `main` when absent", schema: {type: string}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/Release"}}}}
        default: {$ref: "#/components/responses/problem"}
    post:
      tags: [Release]
      operationId: changeRelease
      description: "`promote` pins a commit that passes the checks: readers of the branch see it until the next change. `rollback` returns them to the release before. `follow` lets them see the newest commit again. Running queries finish on their commit."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {name: X-Materialization-Lock-Token, in: header, description: "The token of a materialization lock that the caller holds", schema: {type: string}}
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/ChangeRelease"}}}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/Release"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/warm:
    post:
      tags: [Release]
      operationId: warm
      description: "Reads the newest commit of main into memory before the first query."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {$ref: "#/components/parameters/idempotencyKey"}
      responses:
        "202": {description: "An operation does the work", content: {"application/json": {schema: {$ref: "#/components/schemas/Operation"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/lock:
    get:
      tags: [Release]
      operationId: showLock
      description: "The materialization lock. Only its holder changes releases."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/Lock"}}}}
        default: {$ref: "#/components/responses/problem"}
    post:
      tags: [Release]
      operationId: acquireLock
      description: "Takes the lock for a lease, or extends the lease of the lock whose token the request has. While another caller holds the lock, the response is the problem `locked`."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {name: X-Materialization-Lock-Token, in: header, description: "The token of a materialization lock that the caller holds", schema: {type: string}}
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/AcquireLock"}}}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/Lock"}}}}
        default: {$ref: "#/components/responses/problem"}
    delete:
      tags: [Release]
      operationId: releaseLock
      description: "Releases the lock. Without a token, an administrator breaks the lock of another holder."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {name: X-Materialization-Lock-Token, in: header, description: "The token of a materialization lock that the caller holds", schema: {type: string}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/Lock"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/operations:
    get:
      tags: [Operation]
      operationId: listOperations
      description: "Lists operations, newest first."
      parameters:
        - {name: graph, in: query, description: "Only operations on this graph", schema: {type: string}}
        - {name: table, in: query, description: "The operations on this table, which are in no other list", schema: {type: string}}
        - {name: instance, in: query, description: "Only operations on this instance of the provider", schema: {type: string}}
        - {name: volume, in: query, description: "Only operations on this volume of the provider", schema: {type: string}}
        - {name: allTenants, in: query, description: "The operations of every tenant; only for the operator's administrators", schema: {type: boolean, default: false}}
        - {name: state, in: query, description: "`in-flight` for operations that have not ended, or `ended`", schema: {type: string, enum: [in-flight, ended]}}
        - {name: limit, in: query, description: "The maximum number of items", schema: {type: integer, minimum: 1, maximum: 1000, default: 100}}
        - {name: after, in: query, description: "`next` of the previous page", schema: {type: string}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/OperationPage"}}}}
        default: {$ref: "#/components/responses/problem"}
    post:
      tags: [Automation]
      operationId: startOperations
      description: "Queues tasks that can wait for each other and for existing operations. A cycle is rejected."
      parameters:
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/StartOperations"}}}}
      responses:
        "202": {description: "An operation does the work", content: {"application/json": {schema: {$ref: "#/components/schemas/OperationPage"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/operations/{operation}:
    get:
      tags: [Operation]
      operationId: showOperation
      description: "Shows an operation with its steps."
      parameters:
        - {name: operation, in: path, required: true, description: "The id of an operation", schema: {type: string, pattern: "^op_[0-9a-z]{26}$"}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/Operation"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/operations/{operation}/cancel:
    post:
      tags: [Operation]
      operationId: cancelOperation
      description: "Requests cancellation. The operation stops at its next step. An ended operation does not change. Requires the right that starting the operation needs. The operator's administrators can cancel the operations of any tenant."
      parameters:
        - {name: operation, in: path, required: true, description: "The id of an operation", schema: {type: string, pattern: "^op_[0-9a-z]{26}$"}}
        - {$ref: "#/components/parameters/idempotencyKey"}
      responses:
        "202": {description: "An operation does the work", content: {"application/json": {schema: {$ref: "#/components/schemas/Operation"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/operations/{operation}/retry:
    post:
      tags: [Operation]
      operationId: retryOperation
      description: "Runs an operation that failed, expired or was cancelled again, as a new operation with the same request. Requires the right that starting the operation needs."
      parameters:
        - {name: operation, in: path, required: true, description: "The id of an operation", schema: {type: string, pattern: "^op_[0-9a-z]{26}$"}}
        - {$ref: "#/components/parameters/idempotencyKey"}
      responses:
        "202": {description: "An operation does the work", content: {"application/json": {schema: {$ref: "#/components/schemas/Operation"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/operations/{operation}/events:
    get:
      tags: [Operation]
      operationId: watchOperation
      description: "Server-sent events `operation`, each with the whole operation. The first event has the current state, and each change sends another. The stream ends when the operation ends. A client that reconnects gets the current state first. The stream ends with an event `problem` when the token is revoked or expires."
      parameters:
        - {name: operation, in: path, required: true, description: "The id of an operation", schema: {type: string, pattern: "^op_[0-9a-z]{26}$"}}
      responses:
        "200": {description: Success, content: {"text/event-stream": {schema: {$ref: "#/components/schemas/Operation"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/events:
    get:
      tags: [Operation]
      operationId: watchAll
      description: "Server-sent events `operation` for the newest operations, each with the whole operation after a change. With `graph`, also events `branch` and `review` for each one of these graphs that changes. A commit changes the head of its branch. They only have names; read what you show after a connection begins, and again after an event.\n\nAfter a lost connection, the header `Last-Event-ID` continues the stream, also on another server: the response begins with what has changed since. An event `branches` then says that some were created or deleted. The stream ends with an event `problem` when the token is revoked or expires."
      parameters:
        - {name: graph, in: query, description: "Also sends what changes in these graphs, at most 20, with commas between their names", schema: {type: string}}
        - {name: Last-Event-ID, in: header, description: "The last `id` received on the previous connection", schema: {type: string}}
      responses:
        "200": {description: Success, content: {"text/event-stream": {schema: {$ref: "#/components/schemas/Operation"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/schedules:
    get:
      tags: [Automation]
      operationId: listSchedules
      description: "Lists the schedules of a graph, ordered by name."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/Schedules"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/schedules/{name}:
    put:
      tags: [Automation]
      operationId: putSchedule
      description: "Creates or replaces a schedule. Requires the right to administer."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {name: name, in: path, required: true, schema: {type: string, maxLength: 64}}
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/PutSchedule"}}}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/Schedule"}}}}
        default: {$ref: "#/components/responses/problem"}
    delete:
      tags: [Automation]
      operationId: deleteSchedule
      description: "Deletes a schedule. Its operations continue."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {name: name, in: path, required: true, schema: {type: string, maxLength: 64}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/Schedule"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/schedules/{name}/pause:
    post:
      tags: [Automation]
      operationId: pauseSchedule
      description: "Suspends the runs of a schedule."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {name: name, in: path, required: true, schema: {type: string, maxLength: 64}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/Schedule"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/schedules/{name}/resume:
    post:
      tags: [Automation]
      operationId: resumeSchedule
      description: "Continues the runs of a schedule, and resets its count of failures."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {name: name, in: path, required: true, schema: {type: string, maxLength: 64}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/Schedule"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/webhooks:
    get:
      tags: [Automation]
      operationId: listWebhooks
      description: "Lists the webhooks. Requires the right to administer all graphs."
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/Webhooks"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/webhooks/{name}:
    put:
      tags: [Automation]
      operationId: putWebhook
      description: "Creates or replaces a webhook, with a new secret. The setting `webhook-hosts` must allow its host."
      parameters:
        - {name: name, in: path, required: true, schema: {type: string, maxLength: 64}}
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/PutWebhook"}}}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/Webhook"}}}}
        default: {$ref: "#/components/responses/problem"}
    delete:
      tags: [Automation]
      operationId: deleteWebhook
      description: "Deletes a webhook. Its queued events are not sent."
      parameters:
        - {name: name, in: path, required: true, schema: {type: string, maxLength: 64}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/Webhook"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/webhooks/{name}/test:
    post:
      tags: [Automation]
      operationId: testWebhook
      description: "Queues the event `webhook.test`."
      parameters:
        - {name: name, in: path, required: true, schema: {type: string, maxLength: 64}}
        - {$ref: "#/components/parameters/idempotencyKey"}
      responses:
        "202": {description: "An operation does the work", content: {"application/json": {schema: {$ref: "#/components/schemas/Operation"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/sources:
    get:
      tags: [Source]
      operationId: listSources
      description: "The sources of the graphs that the token sees."
      parameters:
        - {name: graph, in: query, description: "List only the source of this graph", schema: {type: string}}
        - {name: match, in: query, description: "A pattern of graph names, in which `*` stands for any characters", schema: {type: string}}
        - {name: limit, in: query, description: "The maximum number of items", schema: {type: integer, minimum: 1, maximum: 1000, default: 100}}
        - {name: after, in: query, description: "`next` of the previous page", schema: {type: string}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/SourcePage"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/sources/plan:
    post:
      tags: [Source]
      operationId: planSource
      description: "Reads the catalog or the files, and proposes a mapping and a schema. Requires the right to administer all graphs."
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/SourceUpstream"}}}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/SourcePlan"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/sources/password:
    post:
      tags: [Source]
      operationId: changeSourcePassword
      description: "Changes the password of all sources with an address, and nothing else. Fails if the database rejects it. Requires the right to administer all graphs."
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/ChangeSourcePassword"}}}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/SourceConnection"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/source:
    get:
      tags: [Source]
      operationId: showSource
      description: "The source with its freshness, last failure and mapping."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/Source"}}}}
        default: {$ref: "#/components/responses/problem"}
    put:
      tags: [Source]
      operationId: addSource
      description: "Gives a typed graph a source, which is `stale` until its first load is merged. Requires the right to administer all graphs."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/AddSource"}}}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/Source"}}}}
        default: {$ref: "#/components/responses/problem"}
    post:
      tags: [Source]
      operationId: changeSource
      description: "`touch` needs the right to write to main, and the other actions the right to administer. A snapshot follows in the background."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/ChangeSource"}}}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/Source"}}}}
        default: {$ref: "#/components/responses/problem"}
    delete:
      tags: [Source]
      operationId: removeSource
      description: "Removes the source, also a lost one. The graph keeps its rows, and other writers can change them."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {$ref: "#/components/parameters/idempotencyKey"}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/RemovedSource"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/clones:
    post:
      tags: [Source]
      operationId: cloneGraph
      x-stability: preview
      description: "Creates a graph in this server's cell whose main follows that of another graph. It appears complete or not at all. Requires the right to administer all graphs."
      parameters:
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/CloneGraph"}}}}
      responses:
        "200": {description: "With `Accept: text/event-stream` the response is a stream of `progress` events. The last event has the result (`written`) or is a `problem`.", content: {"application/json": {schema: {$ref: "#/components/schemas/Pulled"}}, "text/event-stream": {schema: {$ref: "#/components/schemas/Progress"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/pull:
    post:
      tags: [Source]
      operationId: pullGraph
      x-stability: preview
      description: "Brings the main of a clone up to date, and changes no other branch. Requires the right to write to main, and for `reset` and `address` the right to administer all graphs. Fails with `wrong_state` if the origin was restored or replaced."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/PullGraph"}}}}
      responses:
        "200": {description: "With `Accept: text/event-stream` the response is a stream of `progress` events. The last event has the result (`written`) or is a `problem`.", content: {"application/json": {schema: {$ref: "#/components/schemas/Pulled"}}, "text/event-stream": {schema: {$ref: "#/components/schemas/Progress"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/push:
    post:
      tags: [Source]
      operationId: pushBranch
      x-stability: preview
      description: "Proposes a branch of a clone to its origin, as a branch and a review there. A later push adds a round to that review, and a repetition finishes an interrupted one. Requires the right to write to the branch on both servers. Fails with `wrong_state` once the review has ended."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/PushBranch"}}}}
      responses:
        "200": {description: "With `Accept: text/event-stream` the response is a stream of `progress` events. The last event has the result (`written`) or is a `problem`.", content: {"application/json": {schema: {$ref: "#/components/schemas/Pushed"}}, "text/event-stream": {schema: {$ref: "#/components/schemas/Progress"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/pushes:
    post:
      tags: [Source]
      operationId: receivePush
      x-stability: preview
      description: "What the server of a clone sends to the origin for a push. Creates a branch, commits the patches as the caller and opens a review, or adds them to the review of an earlier push. It needs the rights for these steps, and leaves no branch behind if it fails. An id that the caller cannot choose is replaced with a hash, the same one in each push."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {name: branch, in: query, required: true, schema: {type: string}}
        - {name: base, in: query, required: true, description: "The commit to which the patches apply: for a further push to a review, the `commit` of the previous response", schema: {type: string}}
        - {name: review, in: query, description: "The review of the earlier pushes", schema: {type: string}}
        - {name: replace, in: query, description: "Whether to close that review, delete its branch, and start over", schema: {type: boolean, default: false}}
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody: {required: true, content: {"application/x-ndjson": {schema: {$ref: "#/components/schemas/Patch"}}}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/ReceivedPush"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/storage:
    get:
      tags: [Storage]
      operationId: showGraphStorage
      description: "Measures the graph by reading all of its versions, unless that was done recently."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/GraphStorage"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/retention:
    put:
      tags: [Storage]
      operationId: retainGraph
      description: "Sets how long old commits stay readable. A shorter retention makes them unreadable within minutes, permanently."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/RetainGraph"}}}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/GraphStorage"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/compact:
    post:
      tags: [Storage]
      operationId: compactGraph
      description: "Removes the versions that the retention does not keep, and rewrites the files of the graph."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {$ref: "#/components/parameters/idempotencyKey"}
      responses:
        "202": {description: "An operation does the work", content: {"application/json": {schema: {$ref: "#/components/schemas/Operation"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/erase:
    post:
      tags: [Storage]
      operationId: eraseNode
      description: "Erases a node with its relationships, or what a query returns, from every commit of every branch, and from the files of all members. The operation cannot be cancelled. Its output is the report."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/EraseNode"}}}}
      responses:
        "202": {description: "An operation does the work", content: {"application/json": {schema: {$ref: "#/components/schemas/Operation"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/erase/dry-run:
    post:
      tags: [Storage]
      operationId: dryRunErasure
      description: "Lists what an erasure would remove, and where the same strings would remain."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/EraseNode"}}}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/ErasurePlan"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/undelete:
    post:
      tags: [Storage]
      operationId: undeleteGraph
      description: "Brings a deleted graph back, by its id, or by its name if no other deleted graph had it."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/UndeleteGraph"}}}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/Graph"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/deleted-graphs:
    get:
      tags: [Storage]
      operationId: listDeletedGraphs
      description: "Lists the graphs that can be undeleted. Requires the right to administer."
      parameters:
        - {name: limit, in: query, description: "The maximum number of items", schema: {type: integer, minimum: 1, maximum: 1000, default: 100}}
        - {name: after, in: query, description: "`next` of the previous page", schema: {type: string}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/DeletedGraphPage"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/backups/local:
    post:
      tags: [Storage]
      operationId: backUpLocally
      description: "Backs up the store, as it is at one timestamp, into a directory on the server's machine. The server keeps running. `hedgerow backup restore` creates a data directory from it. Requires the right to administer all graphs."
      parameters:
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/CreateBackup"}}}}
      responses:
        "201": {description: Created, content: {"application/json": {schema: {$ref: "#/components/schemas/Backup"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/export:
    get:
      tags: [Archive]
      operationId: export
      description: "Exports all nodes, then all relationships, as one JSON row a line. `load` accepts the same format. The header `Hedgerow-Commit` has the commit. If the export fails, the last line is {@code {\"problem\": {…}}}. If the graph has had migrations, the first row has the type `_Migration`, and their records.\n\nParquet and CSV come as a ZIP archive with a directory for each type. Its last file is `manifest.json`, or `problem.json` if the export fails."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {name: at, in: query, description: "A view: a branch, a commit or a time. Default: `main`.", schema: {type: string}}
        - {name: format, in: query, description: "The format of the rows", schema: {type: string, enum: [jsonl, parquet, csv], default: jsonl}}
      responses:
        "200": {description: Success, content: {"application/x-ndjson": {schema: {$ref: "#/components/schemas/Row"}}, "application/zip": {schema: {type: string, contentMediaType: "application/octet-stream"}}}}
        default: {$ref: "#/components/responses/problem"}
    post:
      tags: [Archive]
      operationId: startExport
      description: "Starts an operation that writes a commit as Parquet or CSV to a location of the setting `export-locations`. Requires the right to administer. Its output has `to`, `commit` and `rows`."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/StartExport"}}}}
      responses:
        "202": {description: "An operation does the work", content: {"application/json": {schema: {$ref: "#/components/schemas/Operation"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/publish:
    post:
      tags: [Archive]
      operationId: publishGraph
      x-stability: preview
      description: "Starts an operation that creates or updates a publication, from which other servers can clone and pull what readers of main see. Requires the right to administer. Its output has `to`, `commit` and `sequence`."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/Publish"}}}}
      responses:
        "202": {description: "An operation does the work", content: {"application/json": {schema: {$ref: "#/components/schemas/Operation"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/publications:
    get:
      tags: [Archive]
      operationId: listPublications
      x-stability: preview
      description: "The locations to which the graph was published. Requires the right to administer."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/Publications"}}}}
        default: {$ref: "#/components/responses/problem"}
    delete:
      tags: [Archive]
      operationId: removePublication
      x-stability: preview
      description: "Removes the schedule of a publication, and starts an operation that deletes the files that it has written. Requires the right to administer. Its output has `to`, the number of deleted `files`, and a `note` if it has left them to another publisher."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {name: location, in: query, required: true, schema: {type: string}}
        - {$ref: "#/components/parameters/idempotencyKey"}
      responses:
        "202": {description: "An operation does the work", content: {"application/json": {schema: {$ref: "#/components/schemas/Operation"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/hibernate:
    post:
      tags: [Archive]
      operationId: hibernateGraph
      description: "Moves the graph's rows to the archive location until a request needs them."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {$ref: "#/components/parameters/idempotencyKey"}
      responses:
        "202": {description: "An operation does the work", content: {"application/json": {schema: {$ref: "#/components/schemas/Operation"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/wake:
    post:
      tags: [Archive]
      operationId: wakeGraph
      description: "Wakes a hibernated graph. After 20 seconds it fails with `not_ready`, and the graph continues to wake."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/Graph"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/backups:
    post:
      tags: [Archive]
      operationId: backUpGraph
      description: "Backs the graph up to the archive location, incrementally."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {$ref: "#/components/parameters/idempotencyKey"}
      responses:
        "202": {description: "An operation does the work", content: {"application/json": {schema: {$ref: "#/components/schemas/Operation"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/backups:
    post:
      tags: [Archive]
      operationId: backUpCell
      description: "Backs the cell of this server up to the archive location now, incrementally."
      parameters:
        - {$ref: "#/components/parameters/idempotencyKey"}
      responses:
        "202": {description: "An operation does the work", content: {"application/json": {schema: {$ref: "#/components/schemas/Operation"}}}}
        default: {$ref: "#/components/responses/problem"}
    get:
      tags: [Archive]
      operationId: listBackups
      description: "Lists the archived backups of a graph, or by default those of this server's cell."
      parameters:
        - {name: graph, in: query, description: "The current or a former name of the graph", schema: {type: string}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/ArchivedBackups"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/backups/check:
    post:
      tags: [Archive]
      operationId: checkGraphBackup
      description: "Starts an operation that reads an archived backup of the graph completely, and verifies its checksums. Its output has `backup`, `chunks` and `bytes`."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/CheckBackup"}}}}
      responses:
        "202": {description: "An operation does the work", content: {"application/json": {schema: {$ref: "#/components/schemas/Operation"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/backups/check:
    post:
      tags: [Archive]
      operationId: checkCellBackup
      description: "Starts an operation that reads an archived backup of this server's cell and verifies its checksums."
      parameters:
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/CheckBackup"}}}}
      responses:
        "202": {description: "An operation does the work", content: {"application/json": {schema: {$ref: "#/components/schemas/Operation"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/restores:
    post:
      tags: [Archive]
      operationId: restoreBackup
      description: "Creates a graph in this server's cell from a backup. It has a new id, and the same commit ids. `restored` lists what it lacks, such as the tokens of the original."
      parameters:
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/RestoreBackup"}}}}
      responses:
        "201": {description: Created, content: {"application/json": {schema: {$ref: "#/components/schemas/Graph"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/restore:
    post:
      tags: [Archive]
      operationId: restoreInPlace
      description: "Replaces a graph with one of its backups, atomically. It gets a new id, and keeps its name and its current tokens, grants, protections, retention, schedules and webhooks. The earlier state becomes a deleted graph without tokens. Requires the right to administer all branches. A backup that is older than an erasure fails with `precondition_failed`, unless the request allows it."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/RestoreInPlace"}}}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/Graph"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/archive:
    get:
      tags: [Archive]
      operationId: checkArchive
      description: "Reads the index of each hibernated graph of this server's cell, and the newest manifest of each series of backups, and looks for their objects in a listing. Lists the keys that they need."
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/ArchiveStatus"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/cells:
    get:
      tags: [Fleet]
      operationId: listCells
      x-stability: preview
      description: "Lists the cells of the fleet. Only the tenant `default` operates it."
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/Cells"}}}}
        default: {$ref: "#/components/responses/problem"}
    post:
      tags: [Fleet]
      operationId: createCell
      x-stability: preview
      description: "Adds a cell. For one that has no server yet, it replaces the token."
      parameters:
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/CreateCell"}}}}
      responses:
        "201": {description: Created, content: {"application/json": {schema: {$ref: "#/components/schemas/Cell"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/cells/{cell}:
    delete:
      tags: [Fleet]
      operationId: removeCell
      x-stability: preview
      description: "Removes a cell permanently. It fails with `wrong_state` while the cell has graphs."
      parameters:
        - {name: cell, in: path, required: true, schema: {type: string}}
        - {name: lost, in: query, description: "Remove a cell that is permanently unreachable: abandon its graphs and free their names", schema: {type: boolean, default: false}}
        - {$ref: "#/components/parameters/idempotencyKey"}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/Cell"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/cells/{cell}/cordon:
    post:
      tags: [Fleet]
      operationId: cordonCell
      x-stability: preview
      description: "Stops placing new graphs in a cell. It keeps serving its existing graphs."
      parameters:
        - {name: cell, in: path, required: true, schema: {type: string}}
        - {$ref: "#/components/parameters/idempotencyKey"}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/Cell"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/cells/{cell}/uncordon:
    post:
      tags: [Fleet]
      operationId: uncordonCell
      x-stability: preview
      description: "Resumes placing new graphs in a cell."
      parameters:
        - {name: cell, in: path, required: true, schema: {type: string}}
        - {$ref: "#/components/parameters/idempotencyKey"}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/Cell"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/cells/{cell}/maintain:
    post:
      tags: [Fleet]
      operationId: maintainCell
      x-stability: preview
      description: "Suspends the automatic replacement of the cell's instance for a given time."
      parameters:
        - {name: cell, in: path, required: true, schema: {type: string}}
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/Maintenance"}}}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/Cell"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/cells/{cell}/drain:
    post:
      tags: [Fleet]
      operationId: drainCell
      x-stability: preview
      description: "Cordons a cell and moves its graphs to the others of its tier. It fails with `no_capacity` unless all fit."
      parameters:
        - {name: cell, in: path, required: true, schema: {type: string}}
        - {$ref: "#/components/parameters/idempotencyKey"}
      responses:
        "202": {description: "An operation does the work", content: {"application/json": {schema: {$ref: "#/components/schemas/Operation"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/cells/{cell}/graphs:
    get:
      tags: [Fleet]
      operationId: listCellGraphs
      x-stability: preview
      description: "Lists the graphs of all tenants in a cell by id, with the deleted and the arriving ones."
      parameters:
        - {name: cell, in: path, required: true, schema: {type: string}}
        - {name: limit, in: query, description: "The maximum number of items", schema: {type: integer, minimum: 1, maximum: 1000, default: 100}}
        - {name: after, in: query, description: "`next` of the previous page", schema: {type: string}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/PlacementPage"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/fleet/dry-run:
    get:
      tags: [Fleet]
      operationId: dryRunMoves
      x-stability: preview
      description: "Lists the moves that a rebalance, or the drain of a cell, would make."
      parameters:
        - {name: drain, in: query, description: "The cell to drain; default: plan a rebalance", schema: {type: string}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/FleetPlan"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/fleet/rebalance:
    post:
      tags: [Fleet]
      operationId: rebalanceFleet
      x-stability: preview
      description: "Moves graphs until the cells of each tier have a similar load."
      parameters:
        - {$ref: "#/components/parameters/idempotencyKey"}
      responses:
        "202": {description: "An operation does the work", content: {"application/json": {schema: {$ref: "#/components/schemas/Operation"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/fleet/reconcile:
    post:
      tags: [Fleet]
      operationId: reconcileFleet
      x-stability: preview
      description: "Compares registry, cells and volumes, and repairs the registry. The output of the operation has the `findings`."
      parameters:
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/Reconcile"}}}}
      responses:
        "202": {description: "An operation does the work", content: {"application/json": {schema: {$ref: "#/components/schemas/Operation"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/tiers:
    get:
      tags: [Fleet]
      operationId: listTiers
      x-stability: preview
      description: "Lists the tiers that a new graph can ask for."
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/Tiers"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/tiers/{tier}:
    put:
      tags: [Fleet]
      operationId: putTier
      x-stability: preview
      description: "Creates a tier, or replaces all its limits."
      parameters:
        - {name: tier, in: path, required: true, schema: {type: string}}
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/PutTier"}}}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/Tier"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/placements/{graph}:
    get:
      tags: [Fleet]
      operationId: showPlacement
      x-stability: preview
      description: "Shows the cell of a graph."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/Placement"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/placement-explanations/{name}:
    get:
      tags: [Fleet]
      operationId: explainPlacement
      x-stability: preview
      description: "Shows which cell would get a new graph of this name, and why the others would not."
      parameters:
        - {name: name, in: path, required: true, description: "The name of the new graph", schema: {type: string}}
        - {name: tier, in: query, description: "Place the graph in a cell of this tier; default: standard", schema: {type: string}}
        - {name: zone, in: query, description: "Place the graph in a cell that has a server in this availability zone", schema: {type: string}}
        - {name: cell, in: query, description: "Place the graph in this cell", schema: {type: string}}
        - {name: parent, in: query, description: "Place it as a subgraph, in the cell of this graph", schema: {type: string}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/PlacementExplanation"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/moves:
    post:
      tags: [Fleet]
      operationId: moveGraph
      x-stability: preview
      description: "Moves a graph with its history and subgraphs to another cell. Requests continue. Only for the operator."
      parameters:
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/MoveGraph"}}}}
      responses:
        "202": {description: "An operation does the work", content: {"application/json": {schema: {$ref: "#/components/schemas/Operation"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/moves/dry-run:
    post:
      tags: [Fleet]
      operationId: dryRunMove
      x-stability: preview
      description: "Checks a move. Changes nothing."
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/MoveGraph"}}}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/MovePlan"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/instances:
    get:
      tags: [Fleet]
      operationId: listInstances
      x-stability: preview
      description: "Lists the instances, ordered by id."
      parameters:
        - {name: limit, in: query, description: "The maximum number of items", schema: {type: integer, minimum: 1, maximum: 1000, default: 100}}
        - {name: after, in: query, description: "`next` of the previous page", schema: {type: string}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/InstancePage"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/volumes:
    get:
      tags: [Fleet]
      operationId: listVolumes
      x-stability: preview
      description: "Lists the volumes, ordered by id."
      parameters:
        - {name: limit, in: query, description: "The maximum number of items", schema: {type: integer, minimum: 1, maximum: 1000, default: 100}}
        - {name: after, in: query, description: "`next` of the previous page", schema: {type: string}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/VolumePage"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/provider:
    get:
      tags: [Fleet]
      operationId: showProvider
      x-stability: preview
      description: "Asks the provider for its instances, volumes and snapshots. It needs no answer of their cells."
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/Provider"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/provider/operations:
    post:
      tags: [Fleet]
      operationId: startProviderTask
      x-stability: preview
      description: "Replaces an instance, or creates, grows or snapshots a volume. Requires the right to administer the fleet."
      parameters:
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/ProviderTask"}}}}
      responses:
        "202": {description: "An operation does the work", content: {"application/json": {schema: {$ref: "#/components/schemas/Operation"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/cluster:
    get:
      tags: [Cluster]
      operationId: showCluster
      description: "Shows the members of the cluster."
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/Cluster"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/ranges:
    get:
      tags: [Cluster]
      operationId: listRanges
      description: "The ranges of the store and the Raft groups that own them."
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/Ranges"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/ranges/move:
    post:
      tags: [Cluster]
      operationId: moveRange
      description: "Splits a table from its range, and gives it to a Raft group. Reads and writes continue. A repeated request changes nothing. Requires the right to administer all graphs."
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/MoveRange"}}}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/Ranges"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/cluster/tokens:
    post:
      tags: [Cluster]
      operationId: createJoinToken
      description: "Creates a token with which one server can join the cluster. Only this response contains it. Requires the right to administer all graphs."
      responses:
        "201": {description: Created, content: {"application/json": {schema: {$ref: "#/components/schemas/JoinToken"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/cluster/join:
    post:
      tags: [Cluster]
      operationId: joinCluster
      description: "Gives a new server its certificate. The server signs the request with a join token, whose secret it does not send."
      security: []
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/JoinRequest"}}}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/JoinAnswer"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/cluster/leader:
    post:
      tags: [Cluster]
      operationId: changeLeader
      description: "Makes another member the leader. Requires the right to administer all graphs."
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/ChangeLeader"}}}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/Cluster"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/cluster/upgrade:
    post:
      tags: [Cluster]
      operationId: upgradeCluster
      description: "Activates the newest format. All members must run and support it. Requires the right to administer."
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/Cluster"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/cluster/members/{member}/rotate:
    post:
      tags: [Cluster]
      operationId: rotateMemberKey
      description: "Gives a running member a new key and certificate. Requires the right to administer."
      parameters:
        - {name: member, in: path, required: true, description: "The id of the member", schema: {type: string, pattern: "^in_[0-9a-z]{26}$"}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/MemberKey"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/cluster/retention:
    post:
      tags: [Cluster]
      operationId: changeRetention
      description: "Sets how long old versions of tables are kept on all members. A shorter retention deletes history within minutes. Requires the right to administer all graphs."
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/ChangeRetention"}}}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/Cluster"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/cluster/members/{member}:
    delete:
      tags: [Cluster]
      operationId: removeMember
      description: "Removes a member permanently. It is rejected if the remaining live members would not form a majority. Requires the right to administer all graphs."
      parameters:
        - {name: member, in: path, required: true, description: "The id of the member", schema: {type: string, pattern: "^in_[0-9a-z]{26}$"}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/Cluster"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/cluster/members/{member}/checksum:
    get:
      tags: [Cluster]
      operationId: checksumMember
      description: "Reads everything that a member stores. Members with different checksums at the same timestamp do not have the same data. Requires the right to administer all graphs."
      parameters:
        - {name: member, in: path, required: true, description: "The id of a member", schema: {type: string, pattern: "^in_[0-9a-z]{26}$"}}
        - {name: at, in: query, description: "The timestamp of an earlier checksum, to compare with it", schema: {type: string}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/MemberChecksum"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/tenants:
    get:
      tags: [Access]
      operationId: listTenants
      description: "Lists the tenants by name."
      parameters:
        - {name: limit, in: query, description: "The maximum number of items", schema: {type: integer, minimum: 1, maximum: 1000, default: 100}}
        - {name: after, in: query, description: "`next` of the previous page", schema: {type: string}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/TenantPage"}}}}
        default: {$ref: "#/components/responses/problem"}
    post:
      tags: [Access]
      operationId: createTenant
      description: "Creates a tenant with a token that administers it."
      parameters:
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/CreateTenant"}}}}
      responses:
        "201": {description: Created, content: {"application/json": {schema: {$ref: "#/components/schemas/Tenant"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/tenants/{tenant}/tokens:
    post:
      tags: [Access]
      operationId: createTenantToken
      description: "Creates an additional token that administers the tenant."
      parameters:
        - {name: tenant, in: path, required: true, schema: {type: string}}
        - {$ref: "#/components/parameters/idempotencyKey"}
      responses:
        "201": {description: Created, content: {"application/json": {schema: {$ref: "#/components/schemas/Tenant"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/tokens:
    get:
      tags: [Access]
      operationId: listTokens
      description: "Lists the tenant's tokens, oldest first, without their secrets. A user who does not administer all graphs sees only their own."
      parameters:
        - {name: limit, in: query, description: "The maximum number of items", schema: {type: integer, minimum: 1, maximum: 1000, default: 100}}
        - {name: after, in: query, description: "`next` of the previous page", schema: {type: string}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/TokenPage"}}}}
        default: {$ref: "#/components/responses/problem"}
    post:
      tags: [Access]
      operationId: createToken
      description: "Creates a token for the caller's tenant. Only this response contains the secret, in `token`. A repeated request with the same Idempotency-Key returns the response without it. Users create tokens for themselves; others need the right to administer all graphs."
      parameters:
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/CreateToken"}}}}
      responses:
        "201": {description: Created, content: {"application/json": {schema: {$ref: "#/components/schemas/Token"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/tokens/self:
    get:
      tags: [Access]
      operationId: showOwnToken
      description: "Shows the caller and its permissions."
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/Self"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/tokens/{token}:
    delete:
      tags: [Access]
      operationId: revokeToken
      description: "Revokes a token. The next request with it is rejected. If nobody would be left to administer the tenant, it fails with `wrong_state`."
      parameters:
        - {name: token, in: path, required: true, description: "The id of a token, not its secret", schema: {type: string, pattern: "^to_[0-9a-z]{26}$"}}
        - {name: force, in: query, description: "Also revoke the last credential that administers the tenant", schema: {type: boolean, default: false}}
        - {$ref: "#/components/parameters/idempotencyKey"}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/RevokedToken"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/credentials/resume:
    post:
      tags: [Access]
      operationId: resumeCredentials
      description: "Lists and resumes the tokens, users and access keys that the restore of a server has suspended: those of the caller's tenant, and for the operator those of all tenants. It needs the right to administer all graphs."
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/ResumeCredentials"}}}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/ResumedCredentials"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/sign-in/codes:
    post:
      tags: [Access]
      operationId: createSignInCode
      description: "Creates the code of a sign-in link, `URL/#code=CODE`. It begins one session with the caller's token, within ten minutes, on the server that answers. That server keeps its newest 16 codes. It needs an access token that administers the operator's tenant."
      responses:
        "201": {description: Created, content: {"application/json": {schema: {$ref: "#/components/schemas/SignInCode"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/session:
    post:
      tags: [Access]
      operationId: beginSession
      description: "Signs a browser in with a password, an access token, or the one-time code of a sign-in link. The response has a secret and sets a cookie. Together they stand for the token, for at most a week, and end when it is revoked. Every request needs both, the secret in the header `Hedgerow-Session`."
      security: []
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/SignIn"}}}}
      responses:
        "201": {description: Created, content: {"application/json": {schema: {$ref: "#/components/schemas/Session"}}}}
        default: {$ref: "#/components/responses/problem"}
    delete:
      tags: [Access]
      operationId: endSession
      description: "Ends the session of the browser, or of the bearer token."
      security: []
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/Session"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/hidden:
    get:
      tags: [Access]
      operationId: showHiddenProperties
      description: "Lists the hidden properties of a graph."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/HiddenProperties"}}}}
        default: {$ref: "#/components/responses/problem"}
    post:
      tags: [Access]
      operationId: hideProperties
      description: "Hides properties in every branch and commit from callers without the right `unmask`, or shows them again. Requires the right to administer."
      parameters:
        - {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/ChangeHiddenProperties"}}}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/HiddenProperties"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/users:
    get:
      tags: [User]
      operationId: listUsers
      description: "Lists the tenant's users."
      parameters:
        - {name: limit, in: query, description: "The maximum number of items", schema: {type: integer, minimum: 1, maximum: 1000, default: 100}}
        - {name: after, in: query, description: "`next` of the previous page", schema: {type: string}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/UserPage"}}}}
        default: {$ref: "#/components/responses/problem"}
    post:
      tags: [User]
      operationId: createUser
      description: "Creates a user with a password, and without any grant."
      parameters:
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/CreateUser"}}}}
      responses:
        "201": {description: Created, content: {"application/json": {schema: {$ref: "#/components/schemas/ChangedUser"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/users/{user}:
    put:
      tags: [User]
      operationId: changeUser
      description: "Sets the password of a user, or disables or enables the user."
      parameters:
        - {name: user, in: path, required: true, schema: {type: string}}
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/ChangeUser"}}}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/ChangedUser"}}}}
        default: {$ref: "#/components/responses/problem"}
    delete:
      tags: [User]
      operationId: deleteUser
      description: "Deletes a user with its sessions and tokens. The audit log then shows only its id. Commits keep their actor."
      parameters:
        - {name: user, in: path, required: true, schema: {type: string}}
        - {$ref: "#/components/parameters/idempotencyKey"}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/ChangedUser"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/password:
    post:
      tags: [User]
      operationId: changePassword
      description: "Changes the password of the caller, and ends all its sessions."
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/ChangePassword"}}}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/ChangedUser"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/sign-in:
    get:
      tags: [User]
      operationId: showSignIn
      description: "Shows how the users of a tenant sign in."
      security: []
      parameters:
        - {name: tenant, in: query, description: "The tenant's name; default: `default`", schema: {type: string}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/SignInOptions"}}}}
        default: {$ref: "#/components/responses/problem"}
    post:
      tags: [User]
      operationId: signIn
      description: "Exchanges a password for a session of 12 hours."
      security: []
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/Credentials"}}}}
      responses:
        "201": {description: Created, content: {"application/json": {schema: {$ref: "#/components/schemas/SessionToken"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/policy:
    get:
      tags: [User]
      operationId: showPolicy
      description: "Shows the tenant's policy."
      parameters:
        - {name: version, in: query, description: "The policy version, one of the last 100; default: the current one", schema: {type: integer}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/AccessPolicy"}}}}
        default: {$ref: "#/components/responses/problem"}
    post:
      tags: [User]
      operationId: applyPolicy
      description: "Replaces the policy, or adds a rule to it. An invalid policy is rejected with line numbers, and the old one stays in effect."
      parameters:
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/ApplyPolicy"}}}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/AccessPolicy"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/policy/explanation:
    get:
      tags: [User]
      operationId: explainPolicy
      description: "Names the rule that allows a user an action, or says what is missing. Users can ask about themselves."
      parameters:
        - {name: user, in: query, required: true, schema: {type: string}}
        - {name: action, in: query, required: true, description: "Run, read, write, schema, release, approve, create, unmask or administer", schema: {type: string}}
        - {name: graph, in: query, required: true, description: "The name of a graph, which need not exist", schema: {type: string}}
        - {name: branch, in: query, description: "The branch to check; default: main", schema: {type: string}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/Explanation"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/tenants/{tenant}/oidc:
    get:
      tags: [User]
      operationId: showOidc
      description: "Shows the identity provider of a tenant. This is for the operator."
      parameters:
        - {name: tenant, in: path, required: true, schema: {type: string}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/OidcProvider"}}}}
        default: {$ref: "#/components/responses/problem"}
    put:
      tags: [User]
      operationId: setOidc
      description: "Sets the identity provider of a tenant, whose host must be in `oidc-hosts`. Another issuer ends the sessions and tokens of the users of the old one. This is for the operator."
      parameters:
        - {name: tenant, in: path, required: true, schema: {type: string}}
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/OidcProvider"}}}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/OidcProvider"}}}}
        default: {$ref: "#/components/responses/problem"}
    delete:
      tags: [User]
      operationId: deleteOidc
      description: "Removes the identity provider of a tenant, and ends the sessions and tokens of its users. This is for the operator."
      parameters:
        - {name: tenant, in: path, required: true, schema: {type: string}}
        - {$ref: "#/components/parameters/idempotencyKey"}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/OidcProvider"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/audit:
    get:
      tags: [User]
      operationId: listAudit
      description: "Lists the tenant's audit log of all cells, oldest first."
      parameters:
        - {name: since, in: query, description: "List only entries from this ISO 8601 time on", schema: {type: string}}
        - {name: user, in: query, description: "The name of a user or a token, or the id of a user", schema: {type: string}}
        - {name: graph, in: query, description: "The graph's name at the time, or a pattern such as `cust/*`", schema: {type: string}}
        - {name: newest, in: query, description: "Whether the newest comes first", schema: {type: boolean, default: false}}
        - {name: limit, in: query, description: "The maximum number of items", schema: {type: integer, minimum: 1, maximum: 1000, default: 100}}
        - {name: after, in: query, description: "`next` of the previous page", schema: {type: string}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/AuditPage"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/tables/{action}:
    post:
      tags: [Table]
      operationId: useTables
      description: "Executes an operation of the DynamoDB API with its JSON. Reads need the right to read, writes of items the right to write, and all other operations the right to administer. The token must see all graphs, because tables belong to no graph. An error of DynamoDB becomes a problem with the name of the error in `error`. A repeated request with the same Idempotency-Key returns the first response, or `outcome_unknown`."
      parameters:
        - {name: action, in: path, required: true, description: "An operation of the DynamoDB API, such as `GetItem`", schema: {type: string}}
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody: {required: true, content: {"application/json": {schema: {type: object}}}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {type: object}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/keys:
    get:
      tags: [Table]
      operationId: listKeys
      description: "Lists the access keys for the DynamoDB API, oldest first, without their secrets. Requires the right to administer all graphs."
      parameters:
        - {name: limit, in: query, description: "The maximum number of items", schema: {type: integer, minimum: 1, maximum: 1000, default: 100}}
        - {name: after, in: query, description: "`next` of the previous page", schema: {type: string}}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/KeyPage"}}}}
        default: {$ref: "#/components/responses/problem"}
    post:
      tags: [Table]
      operationId: createKey
      description: "Creates an access key for the DynamoDB API. Only this response contains the secret. A repeated request with the same Idempotency-Key returns the response without it. Tables belong to the server, not to a tenant. Requires the right to administer all graphs."
      parameters:
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody: {required: true, content: {"application/json": {schema: {$ref: "#/components/schemas/CreateKey"}}}}
      responses:
        "201": {description: Created, content: {"application/json": {schema: {$ref: "#/components/schemas/AccessKey"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/keys/{key}:
    delete:
      tags: [Table]
      operationId: revokeKey
      description: "Revokes an access key. The next request with it is rejected."
      parameters:
        - {name: key, in: path, required: true, description: "The id of a key", schema: {type: string, pattern: "^AK[0-9A-Z]{26}$"}}
        - {$ref: "#/components/parameters/idempotencyKey"}
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/RevokedKey"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/version:
    get:
      tags: [Server]
      operationId: version
      description: "Shows the versions of the server and its parts."
      security: []
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/Version"}}}}
        default: {$ref: "#/components/responses/problem"}
  /healthz:
    get:
      tags: [Server]
      operationId: health
      description: "Fails only if the server needs a restart: after an I/O error of its log, or if its requests make no progress."
      security: []
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/Health"}}}}
        default: {$ref: "#/components/responses/problem"}
  /readyz:
    get:
      tags: [Server]
      operationId: readiness
      description: "Succeeds while the server accepts requests."
      security: []
      responses:
        "200": {description: Success, content: {"application/json": {schema: {$ref: "#/components/schemas/Health"}}}}
        default: {$ref: "#/components/responses/problem"}
  /metrics:
    get:
      tags: [Server]
      operationId: metrics
      description: "Metrics in the text format of Prometheus."
      security: []
      responses:
        "200": {description: Success, content: {"text/plain": {schema: {type: string}}}}
        default: {$ref: "#/components/responses/problem"}
  /openapi.yaml:
    get:
      tags: [Server]
      operationId: openapi
      description: "The OpenAPI document of all endpoints."
      security: []
      responses:
        "200": {description: Success, content: {"application/yaml": {schema: {type: string}}}}
        default: {$ref: "#/components/responses/problem"}
  /assets/{version}/{file}:
    get:
      tags: [Console]
      operationId: consoleFile
      description: "A script, style, font or example, of the version that the page names."
      security: []
      parameters:
        - {name: version, in: path, required: true, schema: {type: string}}
        - {name: file, in: path, required: true, schema: {type: string}}
      responses:
        "200": {description: Success, content: {"text/css": {schema: {type: string}}, "text/javascript": {schema: {type: string}}, "text/csv": {schema: {type: string}}, "text/plain": {schema: {type: string}}, "font/woff2": {schema: {type: string, contentMediaType: "application/octet-stream"}}}}
        default: {$ref: "#/components/responses/problem"}
  /:
    get:
      tags: [Console]
      operationId: console
      security: []
      responses:
        "200": {description: Success, content: {"text/html": {schema: {type: string}}}}
        default: {$ref: "#/components/responses/problem"}
  /operations:
    get:
      tags: [Console]
      operationId: consoleOperations
      security: []
      responses:
        "200": {description: Success, content: {"text/html": {schema: {type: string}}}}
        default: {$ref: "#/components/responses/problem"}
  /operations/{name}:
    get:
      tags: [Console]
      operationId: consoleOperation
      security: []
      parameters:
        - {name: name, in: path, required: true, schema: {type: string}}
      responses:
        "200": {description: Success, content: {"text/html": {schema: {type: string}}}}
        default: {$ref: "#/components/responses/problem"}
  /queries:
    get:
      tags: [Console]
      operationId: consoleQueries
      security: []
      responses:
        "200": {description: Success, content: {"text/html": {schema: {type: string}}}}
        default: {$ref: "#/components/responses/problem"}
  /fleet:
    get:
      tags: [Console]
      operationId: consoleFleet
      security: []
      responses:
        "200": {description: Success, content: {"text/html": {schema: {type: string}}}}
        default: {$ref: "#/components/responses/problem"}
  /tables:
    get:
      tags: [Console]
      operationId: consoleTables
      security: []
      responses:
        "200": {description: Success, content: {"text/html": {schema: {type: string}}}}
        default: {$ref: "#/components/responses/problem"}
  /tables/{name}:
    get:
      tags: [Console]
      operationId: consoleTable
      security: []
      parameters:
        - {name: name, in: path, required: true, schema: {type: string}}
      responses:
        "200": {description: Success, content: {"text/html": {schema: {type: string}}}}
        default: {$ref: "#/components/responses/problem"}
  /access:
    get:
      tags: [Console]
      operationId: consoleAccess
      security: []
      responses:
        "200": {description: Success, content: {"text/html": {schema: {type: string}}}}
        default: {$ref: "#/components/responses/problem"}
  /audit:
    get:
      tags: [Console]
      operationId: consoleAudit
      security: []
      responses:
        "200": {description: Success, content: {"text/html": {schema: {type: string}}}}
        default: {$ref: "#/components/responses/problem"}
  /backups:
    get:
      tags: [Console]
      operationId: consoleBackups
      security: []
      responses:
        "200": {description: Success, content: {"text/html": {schema: {type: string}}}}
        default: {$ref: "#/components/responses/problem"}
  /g/{name}:
    get:
      tags: [Console]
      operationId: consoleGraph
      security: []
      parameters:
        - {name: name, in: path, required: true, schema: {type: string}}
      responses:
        "200": {description: Success, content: {"text/html": {schema: {type: string}}}}
        default: {$ref: "#/components/responses/problem"}
  /g/{name}/{view}:
    get:
      tags: [Console]
      operationId: consoleView
      security: []
      parameters:
        - {name: name, in: path, required: true, schema: {type: string}}
        - {name: view, in: path, required: true, schema: {type: string}}
      responses:
        "200": {description: Success, content: {"text/html": {schema: {type: string}}}}
        default: {$ref: "#/components/responses/problem"}
  /g/{name}/{view}/{type}:
    get:
      tags: [Console]
      operationId: consoleItem
      security: []
      parameters:
        - {name: name, in: path, required: true, schema: {type: string}}
        - {name: view, in: path, required: true, schema: {type: string}}
        - {name: type, in: path, required: true, schema: {type: string}}
      responses:
        "200": {description: Success, content: {"text/html": {schema: {type: string}}}}
        default: {$ref: "#/components/responses/problem"}
  /g/{name}/{view}/{type}/{key}:
    get:
      tags: [Console]
      operationId: consoleNode
      security: []
      parameters:
        - {name: name, in: path, required: true, schema: {type: string}}
        - {name: view, in: path, required: true, schema: {type: string}}
        - {name: type, in: path, required: true, schema: {type: string}}
        - {name: key, in: path, required: true, schema: {type: string}}
      responses:
        "200": {description: Success, content: {"text/html": {schema: {type: string}}}}
        default: {$ref: "#/components/responses/problem"}

components:
  securitySchemes:
    token: {type: http, scheme: bearer, description: The administrator's token is in the file `token` of the data directory.}
  parameters:
    idempotencyKey: {name: Idempotency-Key, in: header, description: "Chosen by the client, different for each write", schema: {type: string, minLength: 1, maxLength: 128}}
  responses:
    problem: {description: The error, content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}}
  schemas:
    AccessKey:
      description: "An access key for the DynamoDB API."
      type: object
      required: [id, name, tables, actions, issuer, createdAt]
      properties:
        id: {type: string}
        secret: {type: string, description: "The secret key; only the first response to the request contains it"}
        name: {type: string}
        tables: {type: array, items: {type: string}}
        actions: {type: array, items: {type: string}}
        issuer: {type: string}
        createdAt: {type: string, format: date-time}
        expiresAt: {type: string, format: date-time}
    AccessPolicy:
      description: "The policy of a tenant."
      type: object
      required: [version, text]
      properties:
        version: {type: integer, description: "The version number; 0 if no policy was ever applied"}
        text: {type: string, description: "The policy in YAML, as it was applied"}
        changes: {type: array, items: {type: string}, description: "The rules and groups that changed, or that would change in a dry run"}
        unconfirmed: {type: array, items: {type: string}, description: "Servers that did not confirm it. It holds for them after `token-cache-grace` at the latest."}
    AcquireLock:
      description: "A claim, or its renewal when the request has a token."
      type: object
      properties:
        holder: {type: string, maxLength: 255, description: "Names the activity for people. Only the token proves who holds the lock."}
        leaseMs: {type: integer, minimum: 1, maximum: 3600000, default: 30000}
      additionalProperties: false
    AddSource:
      description: "A request to give a graph a source."
      type: object
      required: [upstream]
      properties:
        upstream: {$ref: "#/components/schemas/SourceUpstream"}
        quietMs: {type: integer, description: "How long the source must be idle before a refresh or promotion. Default: 5 seconds"}
        limitMs: {type: integer, description: "The maximum delay of a refresh or promotion. Default: a minute"}
        allowProtected: {type: boolean, description: "Whether it may commit to a protected main"}
        replace: {type: boolean, description: "Whether it replaces a source, and the rows of existing types. The filter, the mapping and the mode stay unless `upstream` has others"}
        allRows: {type: boolean, description: "Whether a replacement drops the filter, or a new source has none although other sources of its database have one"}
        confirm: {type: boolean, description: "Whether a replacement may give the graph tables, columns or rows that it did not receive. Without it, the request fails with `confirmation_required` and lists them"}
      additionalProperties: false
    AffectedReaders:
      description: "Those who read a graph without the right `unmask`."
      type: object
      required: [tokens, users, replicas]
      properties:
        tokens: {type: array, items: {type: string}, description: "Each as its name and id"}
        users: {type: array, items: {type: string}, description: "Those whom the policy gives access by name or by a group of their last sign-in"}
        replicas: {type: array, items: {type: string}, description: "The readers of the graph's feed on this server in the last hour, each as its token and address. They stop."}
    AppliedMigration:
      description: "The record that a branch has had a migration, so that `apply` skips its file."
      type: object
      required: [number, file, checksum]
      properties:
        number: {type: integer}
        file: {type: string, description: "The name of the migration's file"}
        checksum: {type: string, description: "The SHA-256 of its text, in hexadecimal"}
        execution: {type: string, description: "A random id, if it has changed rows. Branches that have executed it separately conflict in a merge."}
      additionalProperties: false
    ApplyPolicy:
      description: "A request with either `text` or `addRule`."
      type: object
      properties:
        text: {type: string, description: "The new policy in YAML"}
        addRule: {$ref: "#/components/schemas/UserRule", description: "Appends a rule, and keeps the rest of the text. Nothing changes if a rule of the user has the same patterns and all of the actions."}
        dryRun: {type: boolean, description: "Only validate the policy and list the changes"}
        ifVersion: {type: integer, description: "Fails unless the current policy has this version"}
      additionalProperties: false
    Approvals:
      description: "Who has approved what would be merged now, or what was merged."
      type: object
      required: [needed, users, overridden]
      properties:
        needed: {type: integer, description: "The number of approvals required by the target branch"}
        users: {type: array, items: {type: string}}
        overridden: {type: boolean, description: "Whether an administrator has merged it with fewer"}
    ApproveReview:
      description: "A request to approve a review. Another commit, resolution or change voids the approval."
      type: object
      properties:
        ifFrom: {type: string, description: "The `fromCommit` that the caller has seen. It is needed if the review was updated."}
        ifResolutions: {type: string, description: "The `resolutions` that the caller has seen. It is needed if the effect has changed since the review was opened, or if others have resolved conflicts."}
      additionalProperties: false
    ArchiveStatus:
      description: "What a server can read of the archives of its cell."
      type: object
      required: [keys, neededKeys, plaintext, checked, skipped, problems]
      properties:
        location: {type: string, description: "Absent without the setting `archive-location`"}
        keys: {type: array, items: {type: string}, description: "The ids of the server's keys; the first one writes"}
        neededKeys: {type: array, items: {type: string}, description: "Those of the cell's hibernated graphs and backups, and of the backups of its graphs"}
        plaintext: {type: boolean, description: "Whether some of these are not encrypted"}
        checked: {type: integer, description: "The number of checks: one for each hibernated graph and series of backups, and one for writes"}
        skipped: {type: integer, description: "The checks that were left after ten seconds or ten problems"}
        problems: {type: array, items: {type: string}}
    ArchivedBackup:
      description: "A backup in the archive location."
      type: object
      required: [id, at]
      properties:
        id: {type: string}
        at: {type: string, format: date-time, description: "The backup contains every commit before this time"}
    ArchivedBackups:
      description: "Backups, newest first."
      type: object
      required: [backups]
      properties:
        backups: {type: array, items: {$ref: "#/components/schemas/ArchivedBackup"}}
    AuditEntry:
      description: "Who did what. It has no row, key, parameter, password or query text."
      type: object
      required: [time, cell, action, outcome, count]
      properties:
        time: {type: string, format: date-time}
        cell: {type: string}
        user: {type: string, description: "The name, or the id after the deletion of the user"}
        client: {type: string, description: "The name of the token or agent, or of the rule or work of the server that has acted"}
        token: {type: string, description: "The id of the token or session"}
        address: {type: string, description: "The client's network address"}
        action: {type: string}
        graph: {type: string, description: "The graph's name at that time"}
        object: {type: string}
        outcome: {type: string, enum: [done, requested, refused], description: "`requested` is logged before the action runs, so the action may have failed"}
        result: {type: string, description: "The id of a commit or operation, a setting, or the code of a refusal"}
        count: {type: integer, description: "The number of sign-ins, refusals or checks of the right to read, in the minute before `time`; else 1"}
    AuditPage:
      description: "Entries of all cells. A page can be empty although more follow."
      type: object
      required: [entries, cursor, more]
      properties:
        entries: {type: array, items: {$ref: "#/components/schemas/AuditEntry"}}
        cursor: {type: string, description: "The position after these entries; it stays valid for later requests"}
        more: {type: boolean, description: "Whether the cells that have answered have further entries now"}
        silentCells: {type: array, items: {type: string}, description: "The cells that did not answer. The cursor keeps their positions."}
    Backup:
      description: "A backup on the server's machine, and the newest transaction in it."
      type: object
      required: [directory, commit, at, bytes]
      properties:
        directory: {type: string}
        commit: {type: string, description: "The newest transaction in the backup"}
        at: {type: string, format: date-time}
        bytes: {type: integer}
    BeginTransaction:
      description: "The settings of a transaction."
      type: object
      properties:
        at: {type: string, description: "A branch, `main` when absent"}
        message: {type: string, maxLength: 4096, description: "The commit message"}
        leaseMs: {type: integer, minimum: 100, maximum: 300000, description: "How long it lives after the arrival or the end of a request, also during a statement. Default: 30,000."}
      additionalProperties: false
    Blame:
      description: "Who wrote each value of a node or relationship."
      type: object
      required: [graph, commit, values]
      properties:
        graph: {type: string}
        commit: {type: string, description: "The commit that was read"}
        values: {type: array, items: {$ref: "#/components/schemas/ValueOrigin"}}
    Blocker:
      description: "An operation for which another one waits."
      type: object
      required: [id, kind]
      properties:
        id: {type: string}
        kind: {type: string}
    Branch:
      description: "A branch and its head. Every branch except the first has its parent and the commit at which it starts."
      type: object
      required: [graph, name, commit, protected, allowSelfMerge, approvals, ahead, behind, may, deleteOnMerge]
      properties:
        graph: {type: string}
        name: {type: string}
        commit: {type: string, description: "The head of the branch"}
        parent: {type: string, description: "The parent branch"}
        createdAt: {type: string, format: date-time}
        forkedAt: {type: string, description: "The commit of the parent at which the branch starts"}
        protected: {type: boolean, description: "Whether only merges of reviews change it"}
        allowSelfMerge: {type: boolean, description: "Whether authors may merge their own reviews although it is protected"}
        approvals: {type: integer, description: "How many other people must approve a review of it"}
        owner: {type: string, description: "Among tokens with a branch prefix, the only one that may change it"}
        ahead: {type: integer, description: "The number of commits that the parent does not contain, at most 100"}
        behind: {type: integer, description: "The number of commits of the parent that the branch does not contain, at most 100"}
        last: {$ref: "#/components/schemas/Commit", description: "Its newest commit"}
        may: {type: array, items: {type: string, enum: [write, merge, fork, schema, release, protect]}, description: "What the caller may do: commit to it, merge reviews into it, create branches and tags, change its schema, its release, or its protection"}
        lastOperation: {$ref: "#/components/schemas/Operation"}
        expiresAt: {type: string, format: date-time, description: "When its time to live ends, unless it gets a commit"}
        deleteOnMerge: {type: boolean, description: "Whether its merge deletes it"}
    BranchPage:
      description: "A page of branches. `next` is the position of the next page, empty on the last one."
      type: object
      required: [graph, branches]
      properties:
        graph: {type: string}
        branches: {type: array, items: {$ref: "#/components/schemas/Branch"}}
        next: {type: string}
    BranchTree:
      description: "A branch with all its descendants."
      type: object
      required: [graph, branches]
      properties:
        graph: {type: string}
        branches: {type: array, items: {$ref: "#/components/schemas/TreeEntry"}, description: "Depth first. Among the forks of a branch, the one that changed last is first, and one that is not indented is last."}
    Capacity:
      description: "The maximum number of graphs, and the disk and memory of an instance."
      type: object
      required: [graphs, bytes, memoryBytes]
      properties:
        graphs: {type: integer}
        bytes: {type: integer}
        memoryBytes: {type: integer}
    Caption:
      description: "The name of a node."
      type: object
      required: [label, text]
      properties:
        label: {type: string, description: "The node's labels, joined by colons"}
        text: {type: string}
        key: {type: string, description: "The node's key, present only if another node of the page, or of a review or its target, has a caption that looks the same"}
        warning: {type: string, description: "Only if the text or a key mixes scripts, such as `mixes Latin and Cyrillic`"}
    Cell:
      description: "One store of a fleet: a server, or a cluster. The sizes are those of one member at the last heartbeat."
      type: object
      required: [name, number, state, silent, tier, members, graphs, slots, storedBytes, freeBytes, memoryBytes]
      properties:
        name: {type: string}
        number: {type: integer, description: "0 for the control cell"}
        state: {type: string, enum: [joining, ready, cordoned, removed]}
        silent: {type: boolean, description: "Whether its heartbeats are missing"}
        tier: {type: string}
        members: {type: array, items: {$ref: "#/components/schemas/CellMember"}}
        graphs: {type: integer, description: "The number of occupied slots, including deleted and arriving graphs but not subgraphs"}
        slots: {type: integer}
        storedBytes: {type: integer}
        freeBytes: {type: integer}
        memoryBytes: {type: integer, description: "The memory use of the graphs that are loaded for queries"}
        heartbeatAt: {type: string, format: date-time}
        maintainedUntil: {type: string, format: date-time, description: "Until then, its instance is not replaced automatically"}
        replacementBlocked: {type: string, description: "The rule that keeps its silent instance from being replaced"}
        writeFailure: {type: string, description: "Why it could not commit at its last heartbeat; it then gets no new graphs"}
        lastOperation: {$ref: "#/components/schemas/Operation"}
        token: {type: string, description: "The token for `hedgerow up --cell-token`, valid once within an hour. Only the first response to the creation contains it."}
    CellMember:
      description: "A server of a cell."
      type: object
      required: [instance, url, zone, volumes]
      properties:
        instance: {type: string}
        url: {type: string}
        zone: {type: string}
        volumes: {type: array, items: {type: string}}
    Cells:
      description: "All cells by number, and the graphs that are moving between them."
      type: object
      required: [cells, moves]
      properties:
        cells: {type: array, items: {$ref: "#/components/schemas/Cell"}}
        moves: {type: array, items: {$ref: "#/components/schemas/Placement"}}
    Change:
      description: "A changed row: `data` has the new values and `before` the old ones. In an open graph they have the properties, `type` is the first label, and `key` is the element id."
      type: object
      required: [op, view]
      properties:
        op: {type: string, enum: [insert, update, delete]}
        type: {type: string}
        edge: {type: string}
        key: {}
        from: {}
        to: {}
        before: {type: object, additionalProperties: {}}
        data: {type: object, additionalProperties: {}}
        entity: {$ref: "#/components/schemas/ChangedEntity", description: "Only for a node of an open graph"}
        view: {$ref: "#/components/schemas/ChangeView"}
    ChangeBranch:
      description: "A request to change a branch."
      type: object
      required: [protected]
      properties:
        protected: {type: boolean}
        allowSelfMerge: {type: boolean, default: false, description: "Whether authors may merge their own reviews into the protected branch"}
        approvals: {type: integer, minimum: 0, maximum: 10, description: "How many users who are not its authors must approve a review. Then administrators cannot commit directly either. Default: as before."}
      additionalProperties: false
    ChangeGraphs:
      description: "A request to change many graphs. It has either `schema` or `files`."
      type: object
      required: [graphs]
      properties:
        graphs: {type: string, maxLength: 100, examples: ["cust/*"], description: "A pattern of names, in which `*` stands for any characters"}
        schema: {type: string, description: "The text of a .pg file"}
        file: {type: string, description: "The file name in error messages"}
        files: {type: object, additionalProperties: {type: string}, description: "The texts of a directory by relative path, such as `001_shop.pg`, `002_fill.cypher` and `checks/priced.cypher`; at most 2,000 files and 2 MiB"}
        "on": {type: string, description: "The branch of each graph. Default: `main`."}
        after: {type: string, description: "For a plan, `next` of the previous page"}
        upstream: {$ref: "#/components/schemas/SourceParameters", description: "What the directory's `source.json` leaves open"}
      additionalProperties: false
    ChangeGroup:
      description: "A created or deleted node with its relationships, a moved relationship, the same change of many rows, any other row alone, or a change of something besides rows."
      type: object
      required: [id, kind, op, rows, many, recreated, moved, samples, columns, unlistedValues, text, steps]
      properties:
        id: {type: string}
        kind: {type: string, enum: [rows, schema, import, migration, resolution, unavailable], description: "`rows` includes stored queries and checks. The other kinds come first, have `steps` instead of rows, and cannot be left out. `unavailable` says why the commits of an ended review cannot be compared."}
        op: {type: string, enum: [insert, update, delete]}
        rows: {type: integer, description: "The number of all its rows"}
        many: {type: boolean, description: "Whether it has the same change of many rows"}
        recreated: {type: boolean, description: "Whether its rows were deleted and created again with the same element id and equal values. This group precedes all other rows, has no samples, and is not in the summary."}
        moved: {type: boolean, description: "Whether its rows are pairs: a deleted relationship, then the one that replaces it"}
        title: {type: string, description: "What it does; absent for one row or step"}
        samples: {type: array, items: {$ref: "#/components/schemas/Change"}, description: "Its first rows, whose `before` and `data` lack the vectors"}
        columns: {type: array, items: {$ref: "#/components/schemas/ColumnSummary"}, description: "A summary of each property, if the group has more rows than samples or is `many`"}
        unlistedValues: {type: integer, description: "The number of values in properties beyond the limit of 1,000 columns"}
        text: {type: string, description: "The title, the samples and the columns, formatted for a terminal"}
        entry: {$ref: "#/components/schemas/ReviewEntry", description: "In a memory, in place of title, samples and columns"}
        steps: {type: array, items: {$ref: "#/components/schemas/ChangeStep"}}
    ChangeGroupPage:
      description: "A page of the groups of a review: steps, then rows, deletions first. Every row of the merge is in exactly one. In a memory, the entries come last, and an entity that comes or goes with the entries that name it is in none."
      type: object
      required: [fromCommit, intoCommit, summary, groups]
      properties:
        fromCommit: {type: string}
        intoCommit: {type: string}
        summary: {type: object, additionalProperties: {$ref: "#/components/schemas/Counts"}, description: "The changes of the whole review by label"}
        groups: {type: array, items: {$ref: "#/components/schemas/ChangeGroup"}}
        selectionRefusal: {type: string, description: "Why no row or group can be left out or commented on"}
        next: {type: string}
    ChangeHiddenProperties:
      description: "A request to change which properties are hidden. Each is `Type.property`, or `property` for all types. In an open graph, a mark always holds for all labels and types."
      type: object
      properties:
        hide: {type: array, items: {type: string}, maxItems: 1000}
        unhide: {type: array, items: {type: string}, maxItems: 1000}
        dryRun: {type: boolean, description: "Only report what would change"}
      additionalProperties: false
    ChangeLeader:
      description: "A request to change the leader."
      type: object
      required: [member]
      properties:
        member: {type: string}
        group: {type: integer, minimum: 0, default: 0}
      additionalProperties: false
    ChangeOutline:
      description: "Identifies a changed row without its properties."
      type: object
      required: [id, op, label, nodes, text]
      properties:
        id: {type: string}
        op: {type: string, enum: [insert, update, delete]}
        label: {type: string}
        nodes: {type: array, items: {$ref: "#/components/schemas/Caption"}, description: "The node, or the source and the target of a relationship"}
        text: {type: string, description: "The row on one line, formatted for a terminal"}
    ChangePassword:
      description: "A request to change the caller's password."
      type: object
      required: [current, password]
      properties:
        current: {type: string}
        password: {type: string}
      additionalProperties: false
    ChangeQuote:
      description: "A change as a review's timeline or its stale changes quote it. Long values end in an ellipsis."
      type: object
      required: [label, nodes, fields, unlistedFields]
      properties:
        op: {type: string, enum: [insert, update, delete], description: "Absent for a group or a conflict"}
        label: {type: string, description: "That of a row, the title of a group, the kind of a memory's entry, or the id of a conflict"}
        nodes: {type: array, items: {$ref: "#/components/schemas/Caption"}, description: "The node, or the source and the target of a relationship; otherwise empty"}
        fields: {type: array, items: {$ref: "#/components/schemas/ChangedField"}}
        unlistedFields: {type: integer, description: "The number of further fields"}
    ChangeRelease:
      description: "A change of a release."
      type: object
      required: [action]
      properties:
        action: {type: string, enum: [promote, rollback, follow], description: "`promote`, `rollback` or `follow`"}
        branch: {type: string, description: "The branch to release; `main` when absent"}
        commit: {type: string, description: "The commit to promote; default: the newest"}
        reason: {type: string, maxLength: 1000, description: "Why the commit is promoted although a check fails; needs the right to administer"}
      additionalProperties: false
    ChangeRetention:
      description: "A request to change how long old versions stay readable."
      type: object
      required: [days]
      properties:
        days: {type: integer, minimum: 1, maximum: 3650}
      additionalProperties: false
    ChangeRules:
      description: "Changes of the rules. An entry replaces the one of its name, null removes that, and others stay."
      type: object
      properties:
        merges: {type: object, additionalProperties: {$ref: "#/components/schemas/MergeRule"}}
        lifetimes: {type: object, additionalProperties: {$ref: "#/components/schemas/Lifetime"}}
        captions: {type: object, additionalProperties: {type: string}}
      additionalProperties: false
    ChangeSchema:
      description: "A request to change a schema. It has exactly one of `schema`, `addProperty`, `addRelationship` and `relax`."
      type: object
      properties:
        schema: {type: string, description: "The text of a .pg file"}
        "on": {type: string, description: "A branch. Default: `main`."}
        file: {type: string, description: "The file name in error messages"}
        ifVersion: {type: integer, description: "The change is rejected if the branch follows another version"}
        allowDataLoss: {type: boolean, description: "Erases what the change drops from all history and all files, by a second operation that the output names. Requires the right to administer."}
        addProperty: {$ref: "#/components/schemas/NewProperty"}
        addRelationship: {$ref: "#/components/schemas/NewRelationship"}
        relax: {$ref: "#/components/schemas/RelaxedRule"}
      additionalProperties: false
    ChangeSource:
      description: "A request to control a source."
      type: object
      required: [action]
      properties:
        action: {type: string, enum: [touch, pause, resume, skip, rebuild, migrate, confirm, verify]}
      additionalProperties: false
    ChangeSourcePassword:
      description: "A new password for all sources of a connection."
      type: object
      required: [address, password]
      properties:
        address: {type: string, description: "That of the sources; its parameters do not matter"}
        password: {type: string, description: "Stored encrypted, and never returned"}
      additionalProperties: false
    ChangeStep:
      description: "A change of the schema, an import mapping or a migration record, or a conflict's resolution."
      type: object
      required: [summary]
      properties:
        summary: {type: string}
        before: {type: string, description: "The declaration in the schema before the merge"}
        after: {type: string, description: "The declaration afterwards; absent if the summary contains it"}
        effect: {type: string, description: "What it does to existing rows and queries"}
    ChangeUser:
      description: "A request to change a user."
      type: object
      properties:
        password: {type: string, description: "A new password; setting it revokes the user's sessions and tokens"}
        disabled: {type: boolean, description: "True revokes all sessions and tokens of the user, and rejects sign-ins"}
      additionalProperties: false
    ChangeView:
      description: "A changed row as people and models read it. In all of its texts, backslashes and characters that are invisible or control a display are escaped."
      type: object
      required: [id, label, nodes, fields, subject, details]
      properties:
        id: {type: string, description: "Names the row within a review"}
        label: {type: string, description: "The labels, joined by colons, or the relationship type"}
        nodes: {type: array, items: {$ref: "#/components/schemas/Caption"}, description: "The node, or the source and the target of a relationship"}
        fields: {type: array, items: {$ref: "#/components/schemas/ChangedField"}, description: "The changed properties, or all of a node that the merge joins: the key of a relationship first, then texts, identifiers and times last"}
        subject: {type: string, description: "The label and the captions as text"}
        details: {type: string, description: "The fields on one line. It names all of them. Long values are cut, except those of checks and stored queries, and some that say little are left out."}
    ChangedEntity:
      description: "A changed node of an open graph."
      type: object
      properties:
        labelsBefore: {type: array, items: {type: string}, description: "Of a node that existed"}
        labels: {type: array, items: {type: string}, description: "Of a node that exists afterwards"}
    ChangedField:
      description: "A property before and after the change; absent where the row has none."
      type: object
      required: [name, kind]
      properties:
        name: {type: string}
        kind: {type: string, enum: [row, text, value, vector, identifier], description: "`row` stands for the labels, or for what the id was derived from"}
        before: {type: string}
        after: {type: string}
        words: {type: array, items: {$ref: "#/components/schemas/Span"}, description: "The difference of two texts or long values"}
        similarity: {type: number, description: "The cosine of two vectors"}
        kept: {type: boolean, description: "True for an unchanged property of a node that the merge joins, or of the key of a changed relationship; otherwise absent"}
    ChangedRow:
      description: "A row with the same key and other values in both results."
      type: object
      required: [from, to]
      properties:
        from: {type: array, items: {}}
        to: {type: array, items: {}}
    ChangedUser:
      description: "A user after a change."
      type: object
      required: [name, id]
      properties:
        name: {type: string}
        id: {type: string, description: "The id by which the audit log finds its entries, also after its deletion"}
        unconfirmed: {type: array, items: {type: string}, description: "Servers that did not confirm the change. It holds for them after `token-cache-grace` at the latest."}
    CheckBackup:
      description: "A request to check an archived backup."
      type: object
      properties:
        backup: {type: string, description: "The id of the backup. Default: the newest."}
      additionalProperties: false
    CheckQuery:
      description: "A request to check a query without running it."
      type: object
      required: [cypher]
      properties:
        cypher: {type: string}
        at: {type: string, description: "A branch, tag, commit or time. Default: `main`."}
      additionalProperties: false
    CloneGraph:
      description: "A request to clone a graph."
      type: object
      required: [address]
      properties:
        address: {type: string, description: "`https://SERVER/GRAPH`, or a publication or export: `https://HOST/PATH/manifest.json`, `s3://BUCKET/PREFIX`, or a directory of the server"}
        name: {type: string, description: "The name of the clone; default: the origin's name"}
        depth: {type: integer, minimum: 0, maximum: 1000, description: "From a server, the number of commits to replay after the snapshot. Default: 1,000"}
        follow: {type: boolean, description: "Whether the server keeps pulling"}
        token: {type: string, description: "An access token for the origin's server; stored, encrypted, only with `follow`"}
      additionalProperties: false
    CloseReview:
      description: "A request to end a review without a merge."
      type: object
      properties:
        reason: {type: string, maxLength: 2000}
        ifFrom: {type: string, description: "The request is rejected if the review has another `commit`. It is needed to reject the review of a standing branch that was updated."}
      additionalProperties: false
    Cluster:
      description: "A cluster with its members."
      type: object
      required: [id, members, retentionDays, format]
      properties:
        id: {type: string}
        members: {type: array, items: {$ref: "#/components/schemas/Member"}}
        retentionDays: {type: integer, description: "How long old versions of tables, operations and tokens are kept"}
        format: {type: integer, description: "The format version of the data and messages that the members write"}
    Column:
      description: "A column's name and its Cypher type; `ANY` when its values have several."
      type: object
      required: [name, type]
      properties:
        name: {type: string}
        type: {type: string}
    ColumnChoice:
      description: "Import options for a column."
      type: object
      properties:
        name: {type: string, description: "The property"}
        type: {type: string, description: "Its type in the schema language. An existing property changes only to `String`"}
        edge: {type: string, description: "For a column with references, the type of the relationships"}
        refersTo: {type: string, description: "The type or file whose keys the column has, `Type.column` for another unique column, or empty for none. A new name with a capital letter makes nodes of the values. Brackets, as in `[Person]`, split each string at a bar, a semicolon or a comma. The column `a+b` refers to a composite key, in the order of that key"}
        leftOut: {type: boolean}
      additionalProperties: false
    ColumnSummary:
      description: "The values of one property in a group, after the change or before the deletion."
      type: object
      required: [scope, name, property, rows, total, values]
      properties:
        scope: {type: string, description: "The rows that it describes: empty for the group's own, the type of the relationships that accompany its nodes, or `old` or `new` for the halves of moves. `old` also has the values that updates overwrite, if some are rare. `largest changes` has the updates that move a number farthest, each as one text."}
        name: {type: string}
        property: {type: boolean, description: "False if `name` is `node`, `source`, `target` or `labels` of the row itself"}
        rows: {type: integer, description: "The number of rows that have it"}
        total: {type: integer, description: "The number of rows in its scope"}
        distinct: {type: integer, description: "The number of distinct values; absent if they were not counted"}
        values: {type: array, items: {$ref: "#/components/schemas/ValueCount"}, description: "Most frequent first. Above 30 distinct values, only the most frequent and the rare ones."}
        min: {type: string, description: "The smallest number, if it has only numbers"}
        max: {type: string, description: "The largest number"}
    Commit:
      description: "One commit of a branch."
      type: object
      required: [commit, branch, at, actor, message, counts, readable, converts]
      properties:
        commit: {type: string}
        branch: {type: string}
        mergedFrom: {type: string, description: "The head of the merged branch"}
        at: {type: string, format: date-time}
        actor: {type: string}
        message: {type: string}
        counts: {type: object, additionalProperties: {$ref: "#/components/schemas/Counts"}, description: "The numbers of inserted, changed and deleted rows by type"}
        readable: {type: boolean, description: "False if its state is older than the retention of the graph"}
        origin: {type: string, description: "In a clone, the commit of the origin whose rows, time, actor and message it has"}
        summary: {type: string, description: "Its effect in one line, if it has no message. It names the rows of a small commit among the first 100 of a log's page, and otherwise has the counts."}
        author: {type: string, description: "Who wrote all its values, whereas the actor of a merge only merged them. Absent if several did, or if that is unknown."}
        review: {type: string, description: "The review that it merges"}
        converts: {type: boolean, description: "Whether it is a merge that brings a conversion of a property. It rewrites that type, so `counts` includes rows whose values stay the same. Only a log says so."}
    CommitPage:
      description: "A page of commits of a branch, newest first. `next` is the position of the next page, with older commits."
      type: object
      required: [graph, branch, commits]
      properties:
        graph: {type: string}
        branch: {type: string}
        commits: {type: array, items: {$ref: "#/components/schemas/Commit"}}
        next: {type: string}
    Compare:
      description: "A request to compare the results of queries on two versions."
      type: object
      required: [to]
      properties:
        queries: {type: array, items: {type: string}, description: "Names of queries of the graph. Default: its checks and watched queries, as `into` has them."}
        cypher: {type: string, description: "A query, instead of `queries`"}
        parameters: {type: object, additionalProperties: {}, description: "The parameters for `cypher`"}
        from: {type: string, description: "The first version, a view. Default: `into` of the merge, else `main`."}
        to: {$ref: "#/components/schemas/CompareTarget", description: "The second version: a view, or an object with `merge` or `review`"}
        limit: {type: integer, minimum: 0, maximum: 1000, default: 100, description: "The maximum number of rows in each list"}
      additionalProperties: false
    CompareMerge:
      description: "A hypothetical merge, which is not committed."
      type: object
      required: [from]
      properties:
        from: {type: string}
        into: {type: string, description: "The target branch; default: `main`"}
        resolutions: {type: array, items: {$ref: "#/components/schemas/ConflictChoice"}}
      additionalProperties: false
    CompareTarget:
      description: "A view as text, or an object with the result of a merge or review."
      oneOf: [{type: string}, {type: object, properties: {view: {type: string}, merge: {$ref: "#/components/schemas/CompareMerge"}, review: {type: string, description: "The merge that a review asks for, with its resolutions"}}, additionalProperties: false}]
    Comparison:
      description: "The results of one query on two versions of a graph: a line of the response."
      type: object
      required: [fromCommit, toCommit, columns, fromRows, toRows, counts, added, removed, changed, truncated, ms]
      properties:
        query: {type: string, description: "The name of the graph's query"}
        kind: {type: string, enum: [saved, watched, check], description: "`saved`: people run it. `watched`: reviews show how its result changes. `check`: it must have no rows, and a merge that gives it rows needs a reason."}
        fromCommit: {type: string, description: "The newest commit of the first version"}
        toCommit: {type: string, description: "For a merge, the head of `into`"}
        mergedCommit: {type: string, description: "For a merge, the head of `from`"}
        columns: {type: array, items: {type: string}}
        fromRows: {type: integer}
        toRows: {type: integer}
        counts: {$ref: "#/components/schemas/Counts", description: "The numbers of added (`inserted`), changed (`updated`) and removed (`deleted`) rows"}
        added: {type: array, items: {type: array, items: {}}, description: "The first added rows"}
        removed: {type: array, items: {type: array, items: {}}, description: "The first removed rows"}
        changed: {type: array, items: {$ref: "#/components/schemas/ChangedRow"}, description: "Rows that have the same first columns in both results, and other values"}
        truncated: {type: boolean, description: "Whether a list does not have all rows, or a result has more than 100,000 rows, which are not compared"}
        ms: {type: number, description: "The time to compute both results, in milliseconds"}
        problem: {$ref: "#/components/schemas/Problem", description: "Why the query has no result, as in the response of a failed request"}
    Conflict:
      description: "A conflict: both branches changed the same row or property, and one change would be lost."
      type: object
      required: [id, entity, type, keys, kind, base, ours, theirs, digest, problem, choices]
      properties:
        id: {type: string, description: "The id of the conflict: the row, and the property after a dot"}
        entity: {type: string, examples: ["Airport ABE"], description: "The row. Repeat it in a resolution."}
        type: {type: string, description: "The stored type of the row"}
        keys: {type: array, items: {type: string}, description: "As text: the key of a node, or those of a relationship's source and target, followed by its own if it has one"}
        caption: {type: string, description: "The row for people, as a review names it. Absent if only keys name it."}
        label: {type: string, description: "In an open graph, the first label of a node, or the type of a relationship"}
        kind: {type: string, examples: [property, deleted-and-changed, duplicate, id-collision], description: "`duplicate` has no resolution: its nodes must be unified"}
        property: {type: string}
        base: {$ref: "#/components/schemas/ConflictSide", description: "The state before both changes"}
        ours: {$ref: "#/components/schemas/ConflictSide", description: "The branch that gets the merge"}
        theirs: {$ref: "#/components/schemas/ConflictSide", description: "The merged branch"}
        digest: {type: string, description: "A digest of the three values. A stored resolution applies while it stays the same."}
        problem: {type: string}
        choices: {type: array, items: {type: string}, description: "The resolutions that can be merged, of `ours`, `theirs`, `base`, `sum` (the differences of both sides) and `value`"}
    ConflictChoice:
      description: "The choice for a conflict."
      type: object
      required: [conflict]
      properties:
        conflict: {type: string}
        take: {type: string, enum: [ours, theirs, base]}
        value: {}
      additionalProperties: false
    ConflictSide:
      description: "One side of a conflict: the state before both changes, the branch that gets the merge (`ours`), or the merged branch (`theirs`). It has the commit that set the value, if that is known, also if a merge brought it to the branch."
      type: object
      required: [value, text]
      properties:
        value: {description: "The value, or all properties of a row; null if there is none"}
        text: {type: string, description: "The same in short, as a word diff against the base if it can"}
        commit: {type: string}
        actor: {type: string}
        at: {type: string, format: date-time}
        message: {type: string}
    Counts:
      description: "The numbers of inserted, updated and deleted rows of one type."
      type: object
      required: [inserted, updated, deleted]
      properties:
        inserted: {type: integer}
        updated: {type: integer}
        deleted: {type: integer}
    CreateBackup:
      description: "A request to create a backup."
      type: object
      required: [directory]
      properties:
        directory: {type: string, description: "An absolute path that does not exist yet"}
      additionalProperties: false
    CreateBranch:
      description: "A request to create a branch."
      type: object
      properties:
        name: {type: string, pattern: "^[A-Za-z][A-Za-z0-9._/-]{0,99}$", description: "The name of the new branch; default: one that the caller may create, such as `draft/3f9c0a1b7d2e` after the branch prefix of its token"}
        from: {type: string, description: "The branch, tag, commit or time to start from. Default: `main`."}
        lifetime: {$ref: "#/components/schemas/Lifetime", description: "When the branch is deleted automatically; default: the graph's rule for its prefix, or never"}
      additionalProperties: false
    CreateCell:
      description: "A request to add a cell."
      type: object
      required: [name]
      properties:
        name: {type: string}
        tier: {type: string, description: "The cell's tier; default: standard"}
      additionalProperties: false
    CreateGraph:
      description: "A request to create a graph."
      type: object
      required: [name]
      properties:
        name: {type: string, pattern: "^[A-Za-z][A-Za-z0-9._/-]{0,99}$"}
        schema: {type: string, description: "The text of a .pg file. Without it the graph is open: it takes any labels and properties."}
        file: {type: string, description: "The file name in error messages. Default: the name with `.pg`."}
        placement: {$ref: "#/components/schemas/Requirements"}
      additionalProperties: false
    CreateKey:
      description: "A request to create a key."
      type: object
      required: [name]
      properties:
        name: {type: string, minLength: 1, maxLength: 64, pattern: "^[A-Za-z0-9_+=,.@-]+$", description: "The holder of the key"}
        tables: {type: array, items: {type: string}, maxItems: 100, description: "Names of tables, or prefixes followed by `*`. Default: all tables. An empty list means none."}
        actions: {type: array, items: {type: string}, maxItems: 100, description: "Actions of DynamoDB, or `read`, `write` and `admin`. Default: `read`. An empty list means none."}
        validSeconds: {type: integer, minimum: 1, maximum: 315360000, description: "The lifetime in seconds; default: never expires"}
      additionalProperties: false
    CreateTag:
      description: "A request to create a tag."
      type: object
      required: [name]
      properties:
        name: {type: string, pattern: "^[A-Za-z][A-Za-z0-9._/-]{0,99}$", description: "The tag's name, unique among the tags and branches of the graph"}
        at: {type: string, description: "A branch, tag, commit or time. Default: `main`."}
        message: {type: string, maxLength: 4096}
      additionalProperties: false
    CreateTenant:
      description: "A request to create a tenant."
      type: object
      required: [name]
      properties:
        name: {type: string}
      additionalProperties: false
    CreateToken:
      description: "A request to create a token."
      type: object
      required: [name]
      properties:
        name: {type: string, minLength: 1, maxLength: 128, description: "The actor of commits and operations"}
        right: {type: string, enum: [read, write, administer], description: "`write` includes `read`. `administer` includes both, and the deletion of graphs and the administration of tokens."}
        graphs: {type: array, items: {type: string}, maxItems: 100, description: "Names or ids of graphs, or patterns in which an asterisk stands for any characters. The token sees only these. Default: all graphs. An empty list means none."}
        branches: {type: string, description: "The prefix of branches that the token can write, such as `agent/`, or one name followed by `$`. Default: all branches. An empty string means none."}
        queries: {type: array, items: {type: string}, maxItems: 1000, description: "Names of stored queries. The token can then only run these, on its `graphs`, with their text of `main`. A mutation also needs the right `write`."}
        validSeconds: {type: integer, minimum: 1, maximum: 315360000, description: "The lifetime in seconds; required for a user's token. Default: never expires."}
        ownerless: {type: boolean, description: "Whether an administrator who has signed in creates a token that is independent of users. Otherwise it has at most the current grants of its owner, and never approves."}
        memory: {type: string, description: "The name or id of a graph. The token can then call only the endpoints and the tools of this memory, and has the right `write` by default. It takes no `graphs` or `queries`."}
        scope: {type: string, minLength: 1, maxLength: 200, description: "Binds a token for a `memory` to this scope, such as the id of an end user. It then reads that scope and global data, and changes only that scope, on its own standing branch."}
        unmask: {type: boolean, description: "Whether it reads hidden properties, as administrators do. A user's token also needs the user to have that right."}
      additionalProperties: false
    CreateUser:
      description: "A request to create a user."
      type: object
      required: [name, password]
      properties:
        name: {type: string, description: "The user name: 1 to 64 characters from a-z, 0-9, '.', '_' and '-'. It can never be reused."}
        password: {type: string, description: "The password, 8 to 1,024 characters"}
      additionalProperties: false
    Credential:
      description: "A token, a user or an access key, without its secret."
      type: object
      required: [kind, id, name, tenant, createdAt]
      properties:
        kind: {type: string, enum: [token, user, key]}
        id: {type: string}
        name: {type: string}
        tenant: {type: string}
        createdAt: {type: string, format: date-time}
    Credentials:
      description: "An attempt to sign in with a password."
      type: object
      required: [user, password]
      properties:
        user: {type: string, description: "The user, as `NAME`, or `TENANT/NAME`"}
        password: {type: string}
      additionalProperties: false
    Dataset:
      description: "A named series of imports."
      type: object
      required: [name, tables]
      properties:
        name: {type: string}
        tables: {type: array, items: {$ref: "#/components/schemas/DatasetTable"}}
    DatasetTable:
      description: "The mapping of one table."
      type: object
      required: [name, ofNodes, key, files]
      properties:
        name: {type: string, description: "A type or label; empty for the entry that lists the graph files"}
        ofNodes: {type: boolean}
        key: {type: array, items: {type: string}, description: "The properties that identify a node, or a relationship among those with the same ends"}
        files: {type: array, items: {type: string}, description: "The names of the files from which it was imported, at most 1,001"}
    Datasets:
      description: "All datasets of a branch, ordered by name. Imports create at most 100."
      type: object
      required: [graph, datasets]
      properties:
        graph: {type: string}
        datasets: {type: array, items: {$ref: "#/components/schemas/Dataset"}}
    DeletedGraph:
      description: "A graph that can be undeleted."
      type: object
      required: [id, name, createdAt, deletedAt, expiresAt]
      properties:
        id: {type: string}
        name: {type: string}
        createdAt: {type: string, format: date-time}
        deletedAt: {type: string, format: date-time}
        expiresAt: {type: string, format: date-time, description: "It is removed within an hour after this time"}
    DeletedGraphPage:
      description: "A page of deleted graphs. `next` is the position of the next page, empty on the last one."
      type: object
      required: [graphs]
      properties:
        graphs: {type: array, items: {$ref: "#/components/schemas/DeletedGraph"}}
        next: {type: string}
    DeletedTag:
      description: "A deleted tag and the commit that it named."
      type: object
      required: [graph, name, commit]
      properties:
        graph: {type: string}
        name: {type: string}
        commit: {type: string}
    DeletedTree:
      description: "A branch that was deleted with its forks."
      type: object
      required: [graph, name, branches]
      properties:
        graph: {type: string}
        name: {type: string}
        branches: {type: integer, description: "How many the request has deleted, with this one"}
    Delta:
      description: "A commit in the change feed, or the part of it that fits on the page. To follow it, apply its schema, and then load the changes of all its parts together."
      type: object
      required: [commit, at, actor, message, needsSnapshot, changes, last]
      properties:
        commit: {type: string}
        at: {type: string, format: date-time}
        actor: {type: string}
        author: {type: string, description: "Who wrote all its values. It differs from the actor in a merge, and is absent if several did or it is unknown."}
        message: {type: string}
        schema: {type: string, description: "The text of the new schema, with `@rename_from` for what the commit renames. Only the first part of a commit that creates the graph or changes its schema has it."}
        needsSnapshot: {type: boolean, description: "True in the first part of a commit that changes values which neither its schema nor its changes express, as a conversion does. Export this or a later commit, and continue after that one."}
        migrations: {type: array, items: {$ref: "#/components/schemas/AppliedMigration"}, description: "All migration records after the commit. Only the first part of a commit that changes them has them."}
        ranMigration: {type: integer, description: "The number of the one among `migrations` that the commit has run. A merge that brings a migration has none."}
        changes: {type: array, items: {$ref: "#/components/schemas/Row"}, description: "Rows as a load reads them, with the `op` `insert`, `upsert` for a changed row with all its values, or `delete`"}
        last: {type: boolean, description: "False if the commit continues on the next page"}
    Diff:
      description: "The difference between two views."
      type: object
      required: [graph, from, to, counts, counted, changes, truncated]
      properties:
        graph: {type: string}
        from: {type: string}
        to: {type: string}
        counts: {type: object, additionalProperties: {$ref: "#/components/schemas/Counts"}, description: "The numbers of inserted, changed and deleted rows by type"}
        counted: {type: boolean, description: "Whether `counts` is complete. It is not if more than 250,000 rows differ."}
        changes: {type: array, items: {$ref: "#/components/schemas/Change"}, description: "Nodes before relationships, ordered by type and key"}
        truncated: {type: boolean, description: "Whether there are more changes after this page"}
        next: {type: string, description: "The `after` of the next page; absent on the last one"}
        schema: {type: array, items: {type: string}, description: "The steps from the schema of one view to that of the other. Absent if there are none, in a review, and for a caller from whom properties are hidden."}
    DryRunMerge:
      description: "A request for a dry run of a merge. `limit` and `after` select conflicts."
      type: object
      required: [from]
      properties:
        from: {type: string}
        into: {type: string, description: "The target branch; default: `main`"}
        ifFrom: {type: string, description: "The request is rejected if `from` has another head"}
        ifHead: {type: string, description: "The request is rejected if `into` has another head"}
        limit: {type: integer, minimum: 0, maximum: 1000, default: 1000, description: "The maximum number of listed conflicts"}
        after: {type: string, description: "`next` of the previous page of conflicts"}
      additionalProperties: false
    DryRunPick:
      description: "A request for a dry run of a revert or a cherry-pick. `limit` and `after` select conflicts."
      type: object
      required: [commit]
      properties:
        commit: {type: string}
        "on": {type: string, description: "The target branch; default: `main`"}
        limit: {type: integer, minimum: 0, maximum: 1000, default: 1000, description: "The maximum number of listed conflicts"}
        after: {type: string, description: "`next` of the previous page of conflicts"}
      additionalProperties: false
    EdgeCell:
      description: "A relationship in a cell, with the keys of its ends where they are known."
      type: object
      required: [type, properties]
      properties:
        type: {type: string, description: "The relationship type"}
        edge: {type: string, description: "The type's name in rows, such as `Person:LIKES:Post`, if it is not `type`"}
        from: {}
        to: {}
        properties: {type: object, additionalProperties: {}}
        id: {type: string, description: "In an open graph, and with typed values: its element id"}
        ends: {type: array, items: {type: string}, description: "In a typed graph, the types of its source and target. With plain values, only if they are different nodes with equal keys"}
        endNames: {type: array, items: {type: string}, description: "With typed values: the type and the name of each end, for the first 1,000 ends of a result"}
        name: {type: string, description: "With typed values: its caption, if the rules of the graph choose one for its type"}
        virtual: {type: boolean, description: "With typed values: true if a procedure has computed it, and no graph stores it"}
    EdgeType:
      description: "The relationships of one type between two node types. A type with several ends is listed once for each pair of them."
      type: object
      required: [name, relationshipType, multi, key, properties, from, to]
      properties:
        name: {type: string, description: "The name in rows, changes and counts: the relationship type, or `Source:TYPE:Target` if another pair or type has that name too"}
        relationshipType: {type: string, description: "The name in Cypher"}
        multi: {type: boolean, description: "Whether parallel relationships have generated ids"}
        key: {type: array, items: {type: string}}
        properties: {type: array, items: {$ref: "#/components/schemas/Property"}}
        description: {type: string}
        from: {type: string}
        to: {type: string}
    EraseNode:
      description: "What to erase: a node by its type and key, or what a query returns. It is in the body, because URLs are logged."
      type: object
      properties:
        type: {type: string}
        key: {type: array, items: {type: string}, description: "The values of its key as a string, or its generated id"}
        cypher: {type: string, maxLength: 65536, description: "Reads main together with the deleted rows and those of other branches. It returns at most 2,000 nodes and relationships. For a map such as `{row: n, earlier: ['name']}`, the row stays, and those properties keep only their present value on main"}
        parameters: {type: object, additionalProperties: {}, description: "JSON values; `{\"$date\": \"2026-01-31\"}` is a date"}
        texts: {type: array, items: {type: string}, description: "At most 100; messages and reviews that contain one of them are erased too"}
        allowReturn: {type: boolean, description: "Whether imports and pushes may create the nodes again"}
      additionalProperties: false
    EraseScope:
      description: "The scope to erase."
      type: object
      required: [scope]
      properties:
        scope: {type: string, minLength: 1, maxLength: 200}
      additionalProperties: false
    ErasedRow:
      description: "A row of an erasure."
      type: object
      required: [row, properties, versions]
      properties:
        row: {type: string}
        properties: {type: array, items: {type: string}, description: "Those that lose their earlier values; empty if the whole row goes"}
        versions: {type: integer, description: "The stored versions that go or change"}
    ErasurePlan:
      description: "What an erasure would remove, and where the strings of those rows would remain."
      type: object
      required: [rows, relationships, occurrences, notes]
      properties:
        rows: {type: array, items: {$ref: "#/components/schemas/ErasedRow"}}
        relationships: {type: integer, description: "The number of those that go, also with their nodes"}
        occurrences: {type: array, items: {$ref: "#/components/schemas/Occurrence"}, description: "The rarest first"}
        notes: {type: array, items: {type: string}, description: "What the erasure or this search cannot reach"}
    Explanation:
      description: "Whether a user may do something."
      type: object
      required: [allowed, reason]
      properties:
        allowed: {type: boolean}
        rule: {type: string, description: "The first rule that grants the action"}
        reason: {type: string, description: "An explanation, which also covers branch protection"}
    Fact:
      description: "A fact with the time and the actor of the commit that wrote its text."
      type: object
      required: [id, text, pinned, earlier]
      properties:
        id: {type: string}
        text: {type: string, description: "Its first 2,000 characters"}
        at: {type: string, format: date-time}
        author: {type: string, description: "Absent if that is the caller; `(unknown)` if blame finds none"}
        scope: {type: string}
        when: {type: string}
        pinned: {type: boolean}
        earlier: {type: array, items: {type: string}, description: "Up to five texts that it has replaced, the latest first"}
    FactPage:
      description: "A page of facts. `next` is the position of the next page, empty on the last one."
      type: object
      required: [facts, warnings]
      properties:
        facts: {type: array, items: {$ref: "#/components/schemas/Fact"}}
        next: {type: string}
        warnings: {type: array, items: {type: string}}
    Feed:
      description: "A page of the change feed. Take a new snapshot if `graphId` or `epoch` differs from the previous page."
      type: object
      required: [graph, graphId, branch, epoch, head, commits, next, captions, datasets, hidden]
      properties:
        graph: {type: string}
        graphId: {type: string, description: "The id of the graph, which differs if another graph has taken its name"}
        branch: {type: string}
        epoch: {type: integer, description: "Changes when an erasure removes data from earlier commits. The feed does not list what was erased."}
        head: {type: string, description: "The newest commit of the branch"}
        release: {type: string, description: "The commit that readers see, if the branch has a pinned release"}
        commits: {type: array, items: {$ref: "#/components/schemas/Delta"}, description: "Oldest first; empty if there is no commit after the position"}
        next: {type: string, description: "The `after` of the next request"}
        seed: {type: string, description: "The seed from which an open graph derives ids; only for callers who may write"}
        captions: {type: object, additionalProperties: {type: string}, description: "By label, the property that names its nodes now. They belong to no commit."}
        datasets: {type: array, items: {type: string}, description: "The names of the branch's datasets now. Their baselines are not in the feed."}
        hidden: {type: array, items: {type: string}, description: "The marks of the graph's hidden properties now. The feed has their values."}
    FileChoice:
      description: "Import options for a file."
      type: object
      properties:
        type: {type: string, description: "The type of the rows"}
        node: {type: boolean, description: "Whether the rows are nodes, also if each only connects two others"}
        key: {type: array, items: {type: string}, description: "The columns that identify a row"}
        ends: {type: array, items: {type: string}, description: "The columns of the source and the target, to make the rows relationships"}
        columns: {type: object, additionalProperties: {$ref: "#/components/schemas/ColumnChoice"}}
        encoding: {type: string, description: "The character encoding of a CSV file, such as `windows-1252`; UTF-8 by default"}
        separator: {type: string, description: "The CSV field separator: one character, or `tab`; by default it is detected from the first line"}
        header: {type: boolean, description: "Whether the first line of a CSV file names its columns; by default, this is inferred from the values"}
        dateOrder: {type: string, enum: [dmy, mdy], description: "The order of day and month in dates such as 01/02/2026; by default, this is inferred from other values"}
        skipBadRows: {type: boolean, description: "Whether rows that cannot be read, or lack their key or an end, are left out and counted"}
        names: {type: array, items: {type: string}, description: "The columns of a CSV file without a header"}
        padShortRows: {type: boolean, description: "Whether the fields that a row of a CSV file lacks are null; by default, such a row is an error"}
        skipLines: {type: integer, description: "The number of lines above the header of a CSV file; by default, a title there is an error"}
        skipTotals: {type: boolean, description: "Whether the rows of a CSV file with a label such as Total or North Total are left out; by default, such a row is an error"}
        dateFormats: {type: object, additionalProperties: {type: string}, description: "By column, the pattern of its dates, such as `d/M/yy` or `dd-MMM-yyyy HH:mm`; or `excel` or `excel-time` for Excel's serial numbers"}
        timeZone: {type: string, description: "The time zone of the times without an offset, such as `Europe/Berlin`; by default they are read as UTC, with a note"}
      additionalProperties: false
    FindRequest:
      description: "A search by property values."
      type: object
      required: [type]
      properties:
        type: {type: string, description: "A node type, a relationship type or an interface"}
        where: {type: object, additionalProperties: {}, description: "The values of properties, as in a row. `null` finds rows without a value."}
        at: {type: string, description: "A branch, tag, commit or time. Default: `main`."}
        limit: {type: integer, minimum: 1, maximum: 1000, default: 100}
        after: {type: object, additionalProperties: {}, description: "`next` of the previous page"}
      additionalProperties: false
    FleetPlan:
      description: "What a drain or a rebalance would move."
      type: object
      required: [transfers]
      properties:
        transfers: {type: array, items: {$ref: "#/components/schemas/Transfer"}}
    Forget:
      description: "What to forget. An unknown id, name or link fails the request."
      type: object
      properties:
        facts: {type: array, items: {type: string}, maxItems: 100, description: "The ids of the facts to forget"}
        entities: {type: array, items: {type: string}, maxItems: 100, description: "The names of the entities to forget, with the facts about them. Other scopes keep their entities."}
        links: {type: array, items: {$ref: "#/components/schemas/MemoryLink"}, maxItems: 100}
        scope: {type: string, maxLength: 200, description: "The project whose facts can be forgotten, besides those without a scope"}
        propose: {type: boolean, default: true, description: "Whether a review is opened afterwards. An open one is updated only if something was deleted."}
      additionalProperties: false
    Fork:
      description: "A request to fork a graph."
      type: object
      required: [name]
      properties:
        name: {type: string, pattern: "^[A-Za-z][A-Za-z0-9._/-]{0,99}$", description: "The name of the new graph"}
        at: {type: string, description: "A branch, tag, commit or time. Default: `main`."}
      additionalProperties: false
    Found:
      description: "A page, in the order of the keys."
      type: object
      required: [graph, branch, commit, rows]
      properties:
        graph: {type: string}
        branch: {type: string}
        commit: {type: string}
        rows: {type: array, items: {$ref: "#/components/schemas/FoundRow"}, description: "Either nodes or relationships"}
        next: {type: object, additionalProperties: {}, description: "The position of the next page. Absent on the last page."}
        source: {$ref: "#/components/schemas/SourceFreshness"}
    FoundRow:
      description: "A node, which has a type, a key and an id, or a relationship, which has its type as `edge` and the keys of its ends."
      type: object
      required: [key, version, properties]
      properties:
        type: {type: string}
        edge: {type: string}
        from: {}
        to: {}
        key: {}
        id: {type: string}
        version: {type: string, description: "The commit that wrote it"}
        properties: {type: object, additionalProperties: {}}
        labels: {type: array, items: {type: string}, description: "The labels of a node of an open graph, whose `type` is the first of them"}
        caption: {type: string, description: "The display name of a node in an open graph"}
    Freshness:
      description: "The commit that readers of a branch see, compared with its newest commit."
      type: object
      required: [state, head, headAt, visible, visibleAt, commits, lagMs]
      properties:
        state: {type: string, enum: [fresh, behind], description: "`behind` when a release is pinned and the branch has newer commits"}
        head: {type: string, description: "The newest commit"}
        headAt: {type: string, format: date-time}
        visible: {type: string, description: "The commit that readers see"}
        visibleAt: {type: string, format: date-time}
        commits: {type: integer, description: "How many commits readers do not see, at most 1,000"}
        lagMs: {type: integer, description: "The age of the oldest commit that readers do not see"}
    GqFile:
      description: "The text of a .gq file."
      type: object
      required: [text, edition]
      properties:
        text: {type: string, maxLength: 1048576}
        edition: {type: integer, description: "The edition of the language. Only 2 is supported. There is no default, because the same text can have another meaning in edition 3."}
      additionalProperties: false
    Grant:
      description: "What a rule of the policy allows a user."
      type: object
      required: [rule, actions, graphs, branches, queries]
      properties:
        rule: {type: string}
        actions: {type: array, items: {type: string}}
        graphs: {type: array, items: {type: string}, description: "Patterns of graph names"}
        branches: {type: array, items: {type: string}, description: "Patterns of branch names; they restrict only writes"}
        queries: {type: array, items: {type: string}, description: "The stored queries that the action `run` allows"}
    Graph:
      description: "A graph with its default branch, row counts and last operation."
      type: object
      required: [id, name, tenant, createdAt, schemaVersion, branch, commit, counts, hibernated]
      properties:
        id: {type: string}
        name: {type: string}
        tenant: {type: string}
        createdAt: {type: string, format: date-time}
        schemaVersion: {type: integer}
        branch: {type: string, description: "The default branch"}
        commit: {type: string, description: "The head of the default branch"}
        counts: {type: object, additionalProperties: {type: integer}, description: "The number of nodes or relationships by type"}
        freshness: {$ref: "#/components/schemas/Freshness"}
        lastOperation: {$ref: "#/components/schemas/Operation"}
        hibernated: {type: boolean, description: "Whether its rows are in the archive location, until the next request for them"}
        restored: {$ref: "#/components/schemas/RestoreReport", description: "The restore report; only in the response to a restore, or to the load of a dump"}
        recentExecutionMs: {type: number, description: "Only in the order by usage: the execution time of the last seven days, in its current cell"}
        behindSource: {$ref: "#/components/schemas/SourcePeriod", description: "Since when and why main lacks changes of its source; absent if it is fresh or has none"}
    GraphPage:
      description: "A page of graphs."
      type: object
      required: [graphs]
      properties:
        graphs: {type: array, items: {$ref: "#/components/schemas/Graph"}}
        next: {type: string, description: "The position of the next page, empty on the last one"}
        offline: {type: array, items: {$ref: "#/components/schemas/OfflineGraph"}, description: "When sorted by name, the graphs of this page whose cell did not answer"}
        silentCells: {type: array, items: {type: string}, description: "In other sort orders, the cells that did not answer, and whose graphs are missing"}
    GraphPlan:
      description: "The graphs with the same plan. Without steps and refusals, they are up to date."
      type: object
      required: [steps, refusals, graphs]
      properties:
        steps: {type: array, items: {type: string}}
        refusals: {type: array, items: {$ref: "#/components/schemas/Violation"}}
        brokenQueries: {type: array, items: {$ref: "#/components/schemas/Violation"}, description: "The stored queries that no longer work after it. Absent: none."}
        graphs: {type: array, items: {type: string}, description: "Their names"}
        confirmations: {type: array, items: {$ref: "#/components/schemas/Violation"}, description: "What a changed source gives or takes only with `confirm`. Absent: nothing."}
    GraphPlans:
      description: "The plans of a page of graphs. `next` is the position of the next page."
      type: object
      required: [plans]
      properties:
        plans: {type: array, items: {$ref: "#/components/schemas/GraphPlan"}}
        next: {type: string, description: "The `after` of the next page; absent on the last one"}
    GraphRules:
      description: "The rules of a graph."
      type: object
      required: [merges, lifetimes, captions]
      properties:
        merges: {type: object, additionalProperties: {$ref: "#/components/schemas/MergeRule"}, description: "The automatic merge rules, by the name of the protected branch"}
        lifetimes: {type: object, additionalProperties: {$ref: "#/components/schemas/Lifetime"}, description: "The lifetimes, by a prefix of names, for branches that do not set it themselves. The longest one applies."}
        captions: {type: object, additionalProperties: {type: string}, description: "By label or relationship type, the property that gives its captions"}
    GraphStorage:
      description: "The retention of a graph, and its size on the server that answers. The sizes of a large graph can be some minutes old."
      type: object
      required: [graph, stateBytes, historyBytes, diskBytes]
      properties:
        graph: {type: string}
        retentionDays: {type: integer, description: "How long a commit stays readable after the next one; absent if history is kept forever"}
        readableSince: {type: string, format: date-time, description: "Every state from this time on is readable; absent if the whole history is"}
        stateBytes: {type: integer, description: "The size of the current rows, indexes and logs of all branches, before compression"}
        historyBytes: {type: integer, description: "The size of older versions and deleted rows, before compression"}
        diskBytes: {type: integer, description: "The approximate total size on disk, which counts against the tenant's quota; 0 while the graph is hibernated"}
    Group:
      description: "A Raft group."
      type: object
      required: [group, term, committed, replicas]
      properties:
        group: {type: integer}
        term: {type: integer, description: "Grows with every election"}
        committed: {type: integer, description: "The index of the newest committed log entry"}
        replicas: {type: array, items: {$ref: "#/components/schemas/Replica"}}
    Health:
      description: "Whether the server is alive or accepts requests, and the checks that decide it."
      type: object
      required: [status]
      properties:
        status: {type: string, enum: [alive, ready]}
        checks: {type: array, items: {$ref: "#/components/schemas/HealthCheck"}}
    HealthCheck:
      description: "The result of one check."
      type: object
      required: [name, ok, detail]
      properties:
        name: {type: string}
        ok: {type: boolean}
        detail: {type: string, description: "The problem; empty when there is none"}
    HiddenProperties:
      description: "The properties of a graph that only callers with the right `unmask` can read. Their names are not secret."
      type: object
      required: [graph, properties, marks]
      properties:
        graph: {type: string}
        properties: {type: array, items: {type: string}, description: "Those of `main`, with their present names, and with all that is computed from them. `*.name` stands for all nodes and relationships."}
        marks: {type: array, items: {type: string}, description: "As they were set, or came with a copy. They cover all branches and commits."}
        losing: {$ref: "#/components/schemas/AffectedReaders", description: "Who could read the graph's properties before the request, and cannot read these. Present if an administrator of the tenant hides something."}
        warnings: {type: array, items: {type: string}, description: "About marks that match nothing yet"}
    ImportAnswer:
      description: "A possible answer. To give it, add its `answers` and `dataset` to the request for the proposal."
      type: object
      required: [text, option, answers]
      properties:
        text: {type: string, description: "What it means, for people"}
        option: {type: string, description: "The option of `hedgerow import` that gives it"}
        answers: {type: object, additionalProperties: {type: string}}
        dataset: {type: string}
    ImportChoices:
      description: "A request for a proposal."
      type: object
      properties:
        graph: {type: string, description: "An existing graph to import into"}
        files: {type: object, additionalProperties: {$ref: "#/components/schemas/FileChoice"}, description: "Options by file name. Those of a ZIP archive apply to the files in it"}
        repeated: {type: string, enum: [FIRST, LAST], description: "Which of several rows with the same key counts. Without it, rows that differ are rejected"}
        missing: {type: string, enum: [CREATE, SKIP], default: CREATE, description: "What happens to a reference without a node: it is created with its key, or the relationship is left out"}
        "on": {type: string, description: "The branch of `graph` that gets the rows; main by default"}
        schema: {type: string, description: "A schema to use. For a new graph, what it lacks is left out. With `graph`, it replaces the graph's schema, and gets what is new in the files"}
        sync: {type: boolean, default: false, description: "Whether the load deletes the rows that this dataset has created and that its files now lack, in the tables that are sent"}
        nulls: {type: array, items: {type: string}, description: "Words that mean null in every column, also in strings"}
        decimalMark: {type: string, enum: [POINT, COMMA], description: "The decimal separator for numbers such as 1.605 that can be read both ways; by default, other values must show it"}
        sent: {type: integer, description: "The number of files that the caller has sent. If the server has another number, as after a failover, the request fails with `not_found`"}
        by: {type: object, additionalProperties: {type: string}, description: "For an open graph, the property that identifies the nodes of a label, or parallel relationships of a type. The dataset remembers it"}
        dataset: {type: string, pattern: "^[A-Za-z0-9][A-Za-z0-9._-]{0,63}$", default: default, description: "Names the series of imports to which the files belong. It stores their mapping, and the values last read from them as the base of the next merge"}
        captions: {type: object, additionalProperties: {type: string}, description: "By type, the property that names its rows for people. For a graph that exists, this needs the right to administer it"}
        answers: {type: object, additionalProperties: {type: string}, description: "By the subject of a question, `FILE` or `FILE.COLUMN`: `dropped`, `kept` or `renamed:NAME`. A split file has several names, separated by commas. The dataset remembers them"}
      additionalProperties: false
    ImportEnded:
      description: "An import whose files were deleted."
      type: object
      required: [ended]
      properties:
        ended: {type: string, description: "Its id"}
    ImportFile:
      description: "A file that the server has received."
      type: object
      required: [name, bytes]
      properties:
        name: {type: string}
        bytes: {type: integer}
    ImportProposal:
      description: "A proposal, with the first rows of each file."
      type: object
      required: [schema, tables, problems, losses, unused, notes, queries, samples, captions]
      properties:
        schema: {type: string, description: "In the schema language"}
        tables: {type: array, items: {$ref: "#/components/schemas/ProposedTable"}}
        problems: {type: array, items: {$ref: "#/components/schemas/RowProblem"}, description: "Rows that cannot be loaded as they are"}
        losses: {type: array, items: {$ref: "#/components/schemas/RowProblem"}, description: "The problems by which a load would drop or guess values"}
        unused: {type: array, items: {type: string}, description: "Files without rows, and those for which the schema has no type"}
        notes: {type: array, items: {type: string}, description: "What the import assumes or leaves out, and how to change that, such as times without a zone"}
        queries: {type: array, items: {type: string}, description: "Cypher queries for the graph, the best ones first"}
        samples: {type: object, additionalProperties: {type: array, items: {type: object, additionalProperties: {}}}, description: "The first rows of each file, for up to 200 files"}
        graph: {$ref: "#/components/schemas/ProposedGraph", description: "In place of tables, for files that describe a graph"}
        captions: {type: object, additionalProperties: {type: string}, description: "By type, the caption properties that the load stores in the rules of the graph"}
    ImportQuestion:
      description: "A question about files whose structure differs from the mapping of their dataset."
      type: object
      required: [subject, text, answers]
      properties:
        subject: {type: string, description: "The file or column"}
        text: {type: string, description: "The question, for people"}
        answers: {type: array, items: {$ref: "#/components/schemas/ImportAnswer"}, description: "The possible answers, likely renames first"}
    Instance:
      description: "A running server."
      type: object
      required: [id, state, address, zone, tier, epoch, volumes]
      properties:
        id: {type: string}
        state: {type: string, enum: [joining, ready, retired, lost]}
        address: {type: string}
        zone: {type: string}
        tier: {type: string}
        capacity: {$ref: "#/components/schemas/Capacity"}
        heartbeatAt: {type: string, format: date-time}
        epoch: {type: integer}
        volumes: {type: array, items: {type: string}}
        lastOperation: {$ref: "#/components/schemas/Operation"}
    InstancePage:
      description: "A page of instances."
      type: object
      required: [instances]
      properties:
        instances: {type: array, items: {$ref: "#/components/schemas/Instance"}}
        next: {type: string, description: "The position of the next page, empty on the last one"}
        silentCells: {type: array, items: {type: string}, description: "The cells that did not answer, so their instances are missing"}
    JoinAnswer:
      description: "What a member gives to a new server."
      type: object
      required: [cluster, authority, certificate, members]
      properties:
        cluster: {type: string, description: "The id of the cluster"}
        authority: {type: string, format: byte, description: "The certificate of the cluster's authority, in Base64"}
        certificate: {type: string, format: byte, description: "Of the new server, in Base64"}
        members: {type: object, additionalProperties: {type: string}, description: "The ids of the voting members with their addresses"}
    JoinRequest:
      description: "The request of a new server to a member."
      type: object
      required: [token, member, address, publicKey, signature]
      properties:
        token: {type: string, description: "The id of the join token"}
        member: {type: string, description: "The id that the new server has chosen"}
        address: {type: string, description: "At which other servers reach it, `HOST:PORT`"}
        publicKey: {type: string, format: byte, description: "For its certificate, in Base64"}
        signature: {type: string, format: byte, description: "Of the other fields with the secret of the token, in Base64"}
      additionalProperties: false
    JoinToken:
      description: "A token with which one server can join."
      type: object
      required: [token, expiresAt]
      properties:
        token: {type: string}
        expiresAt: {type: string, format: date-time}
    KeyPage:
      description: "A page of access keys. `next` is the position of the next page, empty on the last one."
      type: object
      required: [keys]
      properties:
        keys: {type: array, items: {$ref: "#/components/schemas/AccessKey"}}
        next: {type: string}
    LeaveOut:
      description: "A request to leave rows out of a review."
      type: object
      required: [ids, ifFrom]
      properties:
        ids: {type: array, items: {type: string}, minItems: 1, maxItems: 1000, description: "The ids of the rows or groups to leave out"}
        ifFrom: {type: string, description: "The head of the merged branch that you have seen"}
        ifResolutions: {type: string, description: "The `resolutions` that you have seen. A merge without a digest is then bound to the rest of that effect, and no longer to that of the opening."}
        reason: {type: string, maxLength: 2000, description: "An explanation for the author"}
        withDependents: {type: boolean, default: false, description: "Whether to also leave out the rows that depend on these"}
        erase: {type: boolean, default: false, description: "Whether the facts are also erased from all commits and files. The ids must be those of at most 20 entries that are `erasable`."}
        splitMoves: {type: boolean, default: false, description: "Whether to proceed although this may leave out only half of a moved relationship. With `withDependents`, the moves that the review has paired still stay whole."}
      additionalProperties: false
    LeaveOutResult:
      description: "The result of a request to leave rows out."
      type: object
      required: [rows, dependents, changes, counterpartCount, counterparts, erasures]
      properties:
        commit: {type: string, description: "The `ifFrom` for the merge of the rest, which fails if the review has got later facts; absent if nothing was left out, because the request needs `withDependents` or `splitMoves`"}
        version: {type: string, description: "That of the rest, as in an effect. Absent without `ifResolutions`, for a repeated request, and while the server is too busy."}
        rows: {type: integer, description: "The number of rows left out, including dependents"}
        dependents: {type: integer}
        changes: {type: array, items: {$ref: "#/components/schemas/ChangeOutline"}, description: "The first 100 dependents"}
        counterpartCount: {type: integer, description: "The number of relationships that stay in the review, although each may be the other half of a move that is left out"}
        counterparts: {type: array, items: {$ref: "#/components/schemas/ChangeOutline"}, description: "The first 100 of them"}
        erasures: {type: array, items: {type: string}, description: "The ids of the operations that erase the facts; none for a repeated request"}
    Lifetime:
      description: "When a branch is deleted."
      type: object
      properties:
        ttlSeconds: {type: integer, minimum: 1, maximum: 315360000, description: "Delete the branch this many seconds after its last commit, unless it is protected, or has an open review, a release or an operation"}
        deleteOnMerge: {type: boolean, description: "Delete the branch when it is merged, unless it has newer commits"}
      additionalProperties: false
    LoadForm:
      description: "The fields of a form for `LOAD`."
      type: object
      required: [file]
      properties:
        "on": {type: string}
        message: {type: string}
        mode: {type: string, enum: [merge, replace, insert, sync], default: merge}
        dryRun: {type: boolean, description: "Report the changes without writing anything"}
        nulls: {type: string, description: "Words for null in CSV files, separated by commas. An empty field is always null."}
        timeZone: {type: string, description: "The time zone of the times without an offset, such as `Europe/Berlin` or `UTC`. Default: such times are rejected."}
        node: {type: array, items: {type: string}, description: "A node type and its file, such as `Airport=airports.csv`. A name that ends with `.parquet` is a Parquet file."}
        edge: {type: array, items: {type: string}, description: "A relationship type and its file, such as `Route=flights.csv:from=origin,to=destination,flights=count`"}
        rows: {type: array, items: {type: string}, description: "The names of JSONL files"}
        export: {type: array, items: {type: string}, description: "The directories of exports, whose files have names such as `DIRECTORY/manifest.json`"}
        columns: {type: array, items: {type: string}, description: "The names of files whose lines are batches of up to 4,096 rows: {@code {\"type\": \"Item\", \"rows\": 2, \"columns\": {\"name\": [\"a\", null]}}}. A column is a list, or packed as in the result of a query. Lists of numbers are packed as `{\"type\": \"float32\", \"lengths\": \"…\", \"data\": \"…\"}`, also `float64` or `int64`, with a 32-bit length for each row, which is -1 for a null. Relationships have `edge` in place of `type`, and in `from` and `to` a list with a column for each part of the key."}
        by: {type: array, items: {type: string}, description: "In an open graph, such as `Customer=mail`: the property that identifies the nodes of a label, or parallel relationships of a type. A label that is no word needs backticks."}
        file: {type: array, items: {type: string, contentMediaType: "application/octet-stream"}}
      additionalProperties: false
    LoadImport:
      description: "A request to load the last proposal."
      type: object
      required: [graph]
      properties:
        graph: {type: string}
        create: {type: boolean, default: false}
        message: {type: string, maxLength: 4096}
        "on": {type: string, description: "A branch that gets the rows directly. If the proposal was for it, its schema gets what that needs"}
        dryRun: {type: boolean, default: false, description: "Whether the server only reports the changes, and keeps the files"}
        overwrite: {type: boolean, default: false, description: "Whether the files replace all manual edits of their rows, and the dataset takes ownership of these rows"}
        take: {type: string, enum: [manual, ours, theirs, sum], description: "Resolves the conflicts that `resolutions` does not name: `ours` keeps the graph's side, and `theirs` takes that of the files"}
        resolutions: {type: array, items: {$ref: "#/components/schemas/Resolution"}, description: "The resolutions for single conflicts, as in a merge"}
      additionalProperties: false
    LoadedImport:
      description: "The result of a load, with the id of the review that it opened."
      type: object
      required: [written, keptEdits, overwrittenEdits, changesDataset]
      properties:
        written: {$ref: "#/components/schemas/WriteResult"}
        review: {type: string, description: "The id of the review; absent for a new graph, with `on`, and if the import changes nothing. If the same files and options already wait in a review, it is that one, and `written` is `replayed`"}
        keptEdits: {type: integer, description: "The number of the files' rows that stay corrected or deleted in the graph"}
        overwrittenEdits: {type: integer, description: "The number of rows whose manual edits the files replace"}
        changesDataset: {type: boolean, description: "Whether the mapping or the baseline changes, which needs a commit even if no row does"}
    Lock:
      description: "The materialization lock of a graph. Only its holder changes releases."
      type: object
      required: [graph]
      properties:
        graph: {type: string}
        held: {$ref: "#/components/schemas/LockClaim", description: "The current claim. It is absent when the lock is free."}
        token: {type: string, description: "The token for the header `X-Materialization-Lock-Token`. Only the holder gets it."}
    LockClaim:
      description: "A claim."
      type: object
      required: [holder, fence, since, until]
      properties:
        holder: {type: string}
        fence: {type: integer, description: "The fencing token, which grows with each claim"}
        since: {type: string, format: date-time}
        until: {type: string, format: date-time, description: "The end of the lease, unless it is extended"}
    Maintenance:
      description: "A request to suspend automatic replacement."
      type: object
      required: [seconds]
      properties:
        seconds: {type: integer, minimum: 0, maximum: 2592000, description: "The duration in seconds from now; 0 ends the maintenance"}
      additionalProperties: false
    Member:
      description: "A member."
      type: object
      required: [id, address, role]
      properties:
        id: {type: string, description: "The id of its instance"}
        address: {type: string, description: "The address at which other members reach it, as `HOST:PORT`"}
        role: {type: string, enum: [leader, voter, learner], description: "`leader`, `voter`, or `learner`, which has a copy of the data and does not vote"}
        silentMillis: {type: integer, description: "The time since its last answer to the leader"}
    MemberChecksum:
      description: "What a member stores."
      type: object
      required: [member, at, rows, crc]
      properties:
        member: {type: string}
        at: {type: string, description: "The timestamp at which the member was read"}
        rows: {type: integer, description: "Rows of all graphs, tables and registries"}
        crc: {type: string, description: "CRC-32C of all rows, in hexadecimal digits"}
    MemberKey:
      description: "The certificate of a member."
      type: object
      required: [member, generation]
      properties:
        member: {type: string}
        generation: {type: integer, description: "How often its key was replaced"}
    Memory:
      description: "A memory as one caller uses it: `(:Fact {text, scope?, when?, pinned?, earlier?})-[:ABOUT]->(:Entity {name})`, and links between entities. The facts and links of a scope use its own `(:ScopedEntity {name, scope})`."
      type: object
      required: [graph, reviewed]
      properties:
        graph: {type: string}
        branch: {type: string, description: "The branch that the caller writes to; absent if it may only read"}
        reviewed: {type: boolean, description: "Whether that is a standing branch"}
    MemoryBrief:
      description: "The pinned facts of a scope, and then its 20 newest."
      type: object
      required: [facts, moreFacts, waitingFacts, openReviews, notices]
      properties:
        facts: {type: array, items: {$ref: "#/components/schemas/Fact"}}
        moreFacts: {type: integer, description: "The number of all others"}
        waitingFacts: {type: integer, description: "The facts that the caller has added, changed or forgotten, and that no review has merged yet"}
        openReviews: {type: integer, description: "The number of open reviews of all agents, counted up to 100; for a token that is bound to a scope, only its own"}
        notices: {type: array, items: {$ref: "#/components/schemas/ReviewEvent"}, description: "The unanswered feedback that concerns the scope"}
    MemoryLink:
      description: "A relationship between two entities, by their names."
      type: object
      required: [from, type, to]
      properties:
        from: {type: string}
        type: {type: string}
        to: {type: string}
      additionalProperties: false
    MemoryProposal:
      description: "The review of a standing branch."
      type: object
      required: [notices]
      properties:
        review: {type: string, description: "The id of the review; absent if there is nothing to merge"}
        state: {type: string, enum: [open, changes_requested, merged, closed], description: "`merged` if a rule has accepted it"}
        notices: {type: array, items: {$ref: "#/components/schemas/ReviewEvent"}}
    MemoryWrite:
      description: "The result of remembering or forgetting. A request that is repeated with its idempotency key gets the same ids, also those that are known or deleted, but no hints at similar facts or entities."
      type: object
      required: [ids, known, similar, entities, similarEntities, deleted, deletedFacts, notices, warnings]
      properties:
        ids: {type: array, items: {type: string}, description: "The ids of the given facts, in their order"}
        known: {type: array, items: {type: string}, description: "Those of these ids whose text was there before"}
        similar: {type: array, items: {$ref: "#/components/schemas/Fact"}, description: "Up to three other facts that may repeat or contradict a new text"}
        entities: {type: array, items: {type: string}, description: "The forgotten ones, with their other spellings and those joined to them"}
        similarEntities: {type: array, items: {type: string}, description: "Those that stay although their names resemble a forgotten one"}
        deleted: {type: array, items: {type: string}, description: "The element ids of the deleted nodes, at most 100, the entities first; an erasure takes them"}
        deletedFacts: {type: integer, description: "The number of all deleted facts"}
        proposal: {$ref: "#/components/schemas/MemoryProposal", description: "The review, if the request has opened a review"}
        notices: {type: array, items: {$ref: "#/components/schemas/ReviewEvent"}}
        warnings: {type: array, items: {type: string}}
    Merge:
      description: "A request to merge a branch into another one."
      type: object
      required: [from]
      properties:
        from: {type: string}
        into: {type: string, description: "The target branch; default: `main`"}
        resolutions: {type: array, items: {$ref: "#/components/schemas/Resolution"}}
        take: {type: string, enum: [manual, ours, theirs, sum], description: "The default for conflicts without a resolution. `manual` rejects the merge."}
        ifFrom: {type: string, description: "The merge is rejected if `from` has another head, so that it has no commit that you did not see"}
        ifHead: {type: string, description: "The merge is rejected if `into` has another head"}
        message: {type: string, maxLength: 4096}
        reason: {type: string, maxLength: 1000, description: "Why an administrator merges although the branch brings commits of another owner, or a check fails"}
      additionalProperties: false
    MergeChecks:
      description: "The checks that would block a merge or its review."
      type: object
      required: [failedChecks, checksNotRun]
      properties:
        failedChecks: {type: array, items: {type: string}, description: "Those that have rows on the result, or cannot run on it"}
        checksNotRun: {type: object, additionalProperties: {type: string}, description: "Why some of them could not run, by name"}
    MergePreview:
      description: "The preview of a merge. With violations, the merge would be rejected."
      type: object
      required: [graph, from, into, fromCommit, intoCommit, counts, recreated, changes, schema, conflicts, inConflict, violations, truncated]
      properties:
        graph: {type: string}
        from: {type: string}
        into: {type: string}
        fromCommit: {type: string}
        intoCommit: {type: string}
        counts: {type: object, additionalProperties: {$ref: "#/components/schemas/Counts"}, description: "The numbers of inserted, changed and deleted rows by type"}
        recreated: {type: integer, description: "The number of nodes and relationships that were deleted and created again with the same element id and equal values. They are merged too, but are neither in `counts` nor in `changes`."}
        changes: {type: array, items: {$ref: "#/components/schemas/Change"}}
        schema: {type: array, items: {type: string}, description: "What changes in the schema"}
        conflicts: {type: array, items: {$ref: "#/components/schemas/Conflict"}, description: "Ordered by id"}
        inConflict: {type: integer, description: "The number of all conflicts"}
        violations: {type: array, items: {$ref: "#/components/schemas/Violation"}, description: "The constraints that the merged rows violate. The merge is rejected."}
        truncated: {type: boolean, description: "Whether there are more changes or conflicts than the response lists"}
        next: {type: string, description: "The `after` of the next page of conflicts; absent on the last one"}
        warnings: {type: array, items: {type: string}, description: "That the target has checks, which a dry run does not run"}
    MergeReview:
      description: "A request to merge the branch of a review."
      type: object
      properties:
        ifFrom: {type: string, description: "The merge is rejected if `from` has another head. Default: the commit of the review. Required once the review has been updated with other commits."}
        ifInto: {type: string, description: "The merge is rejected if `into` has another head"}
        ifResolutions: {type: string, description: "The merge is rejected if changes and resolutions have another digest. Without it, the effect must be that from the opening of the review, and all resolutions the caller's own."}
        message: {type: string, maxLength: 2000, description: "The commit message; default: title and description of the review"}
        reason: {type: string, maxLength: 1000, description: "Why an administrator merges although a check fails, approvals are missing, or the branch brings commits of another owner"}
      additionalProperties: false
    MergeRule:
      description: "Which reviews are merged when they are opened: those with new nodes and the relationships among them, and with what the rule allows besides. They must also pass all checks, have no conflict, and change neither schema nor stored queries. An existing node never gains a label."
      type: object
      required: [rows]
      properties:
        rows: {type: integer, minimum: 1, maximum: 10000, description: "The maximum number of changed rows in a review"}
        deletions: {type: integer, minimum: 0, maximum: 10000, description: "The maximum number of deleted rows in a review, with those that lose a label, a key or a unique value, or are deleted and created again. Default: 0."}
        rowsPerHour: {type: integer, minimum: 1, maximum: 100000000, description: "The hourly limit on the changed rows of all reviews that the rule merges. Default: 100 times `rows`."}
        deletionsPerHour: {type: integer, minimum: 0, maximum: 100000000, description: "The hourly limit on deleted rows; default: 100 times `deletions`"}
        labels: {type: array, items: {type: string}, minItems: 1, maxItems: 100, description: "The labels that a changed node may have before and after, and the relationship types. Default: any."}
        updates: {type: object, additionalProperties: {type: array, items: {type: string}}, description: "By label or relationship type, the properties of existing rows that may change. Default: none."}
        attach: {type: array, items: {type: string}, maxItems: 100, description: "The types of new relationships that may begin or end at an existing node. Default: none, but for the `ABOUT` of a new fact in a memory."}
      additionalProperties: false
    MoveGraph:
      description: "A request to move a graph with its subgraphs."
      type: object
      required: [graph, to]
      properties:
        graph: {type: string, description: "A name, or the id of any tenant's graph"}
        to: {type: string, description: "The name of a cell"}
      additionalProperties: false
    MovePlan:
      description: "What a move would do."
      type: object
      required: [graphs, from, to, bytes]
      properties:
        graphs: {type: array, items: {type: string}, description: "The graph and its subgraphs"}
        from: {type: string}
        to: {type: string}
        bytes: {type: integer, description: "The approximate size on disk"}
    MoveRange:
      description: "A request to move either a table or a range to a Raft group."
      type: object
      required: [group]
      properties:
        group: {type: integer, minimum: 0, maximum: 7, description: "An existing group, or the next number for a new one"}
        table: {type: string}
        segment: {type: string, description: "Only these items of the table, as in a parallel scan: `0/2` is the first half"}
        range: {type: string, description: "The first key of a range"}
      additionalProperties: false
    Mutate:
      description: "A mutation, which is one commit."
      type: object
      required: [ops]
      properties:
        "on": {type: string, description: "A branch. Default: `main`."}
        ops: {type: array, items: {$ref: "#/components/schemas/Row"}, minItems: 1, maxItems: 10000}
        ifHead: {type: string, description: "The write is rejected if the branch has another head"}
        message: {type: string, maxLength: 4096}
        return: {type: string, enum: [diff]}
      additionalProperties: false
    NewFact:
      description: "A fact to remember. A text that its scope has, whatever its case, spaces and final full stop, is known: it only gains the entities, the time and the pin. With another time, it is another fact."
      type: object
      required: [text]
      properties:
        text: {type: string, minLength: 1, maxLength: 2000}
        about: {type: array, items: {type: string}, maxItems: 20, description: "The names of entities, which are created if they are missing"}
        replaces: {type: array, items: {type: string}, maxItems: 20, description: "The ids of facts. The first gets this text and time, and keeps its id, scope and entities. The others are deleted."}
        when: {type: string, examples: ["2026-03-01/2026-03-07"], description: "The year, month or day that it is about, or two of them with a slash between"}
        pinned: {type: boolean, description: "Whether it leads a recall without arguments; a scope has at most 30 of these"}
        everywhere: {type: boolean, description: "Whether it has no scope, although the request has one"}
      additionalProperties: false
    NewProperty:
      description: "An optional property to add to the current schema of a typed graph."
      type: object
      required: [owner, name, type]
      properties:
        owner: {type: string, description: "The node type or relationship type that gets it"}
        name: {type: string}
        type: {type: string, description: "The type of its values, in the schema language"}
      additionalProperties: false
    NewRelationship:
      description: "A relationship type between two node types, to add to the current schema of a typed graph."
      type: object
      required: [name, from, to]
      properties:
        name: {type: string}
        from: {type: string}
        to: {type: string}
      additionalProperties: false
    NodeAt:
      description: "A node at a commit."
      type: object
      required: [graph, branch, commit, node, elementId]
      properties:
        graph: {type: string}
        branch: {type: string}
        commit: {type: string}
        node: {$ref: "#/components/schemas/FoundRow"}
        name: {type: string, description: "Its caption as in a diff, unless only its key names it"}
        elementId: {type: string, description: "The value of `elementId()`"}
    NodeCell:
      description: "A node in a cell."
      type: object
      required: [type, key, id, properties]
      properties:
        type: {type: string, description: "In an open graph its first label, or `Node`"}
        key: {description: "In an open graph its element id"}
        id: {type: string}
        properties: {type: object, additionalProperties: {}}
        labels: {type: array, items: {type: string}, description: "The node's labels; only in an open graph"}
        caption: {type: string, description: "The node's display name; only in an open graph"}
        name: {type: string, description: "With typed values: its caption as in a diff, unless only its key names it"}
        elementId: {type: string, description: "With typed values: the value of `elementId()`"}
        virtual: {type: boolean, description: "With typed values: true if a procedure has computed it, and no graph stores it"}
    NodeChange:
      description: "A commit that changed a node."
      type: object
      required: [commit, branch, at, actor, message, changes, merged, mergedTruncated, blame]
      properties:
        commit: {type: string}
        branch: {type: string, description: "The branch of the commit"}
        at: {type: string, format: date-time}
        actor: {type: string}
        message: {type: string}
        changes: {type: array, items: {$ref: "#/components/schemas/Change"}, description: "The change of the node"}
        merged: {type: array, items: {$ref: "#/components/schemas/NodeChange"}, description: "For a merge, up to 20 changes on other branches that it contains, newest first"}
        mergedTruncated: {type: boolean, description: "Whether it contains more"}
        author: {type: string, description: "Who wrote all of the change, whereas the actor of a merge only merged it. Absent if several did, if that is unknown, and within `merged`."}
        blame: {type: array, items: {$ref: "#/components/schemas/ValueOrigin"}, description: "Who wrote each part of the change; empty within `merged`"}
        review: {type: string, description: "The review that the commit merges"}
    NodeHistory:
      description: "A page of commits that changed one node, newest first, each with this change."
      type: object
      required: [graph, branch, commits, complete]
      properties:
        graph: {type: string}
        branch: {type: string}
        commits: {type: array, items: {$ref: "#/components/schemas/NodeChange"}}
        complete: {type: boolean, description: "Whether the server keeps all of its changes; older ones can be gone"}
        next: {type: string, description: "The position of the next page, empty on the last one"}
    NodeType:
      description: "A node type. Nodes of a type without a key have generated ids."
      type: object
      required: [name, key, properties]
      properties:
        name: {type: string}
        key: {type: array, items: {type: string}}
        properties: {type: array, items: {$ref: "#/components/schemas/Property"}}
        description: {type: string}
    Occurrence:
      description: "A string that remains in other rows, their history, messages or reviews."
      type: object
      required: [value, count, places]
      properties:
        value: {type: string}
        count: {type: integer, description: "The number of places"}
        places: {type: array, items: {type: string}, description: "The first ten"}
    OfflineGraph:
      description: "A graph whose cell did not answer for it."
      type: object
      required: [id, name, cell]
      properties:
        id: {type: string}
        name: {type: string}
        cell: {type: string}
    OidcClient:
      description: "Hedgerow as a public client of an identity provider."
      type: object
      required: [issuer, clientId, publicUrl, tokenEndpoint]
      properties:
        issuer: {type: string}
        clientId: {type: string}
        publicUrl: {type: string}
        tokenEndpoint: {type: string}
        deviceEndpoint: {type: string, description: "The device authorization endpoint of RFC 8628, if the provider has one"}
        audience: {type: string, description: "The value of the parameter `audience` in the device flow"}
        scopes: {type: string, description: "The scopes to request in the device flow, separated by spaces"}
    OidcProvider:
      description: "The OpenID Connect provider of a tenant."
      type: object
      required: [issuer, clientId, publicUrl]
      properties:
        issuer: {type: string, description: "The provider's URL, exactly as in its tokens"}
        clientId: {type: string, description: "The id of a public client with PKCE and the device flow"}
        publicUrl: {type: string, description: "The URL at which browsers and agents reach Hedgerow"}
        audience: {type: string, description: "The audience of access tokens for REST and Bolt; default: the public URL. That of MCP is the public URL and `/mcp`."}
        nameClaim: {type: string, description: "The claim that contains the user name; default: `preferred_username`"}
        groupsClaim: {type: string, description: "The claim that contains the user's groups; default: `groups`"}
        scopes: {type: string, description: "The scopes that the device flow requests, separated by spaces; default: `openid profile`"}
      additionalProperties: false
    OpenReview:
      description: "A request to open a review."
      type: object
      required: [from]
      properties:
        from: {type: string, description: "The branch to merge"}
        into: {type: string, default: main}
        title: {type: string, maxLength: 200, description: "The review's title; default: the first line of the message"}
        message: {type: string, maxLength: 2000, description: "The description; a comment if the review exists"}
      additionalProperties: false
    Operation:
      description: "A durable operation with its steps."
      type: object
      required: [id, kind, state, lane, targets, attempt, cancelRequested, actor, tenant, createdAt, steps, blockedBy, runsAfter, dependsOn, attached]
      properties:
        id: {type: string}
        kind: {type: string, examples: [warm]}
        state: {type: string, enum: [waiting, ready, running, succeeded, failed, cancelled, expired]}
        lane: {type: string, enum: [interactive, normal, background]}
        targets: {type: array, items: {$ref: "#/components/schemas/Target"}}
        request: {}
        attempt: {type: integer}
        cancelRequested: {type: boolean}
        output: {}
        failure: {$ref: "#/components/schemas/OperationError"}
        actor: {type: string}
        tenant: {type: string}
        parent: {type: string}
        createdAt: {type: string, format: date-time}
        startedAt: {type: string, format: date-time}
        endedAt: {type: string, format: date-time}
        steps: {type: array, items: {$ref: "#/components/schemas/Step"}}
        progress: {$ref: "#/components/schemas/Progress"}
        blockedBy: {type: array, items: {$ref: "#/components/schemas/Blocker"}, description: "The earlier operations for which it waits now"}
        runsAfter: {type: array, items: {type: string}, description: "Operations that must end before it starts"}
        dependsOn: {type: array, items: {type: string}, description: "Operations that must succeed before it starts"}
        attached: {type: boolean, description: "Whether it runs as part of a request, like a load; then it cannot be retried"}
    OperationError:
      description: "The reason of a failure, and the step in which it happened."
      type: object
      required: [code, detail, context, fix]
      properties:
        code: {type: string}
        detail: {type: string}
        step: {type: string}
        context: {type: object, additionalProperties: {type: string}}
        fix: {type: string, description: "What to do"}
    OperationPage:
      description: "A page of operations."
      type: object
      required: [operations]
      properties:
        operations: {type: array, items: {$ref: "#/components/schemas/Operation"}}
        next: {type: string, description: "The position of the next page, empty on the last one"}
        silentCells: {type: array, items: {type: string}, description: "The cells that did not answer, so their operations are missing"}
    Passage:
      description: "The part of a property that matches best, or the beginning of an embedded text."
      type: object
      required: [property, text, matches]
      properties:
        property: {type: string}
        text: {type: string}
        matches: {type: array, items: {type: array, items: {type: integer}}, description: "The start and the end of each matching word in `text`, in UTF-16 units"}
    Patch:
      description: "A `Delta` without the fields that only an origin can state, as a push sends it. Its author is the caller."
      type: object
      required: [message, changes, last]
      properties:
        message: {type: string, description: "That of the first patch is the message for the review"}
        schema: {type: string}
        migrations: {type: array, items: {$ref: "#/components/schemas/AppliedMigration"}}
        ranMigration: {type: integer, description: "The number of the one among `migrations` whose changes these are. A merge with another run of it applies them once."}
        changes: {type: array, items: {$ref: "#/components/schemas/Row"}, description: "Strict rows: `insert`, `delete`, or `update` with the changed values. In an open graph, `labels` and `properties` are one value each, and replace the stored one. New nodes come before their relationships."}
        last: {type: boolean, description: "False if the commit continues in the next patch"}
        computed: {type: array, items: {type: string}, description: "The properties that the commit has computed from their old values, or `*` for all. An equal change of them on another branch is then a conflict. That of its first patch counts."}
      additionalProperties: false
    Pick:
      description: "A request to revert or to cherry-pick one commit. In conflicts, `ours` is the branch, and `theirs` what the request would set."
      type: object
      required: [commit]
      properties:
        commit: {type: string}
        "on": {type: string, description: "The branch that gets the new commit. Default: `main`."}
        resolutions: {type: array, items: {$ref: "#/components/schemas/Resolution"}}
        take: {type: string, enum: [manual, ours, theirs, sum], description: "The default for conflicts without a resolution. `manual` rejects the request."}
        ifHead: {type: string, description: "The request is rejected if the branch has another head"}
        message: {type: string, maxLength: 4096}
        reason: {type: string, maxLength: 1000, description: "Why an administrator commits although a check fails"}
      additionalProperties: false
    PinnedRelease:
      description: "A pinned release."
      type: object
      required: [commit, actor, since]
      properties:
        commit: {type: string}
        actor: {type: string, description: "Who promoted it"}
        since: {type: string, format: date-time}
        previous: {type: string, description: "The commit that a rollback returns to"}
        reason: {type: string, description: "Why it was promoted although a check fails"}
    Placement:
      description: "The cell of a graph."
      type: object
      required: [graph, name, owner, tenant, cell, tier, state, epoch, route]
      properties:
        graph: {type: string}
        name: {type: string}
        owner: {type: string, description: "Who created it"}
        tenant: {type: string}
        cell: {type: string}
        tier: {type: string}
        parent: {type: string}
        state: {type: string, enum: [reserved, active, moving, deleted]}
        destination: {type: string, description: "The cell to which it is moving"}
        epoch: {type: integer, description: "Grows with each attempt to move it"}
        route: {type: array, items: {type: string}, description: "The URLs of the cell's servers. Every other server forwards to them."}
    PlacementCandidate:
      description: "A cell that was considered."
      type: object
      required: [cell, graphs, freeBytes, load]
      properties:
        cell: {type: string}
        graphs: {type: integer}
        freeBytes: {type: integer}
        load: {type: number, description: "Its graphs with the new one, divided by the free GiB of its disk. The lowest wins."}
        refusal: {type: string, description: "Why the cell cannot take the graph; absent if it can"}
    PlacementExplanation:
      description: "Where a new graph would go."
      type: object
      required: [candidates]
      properties:
        chosen: {type: string, description: "The chosen cell; absent if no cell can take it"}
        candidates: {type: array, items: {$ref: "#/components/schemas/PlacementCandidate"}}
    PlacementPage:
      description: "A page of placements. `next` is the position of the next page, empty on the last one."
      type: object
      required: [placements]
      properties:
        placements: {type: array, items: {$ref: "#/components/schemas/Placement"}}
        next: {type: string}
    PlanStep:
      description: "A step of the last plan; steps of subqueries are indented."
      type: object
      required: [step, details]
      properties:
        step: {type: string}
        details: {type: string}
    Problem:
      description: "An error, as a problem document (RFC 9457)."
      type: object
      required: [type, title, status, detail, code]
      properties:
        type: {type: string, examples: ["urn:hedgerow:problem:graph_not_found"]}
        title: {type: string}
        status: {type: integer}
        detail: {type: string, description: "A message for people. Its wording can change, so programs must use `code` and `context`."}
        code: {type: string, examples: [graph_not_found]}
        context: {type: object, additionalProperties: {}, description: "Structured details of the error"}
        violations: {type: array, items: {$ref: "#/components/schemas/Violation"}}
        conflicts: {type: array, items: {$ref: "#/components/schemas/Conflict"}}
        questions: {type: array, items: {$ref: "#/components/schemas/ImportQuestion"}}
    Progress:
      description: "The progress of the running step. A total that is absent or 0 is unknown."
      type: object
      required: [done, unit, text]
      properties:
        done: {type: integer}
        total: {type: integer}
        unit: {type: string}
        text: {type: string}
    Property:
      description: "A property with its type in the schema language."
      type: object
      required: [name, type, nullable]
      properties:
        name: {type: string}
        type: {type: string}
        nullable: {type: boolean}
        description: {type: string}
    Propose:
      description: "A request for a review."
      type: object
      properties:
        message: {type: string, maxLength: 2000, description: "A message for the reviewer. It answers the scope's feedback, and resubmits a review with requested changes."}
        scope: {type: string, maxLength: 200, description: "The scope whose feedback the message answers"}
      additionalProperties: false
    ProposedGraph:
      description: "The open graph that some files describe."
      type: object
      required: [format, nodes, relationships, labels, types, notes]
      properties:
        format: {type: string, description: "The detected format, such as \"an edge list\""}
        nodes: {type: integer}
        relationships: {type: integer}
        labels: {type: object, additionalProperties: {type: integer}, description: "The number of nodes by label"}
        types: {type: object, additionalProperties: {type: integer}, description: "The number of relationships by type"}
        notes: {type: array, items: {type: string}, description: "What the graph keeps differently from the files"}
    ProposedTable:
      description: "What becomes of the files of one table."
      type: object
      required: [files, rows, type, ends, key, properties, columns, references, nulls, leftOut, declared]
      properties:
        files: {type: array, items: {type: string}, description: "The names of the files"}
        rows: {type: integer}
        type: {type: string, description: "The node type or relationship type of the rows"}
        ends: {type: array, items: {type: string}, description: "The types at the ends of a relationship; empty for nodes"}
        key: {type: array, items: {type: string}, description: "The properties that identify a row"}
        properties: {type: integer, description: "The number of properties"}
        columns: {type: array, items: {$ref: "#/components/schemas/ProposedTableColumn"}, description: "The columns that become properties"}
        references: {type: array, items: {$ref: "#/components/schemas/ProposedTableReference"}, description: "The columns with keys of other nodes"}
        nulls: {type: object, additionalProperties: {type: array, items: {type: string}}, description: "Column to the words that mean null in it"}
        leftOut: {type: array, items: {type: string}, description: "The columns that are not loaded"}
        declared: {type: boolean, description: "Whether the format of the files declares types, keys and references, so that there are no choices"}
    ProposedTableColumn:
      description: "A column whose values are those of a property."
      type: object
      required: [name, property, type, nullable]
      properties:
        name: {type: string}
        property: {type: string}
        type: {type: string, description: "Of the property, in the schema language"}
        nullable: {type: boolean, description: "Whether the property can be null"}
    ProposedTableReference:
      description: "A column whose values name nodes."
      type: object
      required: [column, edge, target, rows, matches]
      properties:
        column: {type: string}
        edge: {type: string, description: "The type of the relationship"}
        target: {type: string, description: "The node type; `Type.property` if the values are not its keys"}
        rows: {type: integer, description: "The number of rows with a value"}
        matches: {type: integer, description: "The number of values that have a node in the files or in the graph"}
    Provider:
      description: "The machines and volumes that the provider has for this fleet."
      type: object
      required: [name, instances, volumes, problems]
      properties:
        name: {type: string, description: "Its setting; `none` without a provider"}
        instances: {type: array, items: {$ref: "#/components/schemas/ProviderInstance"}}
        volumes: {type: array, items: {$ref: "#/components/schemas/ProviderVolume"}}
        problems: {type: array, items: {type: string}, description: "What an operator has to repair"}
    ProviderInstance:
      description: "An instance of the provider."
      type: object
      required: [id, handle, zone, state, volumes]
      properties:
        id: {type: string}
        handle: {type: string, description: "The provider's name for it"}
        zone: {type: string}
        state: {type: string, enum: [new, spare, silent, attached, stopped], description: "`new` waits for an empty volume, and `spare` for that of another instance; `silent` runs, but its process does not wait"}
        volumes: {type: array, items: {type: string}}
        lastOperation: {$ref: "#/components/schemas/Operation"}
    ProviderTask:
      description: "A request to change an instance or a volume."
      type: object
      required: [kind, target]
      properties:
        kind: {type: string, enum: [replace-instance, create-volume, grow-volume, snapshot-volume, delete-snapshot]}
        target: {type: string, description: "An instance for the first two kinds, and otherwise a volume"}
        spare: {type: string, description: "The spare instance for a replacement; default: any in the same zone"}
        gibibytes: {type: integer, description: "The size of a new or grown volume"}
        snapshot: {type: string, description: "The name of the snapshot"}
      additionalProperties: false
    ProviderVolume:
      description: "A volume of the provider, with the whole store of a cell."
      type: object
      required: [id, handle, zone, gibibytes, epoch, snapshots]
      properties:
        id: {type: string}
        handle: {type: string}
        zone: {type: string}
        gibibytes: {type: integer}
        epoch: {type: integer, description: "Grows with each attachment"}
        instance: {type: string}
        cell: {type: string}
        snapshots: {type: array, items: {$ref: "#/components/schemas/VolumeSnapshot"}}
        lastOperation: {$ref: "#/components/schemas/Operation"}
    Publication:
      description: "A location to which a graph was published."
      type: object
      required: [location]
      properties:
        location: {type: string}
        commit: {type: string, description: "The one that was published last; absent before the first run has succeeded, and after a withdrawal"}
        everyMs: {type: integer, description: "The interval of its schedule, if it has one"}
        withdrawn: {type: string, description: "Why an erasure has deleted its files. Publishing again restores it."}
    Publications:
      description: "At most 10 publications, ordered by location."
      type: object
      required: [publications]
      properties:
        publications: {type: array, items: {$ref: "#/components/schemas/Publication"}}
    Publish:
      description: "A request to publish a graph."
      type: object
      required: [to]
      properties:
        to: {type: string, description: "A directory of the server or `s3://BUCKET/PREFIX`, within the setting `export-locations`"}
        everyMs: {type: integer, minimum: 5000, description: "Also sets a schedule with this interval"}
        replace: {type: boolean, description: "Whether to overwrite the tenant's existing publication at that location"}
      additionalProperties: false
    PullGraph:
      description: "A request to pull."
      type: object
      properties:
        reset: {type: boolean, description: "Whether to tag the current state and take a snapshot, whatever history the origin has"}
        address: {type: string, description: "The new address of the origin"}
        token: {type: string, description: "An access token for the origin's server. If an administrator gives one to a replica, it replaces the stored one."}
      additionalProperties: false
    Pulled:
      description: "The result of a clone or pull."
      type: object
      required: [graph, origin, commits, snapshot, counts, bytes, notes]
      properties:
        graph: {type: string}
        origin: {type: string, description: "The origin's commit that main now has"}
        commits: {type: integer, description: "The number of the origin's commits that were replayed"}
        snapshot: {type: boolean, description: "Whether all rows were downloaded"}
        counts: {type: object, additionalProperties: {$ref: "#/components/schemas/Counts"}}
        bytes: {type: integer, description: "The size of all downloads"}
        notes: {type: array, items: {type: string}, description: "What the caller should know, such as the branches that delay an erasure"}
        warnings: {type: array, items: {type: string}, description: "That the clone is too large to query, and what to do"}
    PushBranch:
      description: "A request to push."
      type: object
      required: [branch]
      properties:
        branch: {type: string}
        message: {type: string, maxLength: 2000, description: "The message for the review. Default: those of the local commits"}
        name: {type: string, description: "The name of the branch in the origin. Default: the local one"}
        replace: {type: boolean, description: "Whether to close the review, delete its branch with what others have committed there, and start over"}
        token: {type: string, description: "An access token for the origin's server; never stored"}
      additionalProperties: false
    Pushed:
      description: "The origin's review after a push."
      type: object
      required: [branch, review, state, url, rows]
      properties:
        branch: {type: string, description: "Its name in the origin"}
        review: {type: string}
        state: {type: string, description: "`merged` if a rule has merged it at once"}
        url: {type: string, description: "Its page in the origin's console"}
        rows: {type: integer, description: "The number of changes that this push has sent"}
    PutSchedule:
      description: "A request to run an action regularly, with either an interval or a cron expression."
      type: object
      required: [action]
      properties:
        action: {type: string}
        branch: {type: string}
        everyMs: {type: integer, minimum: 1000}
        cron: {type: string, examples: ["0 3 * * *"], description: "Minute, hour, day, month and weekday, as in crontab"}
        timeZone: {type: string, description: "The time zone of `cron`; default: UTC"}
      additionalProperties: false
    PutTier:
      description: "All limits of a tier."
      type: object
      properties:
        slots: {type: integer, minimum: 1, maximum: 1000000, description: "The maximum number of graphs in one cell; default: 100,000"}
        graphBytes: {type: integer}
        queryBytes: {type: integer}
        tenants: {type: array, items: {type: string}, description: "The tenants that may create graphs in it; default: all"}
      additionalProperties: false
    PutWebhook:
      description: "A request to post events to a URL."
      type: object
      required: [url, events]
      properties:
        url: {type: string, maxLength: 2000}
        events: {type: array, items: {type: string, enum: ["operation.failed", "source.failed", "instance.replaced", "cell.silent", "cell.recovered", "cell.unwritable", "cell.unstable", "replacement.blocked", "backup.overdue", "disk.low", "fleet.differs", "graph.stale", "graph.restored", "review.opened", "review.commented", "review.changes_requested", "review.trimmed", "review.merged", "review.closed", "branch.committed"]}}
        graph: {type: string, description: "The graph whose events are sent; default: all graphs; `branch.committed` needs one"}
        branch: {type: string, description: "The branch for `branch.committed`; default: `main`"}
      additionalProperties: false
    Query:
      description: "A Cypher query. One that changes the graph makes one commit."
      type: object
      required: [cypher]
      properties:
        cypher: {type: string, maxLength: 65536}
        parameters: {type: object, additionalProperties: {}}
        at: {type: string, description: "A branch, tag, commit or time; default: `main`"}
        minCommit: {type: string, description: "The query fails with `behind` when its result cannot contain this commit, and with `commit_not_found` when the graph does not have it"}
        timeoutMs: {type: integer, minimum: 1, maximum: 300000}
        maxRows: {type: integer, minimum: 1, maximum: 1000000}
        readOnly: {type: boolean, description: "Whether a query that changes the graph is rejected"}
        message: {type: string, maxLength: 4096, description: "The message of the commit, if the query changes the graph"}
        merge: {type: string, description: "A branch. The query sees the state of the branch `at` after a merge of this one, which is not stored."}
        id: {type: string, minLength: 1, maxLength: 64, description: "Names the query, so that it can be cancelled"}
        waitForVectors: {type: boolean, description: "Whether the query first waits, at most for its timeout, until the vectors of `@embed` are computed"}
        stayOnBranch: {type: boolean, description: "Whether a query is rejected that creates, merges, reverts or deletes branches, or changes tags, graphs or users"}
        minSourcePosition: {type: string, description: "A position in the log of the graph's PostgreSQL source, such as `0/16B3748`. The query first waits until main has it, and fails with `behind` after its timeout"}
      additionalProperties: false
    QueryCheck:
      description: "What a query would return and need, found without running it."
      type: object
      required: [columns, parameters, writes, problems, statements]
      properties:
        columns: {type: array, items: {type: string}, description: "The result columns of the last statement; empty if it has problems"}
        parameters: {type: array, items: {type: string}, description: "Their names without the dollar sign"}
        writes: {type: boolean, description: "Whether any statement changes the graph"}
        problems: {type: array, items: {$ref: "#/components/schemas/QueryProblem"}}
        statements: {type: array, items: {type: string}, description: "The statements between semicolons, at most 100. Each is checked against the same commit, and must be sent in a request of its own"}
    QueryHeader:
      description: "The first line of a streamed result."
      type: object
      required: [graph, at, commit, columns]
      properties:
        graph: {type: string}
        at: {type: string}
        commit: {type: string}
        columns: {type: array, items: {$ref: "#/components/schemas/Column"}}
    QueryLine:
      description: "The first or the last line of a streamed result. The lines between them are rows."
      type: object
      properties:
        header: {$ref: "#/components/schemas/QueryHeader"}
        summary: {$ref: "#/components/schemas/QuerySummary"}
        problem: {$ref: "#/components/schemas/Problem", description: "Replaces the summary if the query fails after its first row"}
    QueryProblem:
      description: "A problem in a range of a query, counted in UTF-16 code units."
      type: object
      required: [start, end, message]
      properties:
        start: {type: integer, description: "The offset of the first character, in UTF-16 code units"}
        end: {type: integer, description: "The offset after the last character"}
        message: {type: string}
    QueryResult:
      description: "The result of a query, with the commit that it read."
      type: object
      required: [graph, at, commit, columns, rows, truncated, statistics]
      properties:
        graph: {type: string}
        at: {type: string, description: "The view that was asked for"}
        commit: {type: string, description: "The newest commit that the result contains"}
        columns: {type: array, items: {$ref: "#/components/schemas/Column"}}
        rows: {type: array, items: {type: array, items: {}}, description: "Cells in the order of the columns, as JSON values"}
        truncated: {type: boolean, description: "Whether the result has more than `maxRows` rows"}
        written: {$ref: "#/components/schemas/QueryWrites", description: "The changes of a query that changed the graph, as one commit"}
        statistics: {$ref: "#/components/schemas/Statistics"}
        warnings: {type: array, items: {type: string}, description: "Why the result is behind its branch or source, names that an open graph lacks, and what the schema of a typed graph makes impossible"}
        source: {$ref: "#/components/schemas/SourceFreshness"}
    QuerySummary:
      description: "The last line of a streamed result."
      type: object
      required: [truncated, statistics]
      properties:
        truncated: {type: boolean}
        written: {$ref: "#/components/schemas/QueryWrites"}
        statistics: {$ref: "#/components/schemas/Statistics"}
        warnings: {type: array, items: {type: string}, description: "Why the result is behind its branch or source, names that an open graph lacks, and what the schema of a typed graph makes impossible"}
        source: {$ref: "#/components/schemas/SourceFreshness"}
    QueryWrites:
      description: "What a query changed, as one commit."
      type: object
      required: [counts, replayed]
      properties:
        counts: {type: object, additionalProperties: {$ref: "#/components/schemas/Counts"}, description: "The numbers of inserted, changed and deleted rows by type"}
        replayed: {type: boolean, description: "Whether an earlier request with the same `Idempotency-Key` made the changes. Then there are no rows."}
    Range:
      description: "An interval of keys."
      type: object
      required: [from, to, group]
      properties:
        from: {type: string, description: "The first key"}
        to: {type: string, description: "The first key after the range"}
        group: {type: integer, description: "The Raft group that owns the range"}
        generation: {type: string, description: "The commit that gave it to this group"}
        content: {type: string, description: "What was moved, for example `graph shop`"}
    Ranges:
      description: "The ranges of the store in the order of their keys, and the groups that own them."
      type: object
      required: [ranges, groups]
      properties:
        ranges: {type: array, items: {$ref: "#/components/schemas/Range"}}
        groups: {type: array, items: {$ref: "#/components/schemas/Group"}}
    Recall:
      description: "A request for facts. Without `query`, the newest ones. Without `about` and `when` too, all pinned facts come before them, and do not count for `limit`."
      type: object
      properties:
        query: {type: string, maxLength: 2000}
        about: {type: array, items: {type: string}, maxItems: 20, description: "Only facts about one of these entities. A name also matches without its accents, and by whole words."}
        when: {type: string, description: "Prefers the facts of this year, month, day or period, by their time or else by their commit"}
        scope: {type: string, maxLength: 200, description: "The project whose facts are read, besides those without a scope"}
        limit: {type: integer, minimum: 1, maximum: 100, default: 10}
        at: {type: string, description: "A time, on the caller's own branch"}
        wordsOnly: {type: boolean, description: "Whether the embedding model is not used"}
      additionalProperties: false
    Recalled:
      description: "Facts, the best first."
      type: object
      required: [facts, moreFacts, about, entities, links, moreLinks, notices, warnings]
      properties:
        facts: {type: array, items: {$ref: "#/components/schemas/Fact"}}
        moreFacts: {type: integer, description: "How many others match. With a query, that is a lower bound."}
        about: {type: array, items: {type: string}, description: "The entities that the names in the request have matched"}
        entities: {type: array, items: {type: string}, description: "Those of the facts; without arguments, those with the most facts and links"}
        links: {type: array, items: {$ref: "#/components/schemas/MemoryLink"}, description: "The links of these entities, and those that match the query, the best first"}
        moreLinks: {type: integer, description: "A lower bound of the number of others"}
        notices: {type: array, items: {$ref: "#/components/schemas/ReviewEvent"}}
        warnings: {type: array, items: {type: string}}
    ReceivedPush:
      description: "The origin's response to a push."
      type: object
      required: [review, state]
      properties:
        review: {type: string}
        state: {type: string, enum: [open, changes_requested, merged, closed], description: "That of the review; `merged` if a rule has merged it at once"}
        commit: {type: string, description: "The `base` of the next push. It is absent if the review had ended, so that nothing was written."}
    Reconcile:
      description: "A request to compare registry, cells and volumes."
      type: object
      properties:
        dryRun: {type: boolean, description: "Only list the repairs, without changing the registry"}
      additionalProperties: false
    RedactComment:
      description: "A request to remove the text of an event."
      type: object
      required: [comment]
      properties:
        comment: {type: integer, description: "The comment's number in the timeline; 1 for the title and description"}
      additionalProperties: false
    RelaxedRule:
      description: "A rule of the current schema of a typed graph to loosen."
      type: object
      required: [owner, rule, arguments]
      properties:
        owner: {type: string, description: "The node type or relationship type that has it"}
        rule: {type: string, enum: [required, unique, range, check, card, type]}
        arguments: {type: array, items: {type: string}, description: "Its properties; for `card`, `out` or `in`; for `type`, a property and its wider type"}
      additionalProperties: false
    Release:
      description: "The commit that readers of a branch see."
      type: object
      required: [graph, branch, freshness]
      properties:
        graph: {type: string}
        branch: {type: string}
        freshness: {$ref: "#/components/schemas/Freshness"}
        release: {$ref: "#/components/schemas/PinnedRelease", description: "Absent while readers follow the newest commit"}
    Remember:
      description: "What to remember."
      type: object
      properties:
        facts: {type: array, items: {$ref: "#/components/schemas/NewFact"}, maxItems: 100}
        links: {type: array, items: {$ref: "#/components/schemas/MemoryLink"}, maxItems: 100}
        same: {type: array, items: {type: string}, maxItems: 2, description: "Two names of one entity, which the link `SAME_AS` then joins"}
        scope: {type: string, maxLength: 200, description: "The project or end user to which the new facts, links and aliases belong"}
        propose: {type: boolean, default: true, description: "Whether a review is opened afterwards. An open one is updated only if something was replaced."}
      additionalProperties: false
    RemovedSource:
      description: "The graph that no longer has a source."
      type: object
      required: [graph]
      properties:
        graph: {type: string}
    RenameGraph:
      description: "The new name of a graph."
      type: object
      required: [name]
      properties:
        name: {type: string, pattern: "^[A-Za-z][A-Za-z0-9._/-]{0,99}$"}
      additionalProperties: false
    Replica:
      description: "The copy of a group on one member. Its numbers are empty if the member does not answer."
      type: object
      required: [member, address, role]
      properties:
        member: {type: string}
        address: {type: string}
        role: {type: string, enum: [leader, voter, learner], description: "`leader`, `voter` or `learner`"}
        behind: {type: integer, description: "The committed log entries that it has not applied"}
        bytes: {type: integer, description: "The approximate size of the member's storage for all groups"}
        clockOffsetMillis: {type: integer, description: "How far the member's wall clock is ahead of the cluster's time"}
    RequestChanges:
      description: "A message for the author."
      type: object
      required: [message]
      properties:
        message: {type: string, maxLength: 2000, description: "What the author should change"}
        ifFrom: {type: string, description: "The `fromCommit` that you have read, for `lastReview`"}
        ifInto: {type: string, description: "The `intoCommit` that you have read"}
      additionalProperties: false
    Requirements:
      description: "Where a new graph may be placed. All that are given must hold."
      type: object
      properties:
        tier: {type: string, description: "The required tier; default: standard, unless a cell or a parent decides"}
        zone: {type: string, description: "An availability zone in which the cell must have a member"}
        cell: {type: string}
        parent: {type: string, description: "The parent graph. The new graph stays in the parent's cell and moves with it."}
      additionalProperties: false
    Resolution:
      description: "The resolution of one conflict."
      type: object
      required: [entity]
      properties:
        entity: {type: string}
        property: {type: string}
        take: {type: string, enum: [ours, theirs, base, sum]}
        value: {description: "A value, instead of `take`"}
      additionalProperties: false
    ResolveConflict:
      description: "The resolution of a conflict; `take: none` withdraws it."
      type: object
      required: [conflict, digest]
      properties:
        conflict: {type: string, description: "The id of the conflict"}
        digest: {type: string, description: "The conflict's `digest` when you read it"}
        take: {type: string, enum: [ours, theirs, base, sum, none], description: "The side to take; `none` withdraws the resolution"}
        value: {description: "A value, instead of `take`"}
      additionalProperties: false
    ResolveReview:
      description: "A request to resolve conflicts."
      type: object
      required: [resolutions]
      properties:
        resolutions: {type: array, items: {$ref: "#/components/schemas/ResolveConflict"}}
      additionalProperties: false
    RestoreBackup:
      description: "A request to create a graph from a backup."
      type: object
      required: [graph, name]
      properties:
        graph: {type: string, description: "The name at the time of the backup"}
        backup: {type: string, description: "The id of the backup. Default: the newest, or the first after `at`."}
        at: {type: string, description: "A time, as in a view. A last commit returns `main` to its state at that time."}
        name: {type: string, pattern: "^[A-Za-z][A-Za-z0-9._/-]{0,99}$", description: "The name of the new graph"}
      additionalProperties: false
    RestoreInPlace:
      description: "A request to replace a graph with one of its backups."
      type: object
      properties:
        backup: {type: string, description: "The id of the backup. Default: the newest, or the first after `at`."}
        at: {type: string, description: "A time, as in a view. A last commit returns `main` to its state at that time."}
        formerName: {type: string, description: "The name of the graph at the time of the backup. Default: its current name."}
        allowErased: {type: boolean, description: "Whether to accept a backup that is older than an erasure, and thus brings the erased data back"}
      additionalProperties: false
    RestoreOmission:
      description: "Something that a restore did not carry over."
      type: object
      required: [kind, detail]
      properties:
        kind: {type: string, description: "Such as `tokens` or `schedules`"}
        detail: {type: string, description: "What is missing, and what to do about it"}
    RestoreReport:
      description: "The report of a restore."
      type: object
      required: [omitted]
      properties:
        backup: {type: string, description: "The id of the backup; absent for a dump"}
        replaced: {type: string, description: "After a restore in place, the id of the deleted graph that has the earlier state"}
        omitted: {type: array, items: {$ref: "#/components/schemas/RestoreOmission"}, description: "What the restore did not carry over"}
    ResumeCredentials:
      description: "A request to resume suspended credentials."
      type: object
      properties:
        except: {type: array, items: {type: string}, maxItems: 10000, description: "The ids or names of those that stay suspended. Each must match at least one."}
        dryRun: {type: boolean, description: "Only list them"}
      additionalProperties: false
    ResumedCredentials:
      description: "The credentials that were suspended."
      type: object
      required: [resumed, suspended]
      properties:
        resumed: {type: array, items: {$ref: "#/components/schemas/Credential"}, description: "Those that are valid again, or would be after a dry run"}
        suspended: {type: array, items: {$ref: "#/components/schemas/Credential"}, description: "Those that were left out"}
    RetainGraph:
      description: "The new retention of a graph."
      type: object
      properties:
        days: {type: integer, minimum: 1, maximum: 36500, description: "How many days old commits stay readable; absent to keep the whole history from now on"}
      additionalProperties: false
    RevertTo:
      description: "A request to revert a branch to an earlier state."
      type: object
      required: [at]
      properties:
        at: {type: string, examples: ["2026-01-31T12:00:00Z"], description: "A commit or tag in the history of the branch, or a time"}
        "on": {type: string, description: "The branch to revert. Default: `main`."}
        ifHead: {type: string, description: "The revert is rejected if the branch has another head"}
        message: {type: string, maxLength: 4096}
        dryRun: {type: boolean, description: "Whether to write nothing and list the first 1,000 changes"}
        revertChecks: {type: boolean, default: false, description: "Whether to delete or change back the checks that are newer than `at`. Otherwise the branch keeps the checks that it has"}
        reason: {type: string, description: "Why an administrator reverts although a check fails"}
      additionalProperties: false
    Review:
      description: "A request to merge a branch, which waits for a reviewer."
      type: object
      required: [id, graph, from, into, title, description, author, createdAt, commit, state, standing]
      properties:
        id: {type: string, description: "Its number within the graph, from 1"}
        graph: {type: string}
        from: {type: string}
        into: {type: string}
        title: {type: string, description: "Stays the same over all rounds, unless an author sets another"}
        description: {type: string}
        author: {type: string, description: "Who asked for the merge"}
        createdAt: {type: string, format: date-time}
        commit: {type: string, description: "The newest commit of `from` when the author asked"}
        state: {type: string, enum: [open, changes_requested, merged, closed], description: "`open`, `changes_requested`, `merged` or `closed`"}
        effect: {$ref: "#/components/schemas/ReviewEffect", description: "What the merge would do now, with the stored resolutions. Absent if the review has ended, while the server is too busy, and in lists."}
        endedBy: {type: string, description: "Who merged or closed it"}
        endedAt: {type: string, format: date-time}
        merged: {type: string, description: "The commit of the merge"}
        timeline: {type: array, items: {$ref: "#/components/schemas/ReviewEvent"}, description: "All events, the oldest first; absent in lists"}
        earlier: {$ref: "#/components/schemas/ReviewEvent", description: "How a reviewer has rejected earlier work of a branch with this name, or of its parent"}
        lastReview: {type: integer, description: "The id of the event in which the caller last approved, trimmed, commented on or requested changes to this open review; send it as `since`"}
        newerFacts: {type: integer, description: "The number of facts that a standing branch has proposed since `commit`. They wait for an update or for the next review."}
        notAutomatic: {type: string, description: "Why the rule of `into` has not merged it"}
        approvals: {$ref: "#/components/schemas/Approvals", description: "Who has approved it; absent if there are none and none are needed, and in lists"}
        refusals: {$ref: "#/components/schemas/ReviewRefusals", description: "The actions that the caller cannot take, with reasons; absent in lists"}
        standing: {type: boolean, description: "Whether `from` is the standing branch of an agent's memory. The review then covers it up to `commit`, whatever its head is, and a reviewer who closes it reverts its rows."}
        undoing: {type: string, description: "An open review that undoes this one, among the newest 200; absent in lists"}
    ReviewComment:
      description: "A comment on a review."
      type: object
      required: [message]
      properties:
        message: {type: string, maxLength: 2000, description: "The comment, in plain text"}
        change: {type: string, description: "The id of the row or group that it refers to"}
        ifFrom: {type: string, description: "The `fromCommit` that you have read, for `lastReview`"}
        ifInto: {type: string, description: "The `intoCommit` that you have read"}
      additionalProperties: false
    ReviewConflict:
      description: "A conflict, and the resolution that applies to its current values."
      type: object
      required: [conflict]
      properties:
        conflict: {$ref: "#/components/schemas/Conflict"}
        resolution: {$ref: "#/components/schemas/ReviewResolution"}
    ReviewConflictPage:
      description: "A page of the conflicts of a review."
      type: object
      required: [graph, fromCommit, intoCommit, conflicts, total]
      properties:
        graph: {type: string}
        fromCommit: {type: string}
        intoCommit: {type: string}
        conflicts: {type: array, items: {$ref: "#/components/schemas/ReviewConflict"}}
        total: {type: integer, description: "The number of all conflicts, with and without a resolution"}
        next: {type: string, description: "The position of the next page, empty on the last one"}
    ReviewEffect:
      description: "What the merge of a review would do now, with its resolutions."
      type: object
      required: [fromCommit, intoCommit, resolutions, version, counts, recreated, openConflicts, violations, failedChecks, checksNotRun, changedChecks, schema, datasets, datasetWarning, brokenQueries, otherBranches, otherBranchCount]
      properties:
        fromCommit: {type: string, description: "The newest merged commit of `from`"}
        intoCommit: {type: string, description: "The head of `into`"}
        resolutions: {type: string, description: "A digest of the changes and the stored resolutions"}
        version: {type: string, description: "These three as `RESOLUTIONS.FROM.INTO`, for the option `--if-version` of commands and `if_version` in Python"}
        counts: {type: object, additionalProperties: {$ref: "#/components/schemas/Counts"}, description: "The numbers of rows that queries read differently afterwards, by type"}
        recreated: {type: integer, description: "The number of nodes and relationships that were deleted and created again with the same element id and equal values. They are merged too, but are not in `counts`."}
        openConflicts: {type: integer, description: "The number of conflicts without a resolution that applies"}
        violations: {type: array, items: {$ref: "#/components/schemas/Violation"}, description: "Why the merge would be rejected otherwise"}
        failedChecks: {type: array, items: {type: string}, description: "Checks of `into` that have rows on the result, or cannot run on it"}
        checksNotRun: {type: object, additionalProperties: {type: string}, description: "Why some of `failedChecks` could not run, by name"}
        changedChecks: {type: array, items: {type: string}, description: "Checks that the merge adds, alters or removes, or whose names or search indexes it changes"}
        objection: {type: string, description: "Why the protection of `into` does not let the caller merge"}
        schema: {type: array, items: {$ref: "#/components/schemas/SchemaChange"}, description: "How the merge changes the schema"}
        datasets: {type: array, items: {type: string}, description: "How the merge changes what later imports or migrations do, one sentence for each change"}
        datasetWarning: {type: boolean, description: "Whether `datasets` has more than the routine of a release"}
        brokenQueries: {type: array, items: {type: string}, description: "Names of the graph's queries that run now, and would fail after the merge"}
        otherBranches: {type: array, items: {type: string}, description: "The first 100 branches besides `from`, live or deleted, whose commits the merge brings"}
        otherBranchCount: {type: integer, description: "The number of all such branches"}
        foreignCommits: {type: string, description: "Why commits of another owner block the merge, unless an administrator gives a reason"}
        stale: {$ref: "#/components/schemas/StaleChanges", description: "The changes whose nodes `into` has changed since they were written; absent if there are none"}
        masked: {type: boolean, description: "Present if the caller may not read the graph's hidden properties. The counts are then those of the branch itself, and conflicts, violations, stale changes, digests and changes of the schema are left out."}
    ReviewEntry:
      description: "One change of a memory, with its whole texts."
      type: object
      required: [kind, heading, before, about, pinned, notes, warnings, erasable]
      properties:
        kind: {type: string, enum: [fact, link, entity]}
        heading: {type: string, description: "The heading under which it is listed: an entity, or why it comes first. Entries with one heading follow each other."}
        text: {type: string, description: "The text after the change; absent if it is deleted"}
        before: {type: array, items: {type: string}, description: "The texts that it replaces or deletes"}
        about: {type: array, items: {type: string}, description: "The entities of a fact, after the change or before its deletion"}
        scope: {type: string}
        when: {type: string}
        pinned: {type: boolean}
        notes: {type: array, items: {type: string}, description: "Whatever else it changes, a sentence each"}
        warnings: {type: array, items: {type: string}, description: "Why it needs a closer look, a sentence each"}
        erasable: {type: boolean, description: "Whether the caller can `erase` it when leaving it out"}
    ReviewEvent:
      description: "One entry of a review's timeline."
      type: object
      required: [review, id, kind, actor, at, byReviewer, count, changes, quotes]
      properties:
        review: {type: string}
        id: {type: integer, description: "Its position, from 1"}
        kind: {type: string, enum: [opened, commits-added, retitled, comment, changes-requested, resubmitted, left-out, conflict-resolved, approved, rejected, closed, merged, undone]}
        actor: {type: string}
        at: {type: string, format: date-time}
        byReviewer: {type: boolean, description: "Whether its actor could merge or reject the review. Only such texts reach agents."}
        text: {type: string, description: "A comment or reason, as unescaped plain text; for `retitled`, the former title"}
        commit: {type: string, description: "The commit of the branch that its actor had read, or that of the merge"}
        change: {type: string, description: "The id of the row or group that a comment refers to"}
        count: {type: integer, description: "The number of the rows or conflicts that it concerns"}
        changes: {type: array, items: {type: string}, description: "The first of them, an escaped line each; none after an erasure in the graph"}
        quotes: {type: array, items: {$ref: "#/components/schemas/ChangeQuote"}, description: "The same changes as structured data"}
        related: {type: string, description: "The review that undoes this one; for `opened`, the one that this undoes"}
        redactedBy: {type: string, description: "Who has removed its text"}
    ReviewFeedback:
      description: "What reviewers have told the caller, who has not answered it."
      type: object
      required: [events, total]
      properties:
        events: {type: array, items: {$ref: "#/components/schemas/ReviewEvent"}, description: "The first 20; those of open reviews come first"}
        total: {type: integer, description: "The number of all, at most 200"}
    ReviewPage:
      description: "A page of reviews, newest first. `next` is the position of the next page."
      type: object
      required: [graph, reviews]
      properties:
        graph: {type: string}
        reviews: {type: array, items: {$ref: "#/components/schemas/Review"}}
        next: {type: string}
    ReviewRefusals:
      description: "Why the caller's rights or the state of the review rule out an action; absent if they do not. A request can still fail for its arguments."
      type: object
      properties:
        merge: {type: string, description: "Absent if an administrator's reason would allow it. Without an `effect`, it covers only the rights."}
        approve: {type: string}
        resolve: {type: string, description: "Applies to requesting changes, resolving conflicts and adding newer facts"}
        leaveOut: {type: string}
        close: {type: string}
        resubmit: {type: string}
        comment: {type: string}
        redact: {type: string}
        undo: {type: string}
    ReviewResolution:
      description: "The resolution of a conflict."
      type: object
      required: [take, actor, at]
      properties:
        take: {type: string, enum: [ours, theirs, base, sum, value], description: "`ours`, `theirs`, `base`, `sum` or `value`"}
        value: {description: "The value instead of a side"}
        actor: {type: string}
        at: {type: string, format: date-time}
    RevokedKey:
      description: "A revoked key."
      type: object
      required: [id, name]
      properties:
        id: {type: string}
        name: {type: string}
    RevokedToken:
      description: "A revoked token."
      type: object
      required: [id, name]
      properties:
        id: {type: string}
        name: {type: string}
        unconfirmed: {type: array, items: {type: string}, description: "Servers that did not confirm the revocation. They reject the token after `token-cache-grace` at the latest."}
    Row:
      description: "One row of a mutation. A node row has a `type`. A relationship row has an `edge`, and the keys of its ends in `from` and `to`."
      type: object
      properties:
        op: {type: string, enum: [insert, upsert, merge, update, delete], description: "The operation; default: `merge` for types with a key, else `insert`. `upsert` replaces the whole row."}
        type: {type: string}
        edge: {type: string, description: "The relationship type; `Source:TYPE:Target` if it connects several pairs of node types"}
        id: {type: string}
        from: {description: "The key of the source node. A composite key is an array."}
        to: {description: "The key of the target node. A composite key is an array."}
        ifVersion: {type: string, description: "The write is rejected if another commit changed the row since"}
        data: {type: object, additionalProperties: {}, description: "The properties. To delete a node, those of its key."}
        where: {type: object, additionalProperties: {}, description: "Only in a mutation, with `update` or `delete`: changes all rows of the type that have these values"}
      additionalProperties: false
    RowProblem:
      description: "Rows that cannot be loaded as they are, and what happens to them."
      type: object
      required: [kind, table, column, type, rows, created, examples]
      properties:
        kind: {type: string, enum: [REPEATED_KEY, CREATED_NODE, NO_NODE, NO_END, NO_KEY, NUMBERED_ROWS, UNCLEAR_NUMBER, MIXED_CURRENCIES, NOT_FINITE, TRIMMED_KEY, POSSIBLE_REFERENCE, POSSIBLE_NODES, SHORT_ROW, DROPPED_EDGE, UNCLEAR_DATE, ODD_NUMBER, ODD_DATE, NO_HEADER, UNCLEAR_HEADER, BAD_ROW, SEVERAL_LABELS, UNDIRECTED, MARKUP]}
        table: {type: string, description: "The names of the files"}
        column: {type: string, description: "The column, or the columns of a key"}
        type: {type: string, description: "The type whose key the column has; for numbers in doubt the type of the property"}
        rows: {type: integer, description: "The number of rows"}
        created: {type: integer, description: "The number of nodes that these rows refer to and that get only a key"}
        examples: {type: array, items: {type: string}, description: "Some values, each with its place"}
    RunGq:
      description: "A run of one query of a .gq file, which is not stored."
      type: object
      required: [file]
      properties:
        file: {$ref: "#/components/schemas/GqFile"}
        name: {type: string, description: "The name of the query; optional if the file has only one"}
        parameters: {type: object, additionalProperties: {}, description: "JSON values, which take the declared types. A string is accepted for every type."}
        at: {type: string, description: "The view to read, or the branch to change. Default: `main`."}
        minCommit: {type: string, description: "The query fails with `behind` when its result cannot contain this commit, and with `commit_not_found` when the graph does not have it"}
        timeoutMs: {type: integer, minimum: 1, maximum: 300000}
        maxRows: {type: integer, minimum: 1, maximum: 1000000}
        message: {type: string, maxLength: 4096, description: "The message of the commit of a mutation"}
        id: {type: string, minLength: 1, maxLength: 64, description: "Names the run, so that it can be cancelled"}
        waitForVectors: {type: boolean, description: "Whether it first waits, at most for its timeout, until the vectors of `@embed` are computed"}
      additionalProperties: false
    RunStoredQuery:
      description: "A run of a stored query."
      type: object
      properties:
        parameters: {type: object, additionalProperties: {}, description: "JSON values, which take the declared types. A string is accepted for every type."}
        at: {type: string, description: "The view to read, or the branch to change. Default: `main`."}
        definedAt: {type: string, description: "The view whose text of the query runs. Default: `at`. A token that is limited to queries always runs the text of `main`."}
        minCommit: {type: string, description: "The query fails with `behind` when its result cannot contain this commit, and with `commit_not_found` when the graph does not have it"}
        timeoutMs: {type: integer, minimum: 1, maximum: 300000}
        maxRows: {type: integer, minimum: 1, maximum: 1000000}
        message: {type: string, maxLength: 4096, description: "The message of the commit of a mutation"}
        id: {type: string, minLength: 1, maxLength: 64, description: "Names the run, so that it can be cancelled"}
        waitForVectors: {type: boolean, description: "Whether it first waits, at most for its timeout, until the vectors of `@embed` are computed"}
        minSourcePosition: {type: string, description: "As in a query"}
      additionalProperties: false
    RunningQueries:
      description: "The open transactions, the oldest first. A query outside a session is one."
      type: object
      required: [queries]
      properties:
        queries: {type: array, items: {$ref: "#/components/schemas/RunningQuery"}}
    RunningQuery:
      description: "A transaction."
      type: object
      required: [id, cypher, since, actor, idleMs, locks, waitsFor]
      properties:
        id: {type: string}
        graph: {type: string, description: "The graph's name; absent when the graph was deleted"}
        cypher: {type: string, description: "The first 1,000 characters of its running statement; empty between two"}
        since: {type: string, format: date-time}
        changes: {type: string, description: "The branch that it changes; absent while it only reads"}
        actor: {type: string}
        idleMs: {type: integer, description: "The time since its last statement; 0 during one"}
        locks: {type: integer}
        waitsFor: {type: array, items: {type: string}, description: "The ids of the transactions that hold the lock it waits for"}
    SaveStoredQuery:
      description: "A query of the graph. Each of its parameters needs a type, a value, or both."
      type: object
      required: [cypher]
      properties:
        cypher: {type: string, maxLength: 65536, description: "A query that writes if and only if its kind is `mutation`"}
        parameters: {type: object, additionalProperties: {}, description: "JSON values; `{\"$date\": \"2026-01-31\"}` is a date. That of a parameter with a type is its default; the others are constants."}
        types: {type: object, additionalProperties: {type: string}, description: "The parameters that a caller gives, with their types in the schema language, such as `[String]?`"}
        kind: {type: string, enum: [saved, watched, check, mutation], description: "`saved`: people and programs run it. `mutation`: the same for a query that writes. `watched`: reviews show how its result changes. `check`: it must have no rows, and a merge that gives it rows needs a reason."}
        description: {type: string, maxLength: 2000}
      additionalProperties: false
    Schedule:
      description: "An action that runs regularly."
      type: object
      required: [graph, name, action, paused, failures, actor]
      properties:
        graph: {type: string}
        name: {type: string}
        action: {type: string}
        branch: {type: string}
        everyMs: {type: integer}
        cron: {type: string}
        timeZone: {type: string}
        paused: {type: boolean}
        nextAt: {type: string, format: date-time, description: "The time of the next run; absent while it is paused"}
        failures: {type: integer, description: "The number of consecutive failures; ten pause the schedule"}
        actor: {type: string}
        lastOperation: {$ref: "#/components/schemas/Operation"}
    Schedules:
      description: "The schedules of a graph."
      type: object
      required: [schedules]
      properties:
        schedules: {type: array, items: {$ref: "#/components/schemas/Schedule"}}
    Schema:
      description: "A graph's schema at a commit."
      type: object
      required: [graph, branch, commit, version, text, open, searchable, captions, nodes, edges]
      properties:
        graph: {type: string}
        branch: {type: string}
        commit: {type: string}
        version: {type: integer}
        text: {type: string, description: "The schema in the schema language"}
        open: {type: boolean, description: "Whether the graph takes any labels and properties. Then `nodes` and `edges` are what its entities look like, if `counts` was requested: each label, and each relationship type between two first labels."}
        searchable: {type: boolean, description: "Whether it has a full-text index or vectors, so a search needs no scan"}
        captions: {type: object, additionalProperties: {type: string}, description: "By label or relationship type, the property that gives its captions: the one in the rules of the graph, or else a conventional one such as `name`"}
        nodes: {type: array, items: {$ref: "#/components/schemas/NodeType"}}
        edges: {type: array, items: {$ref: "#/components/schemas/EdgeType"}}
        counts: {type: object, additionalProperties: {type: integer}, description: "The number of nodes or relationships by type"}
    SchemaAdvice:
      description: "The `hedgerow schema` command that would allow a rejected write. Validators know only the schema, so the command appears in a message when a caller {@linkplain #addressed names the graph}."
      type: object
      required: [command, arguments]
      properties:
        command: {type: string, description: "`add-property`, `add-relationship` or `relax`"}
        graph: {type: string, description: "Its first argument, such as `shop@next`"}
        arguments: {type: array, items: {type: string}, description: "The others"}
    SchemaChange:
      description: "One change of the schema."
      type: object
      required: [kind, change, effect]
      properties:
        kind: {type: string, enum: [add, change, remove], description: "`add`, `change` or `remove`"}
        change: {type: string, examples: ["add Part.colour: String?"], description: "As in the plan of a schema"}
        effect: {type: string, description: "What it does to existing rows and queries"}
    SchemaPlan:
      description: "The migration of a branch to a schema."
      type: object
      required: [graph, branch, version, result, steps, details, refusals]
      properties:
        graph: {type: string}
        branch: {type: string}
        version: {type: integer, description: "The version that the branch follows"}
        result: {type: integer, description: "The version after the migration"}
        steps: {type: array, items: {type: string}, description: "The steps of the migration. Empty if nothing changes."}
        details: {type: array, items: {$ref: "#/components/schemas/SchemaPlanStep"}, description: "What the steps do to stored rows. Empty after a request to apply it."}
        refusals: {type: array, items: {$ref: "#/components/schemas/Violation"}, description: "The first rows that prevent each step"}
        brokenQueries: {type: array, items: {$ref: "#/components/schemas/Violation"}, description: "The stored queries of the branch that no longer work after it, each with its name as the place. They do not prevent it. Absent: none, or after a request to apply it."}
        operation: {$ref: "#/components/schemas/Operation", description: "Executes the migration, after a request to apply it"}
    SchemaPlanStep:
      description: "One step of a migration."
      type: object
      required: [step, category, rows, obstacles, complete]
      properties:
        step: {type: string, description: "Its line in the plan"}
        category: {type: string, enum: [additive, checked, converting, "soft drop", "hard drop"], description: "`checked` and `converting` steps read all rows first. After a `soft drop`, only earlier commits have the values, and after a `hard drop` none."}
        rows: {type: integer, description: "The number of rows that it reads, rewrites or hides"}
        obstacles: {type: integer, description: "The number of problems that prevent it"}
        complete: {type: boolean, description: "False if there were too many rows to search all for obstacles"}
    SearchHit:
      description: "A node or a relationship, without its vectors."
      type: object
      required: [score]
      properties:
        node: {$ref: "#/components/schemas/NodeCell"}
        edge: {$ref: "#/components/schemas/EdgeCell"}
        score: {type: number, description: "The sum of weight / (60 + rank) over the rankings"}
        textRank: {type: integer, description: "The full-text rank, from 1; absent if the hit is not among the best matches"}
        vectorRank: {type: integer, description: "The vector rank, from 1; absent if the hit is not among the nearest neighbors"}
        passage: {$ref: "#/components/schemas/Passage"}
    SearchRequest:
      description: "A search by words and by meaning, in all full-text and vector indexes."
      type: object
      properties:
        text: {type: string, maxLength: 16000, description: "Plain words or a question; it has no syntax. Only a search with a vector can do without."}
        at: {type: string, description: "A branch, tag, commit or time. Default: `main`."}
        types: {type: array, items: {type: string}, description: "Only nodes and relationships of these types, interfaces or labels"}
        limit: {type: integer, minimum: 1, maximum: 200, default: 10}
        vector: {type: array, items: {type: number}, description: "A vector to use instead of the embedding of the text"}
        model: {type: string, description: "Embeds the text for vector indexes without `@embed`"}
        textWeight: {type: number, minimum: 0, maximum: 1000, default: 1, description: "The weight of the full-text ranking in the fusion; 0 disables it"}
        vectorWeight: {type: number, minimum: 0, maximum: 1000, default: 1, description: "The weight of the vector ranking in the fusion"}
        waitForVectors: {type: boolean, description: "Whether the search first waits, at most for its timeout, until no vector is missing"}
        timeoutMs: {type: integer, minimum: 1, maximum: 300000, default: 10000}
      additionalProperties: false
    SearchResult:
      description: "The hits of a search, best first."
      type: object
      required: [graph, at, commit, hits, missingVectors, warnings]
      properties:
        graph: {type: string}
        at: {type: string}
        commit: {type: string}
        hits: {type: array, items: {$ref: "#/components/schemas/SearchHit"}}
        missingVectors: {type: integer, description: "Rows whose vector is not computed yet. Only their words can find them."}
        warnings: {type: array, items: {type: string}, description: "Name the indexes that are missing or could not be searched"}
        source: {$ref: "#/components/schemas/SourceFreshness"}
    Self:
      description: "The caller and its permissions."
      type: object
      required: [name, tenant, right]
      properties:
        name: {type: string}
        tenant: {type: string}
        right: {type: string, enum: [read, write, administer], description: "`write` includes `read`. `administer` includes both, and the deletion of graphs and the administration of tokens. Of a user, the highest on any graph."}
        graphs: {type: array, items: {type: string}}
        branches: {type: string}
        queries: {type: array, items: {type: string}}
        memoryOnly: {type: boolean}
        scope: {type: string, description: "The memory scope to which the token is bound"}
        unmask: {type: boolean, description: "Whether the token was given the right to read hidden properties"}
        user: {type: string, description: "Who has signed in, or owns the token"}
        grants: {type: array, items: {$ref: "#/components/schemas/Grant"}, description: "The grants of that user"}
    Session:
      description: "A session of a browser."
      type: object
      required: [expiresAt]
      properties:
        expiresAt: {type: string, format: date-time}
        secret: {type: string, description: "The value of the header `Hedgerow-Session`; absent when the session ends"}
    SessionToken:
      description: "A session, whose secret is sent like an access token."
      type: object
      required: [token, expiresAt]
      properties:
        token: {type: string}
        expiresAt: {type: string, format: date-time}
    SignIn:
      description: "A request to sign in, with a one-time code, an access token, or the name and password of a user."
      type: object
      properties:
        code: {type: string}
        token: {type: string}
        user: {type: string}
        password: {type: string}
      additionalProperties: false
    SignInCode:
      description: "The secret of a sign-in link."
      type: object
      required: [code]
      properties:
        code: {type: string}
    SignInOptions:
      description: "What a client needs to sign a user of a tenant in."
      type: object
      required: [passwords]
      properties:
        passwords: {type: boolean, description: "Whether the tenant has had users with a password"}
        provider: {$ref: "#/components/schemas/OidcClient"}
    SlowQueries:
      description: "The queries that a server has run since its start, by their text."
      type: object
      required: [queries]
      properties:
        queries: {type: array, items: {$ref: "#/components/schemas/SlowQuery"}}
        next: {type: string, description: "The position of the next page, empty on the last one"}
    SlowQuery:
      description: "Queries with the same text."
      type: object
      required: [cypher, count, failures, p50Ms, p99Ms, totalMs, memoryBytes, lastAt, plan]
      properties:
        graph: {type: string, description: "The graph's name; absent when it was deleted"}
        cypher: {type: string, description: "The text, with `?` for each value"}
        count: {type: integer}
        failures: {type: integer, description: "How many ended without a result, for example at their deadline"}
        p50Ms: {type: number, description: "The median duration in milliseconds"}
        p99Ms: {type: number, description: "The 99th percentile of the duration in milliseconds"}
        totalMs: {type: number}
        memoryBytes: {type: integer, description: "The peak memory that one execution used for rows"}
        lastAt: {type: string, format: date-time}
        plan: {type: array, items: {$ref: "#/components/schemas/PlanStep"}}
    Source:
      description: "A database or directory that some types on a graph's main branch are synchronized with."
      type: object
      required: [graph, address, mode, state, quietMs, limitMs, allowProtected, types, notes, warnings, leftOut, skipped, history]
      properties:
        graph: {type: string}
        address: {type: string}
        mode: {type: string, enum: [follow, refresh, clone, replica], description: "`clone` and `replica` have another graph as their source, and a replica pulls by itself"}
        state: {type: string, enum: [fresh, stale, behind, paused, lost], description: "Stale while a snapshot is pending; behind while the log is late or cannot be read; lost after the graph was deleted or restored, until the source is added again or removed"}
        behind: {$ref: "#/components/schemas/SourcePeriod", description: "Since when and why it is not fresh"}
        where: {$ref: "#/components/schemas/SourceFilter"}
        quietMs: {type: integer}
        limitMs: {type: integer}
        allowProtected: {type: boolean}
        log: {$ref: "#/components/schemas/SourceLog"}
        failure: {$ref: "#/components/schemas/SourceFailure", description: "The last failure, even if the source has recovered. The code `migration_required` asks for the action `migrate`, and `confirmation_required` for `confirm`."}
        operation: {type: string, description: "The id of the latest rebuild or promotion"}
        types: {type: array, items: {type: string}, description: "The types that the source owns"}
        notes: {type: array, items: {type: string}}
        warnings: {type: array, items: {type: string}, description: "What endangers the source, its graph or its database, and what to do"}
        leftOut: {type: array, items: {type: string}, description: "The columns that the graph does not receive, as `schema.table.column`"}
        skipped: {type: array, items: {type: string}, description: "Rows that are left out, by table and key"}
        history: {type: array, items: {$ref: "#/components/schemas/SourcePeriod"}, description: "The last 100 times in which it was not fresh, oldest first"}
        verification: {$ref: "#/components/schemas/SourceVerification", description: "The result of the last one"}
        mapping: {type: array, items: {type: object, additionalProperties: {}}, description: "The table mapping; only in a response about one source"}
    SourceConnection:
      description: "The graphs whose sources share an address and its password."
      type: object
      required: [address, graphs]
      properties:
        address: {type: string}
        graphs: {type: array, items: {type: string}}
    SourceFailure:
      description: "A failure of a source, with the rows that break a rule."
      type: object
      required: [at, code, detail, rows]
      properties:
        at: {type: string, format: date-time}
        code: {type: string}
        detail: {type: string}
        rows: {type: array, items: {$ref: "#/components/schemas/Violation"}}
    SourceFilter:
      description: "Restricts every table that has the column to the rows with this value."
      type: object
      required: [column, value]
      properties:
        column: {type: string}
        value: {type: string}
      additionalProperties: false
    SourceFreshness:
      description: "How far an answer from main is behind the graph's source."
      type: object
      required: [state, lagMs]
      properties:
        state: {type: string, enum: [fresh, stale, behind, paused, lost], description: "That of the source; also `behind` if a release hides its commits"}
        position: {type: string, description: "The answer has every transaction before this position of the log. Absent if no log continues the graph"}
        lagMs: {type: integer, description: "How long changes have been missing; 0 while it is fresh, which allows the log to be 5 seconds late"}
        reason: {type: string, description: "Why it is not fresh"}
    SourceLog:
      description: "The change log of a followed source."
      type: object
      required: [slot, retainedBytes]
      properties:
        slot: {type: string, description: "The log subscription, shared by the sources with the same address; in PostgreSQL the name of the replication slot"}
        position: {type: string, description: "Main has every transaction before it"}
        retainedBytes: {type: integer, description: "The size of the log that the database retains for the slot"}
    SourcePage:
      description: "Sources by the name of their graph. `next` is the position of the next page."
      type: object
      required: [sources]
      properties:
        sources: {type: array, items: {$ref: "#/components/schemas/Source"}}
        next: {type: string}
    SourceParameters:
      description: "The parameters of the `source.json` of a directory. With `where` or `allRows`, the request names one graph, and creates it if it does not exist."
      type: object
      properties:
        address: {type: string, description: "Replaces that of the file"}
        password: {type: string, description: "The database password, for the graphs whose source changes; stored encrypted, and never returned. Default: that of the other sources with the address"}
        where: {$ref: "#/components/schemas/SourceFilter", description: "The graph's value of the file's `tenantColumn`. Default: each graph keeps its own, and one without a source gets none"}
        allRows: {type: boolean, description: "Whether the graph gets the source of a file without a `tenantColumn`"}
        confirm: {type: boolean, description: "Whether graphs may receive more than before, and lose properties and annotations"}
      additionalProperties: false
    SourcePeriod:
      description: "A time in which a graph was behind its source. It has no end while it lasts."
      type: object
      required: [since, reason]
      properties:
        since: {type: string, format: date-time}
        until: {type: string, format: date-time}
        reason: {type: string}
    SourcePlan:
      description: "What a source would become."
      type: object
      required: [mode, mapping, notes, problems]
      properties:
        mode: {type: string}
        mapping: {type: array, items: {type: object, additionalProperties: {}}}
        schema: {type: string, description: "The proposed schema; absent if there are problems"}
        notes: {type: array, items: {type: string}, description: "Guesses and omissions"}
        problems: {type: array, items: {$ref: "#/components/schemas/Violation"}}
    SourceUpstream:
      description: "What a source reads."
      type: object
      required: [address]
      properties:
        address: {type: string, description: "`postgresql://USER@HOST/DATABASE`, `jdbc:DRIVER://USER@HOST:PORT/DATABASE`, `dynamodb://TABLE`, `s3://BUCKET/PREFIX`, or a directory of the server"}
        password: {type: string, description: "The database password; stored encrypted, and never returned. Default: that of the other sources with this address"}
        mode: {type: string, enum: [follow, refresh], description: "Whether to follow the change log or refresh from snapshots; default: `follow` for PostgreSQL and DynamoDB"}
        tables: {type: array, items: {type: string}, description: "Names or patterns such as `public.*`. Default: all"}
        mapping: {type: array, items: {type: object, additionalProperties: {}}, description: "An edited mapping from a plan, instead of `tables`"}
        where: {$ref: "#/components/schemas/SourceFilter"}
      additionalProperties: false
    SourceVerification:
      description: "A comparison of a graph with one snapshot of its source."
      type: object
      required: [at, differences]
      properties:
        at: {type: string, format: date-time}
        differences: {type: object, additionalProperties: {$ref: "#/components/schemas/Counts"}, description: "By type, the rows that the repair has inserted, updated and deleted; empty if the graph was equal"}
    Span:
      description: "A part of a word diff."
      type: object
      required: [op, text]
      properties:
        op: {type: string, enum: [keep, insert, delete]}
        text: {type: string}
    StaleChange:
      description: "A change that was written before the target changed its node, its relationship, or an end of that."
      type: object
      required: [id, change, onTarget, text]
      properties:
        id: {type: string, description: "The id of its row, to comment on it or leave it out"}
        change: {$ref: "#/components/schemas/ChangeQuote", description: "What the review does"}
        onTarget: {type: array, items: {$ref: "#/components/schemas/ChangeQuote"}, description: "What the target has done to those rows since, with the old and the new values"}
        text: {type: string, description: "Both, formatted for a terminal"}
    StaleChanges:
      description: "The stale changes of a review. No rule merges it, and its digest covers which they are."
      type: object
      required: [total, complete, summary, changes]
      properties:
        total: {type: integer, description: "The number of them, at most 10,000"}
        complete: {type: boolean, description: "False if there can be more than `total`; `summary` says why"}
        summary: {type: string, description: "Their number and meaning, as a sentence"}
        changes: {type: array, items: {$ref: "#/components/schemas/StaleChange"}, description: "The first 100"}
    StartExport:
      description: "An export that the server writes."
      type: object
      required: [to]
      properties:
        to: {type: string, description: "An empty directory of the server, or `s3://BUCKET/PREFIX`, that its operator has allowed"}
        at: {type: string, description: "A branch, tag, commit or time; default: `main`"}
        format: {type: string, description: "`parquet`, which is the default, or `csv`"}
      additionalProperties: false
    StartOperations:
      description: "Tasks that are queued together, or not at all."
      type: object
      required: [tasks]
      properties:
        tasks: {type: array, items: {$ref: "#/components/schemas/Task"}, minItems: 1, maxItems: 100}
      additionalProperties: false
    Statement:
      description: "A statement of a transaction."
      type: object
      required: [number, cypher]
      properties:
        number: {type: integer, minimum: 1, description: "1 for the first. After a repeated or skipped number the transaction is rolled back, so that no statement counts twice."}
        cypher: {type: string, maxLength: 65536}
        parameters: {type: object, additionalProperties: {}}
        timeoutMs: {type: integer, minimum: 1, maximum: 300000}
        maxRows: {type: integer, minimum: 1, maximum: 1000000}
      additionalProperties: false
    Statistics:
      description: "The time to run the query, and from request to response."
      type: object
      required: [rows, executeMs, totalMs]
      properties:
        rows: {type: integer}
        executeMs: {type: number, description: "The time to run the query"}
        totalMs: {type: number, description: "The time from the validated request to the response, with waits"}
    Step:
      description: "A step with its state (`running`, `done` or `failed`) and duration."
      type: object
      required: [name, state]
      properties:
        name: {type: string}
        state: {type: string, enum: [running, done, failed]}
        startedAt: {type: string, format: date-time}
        endedAt: {type: string, format: date-time}
        ms: {type: integer}
    StoredQuery:
      description: "A stored query: one that belongs to a graph and is versioned with its branches. A token that is limited to queries sees neither texts nor constants."
      type: object
      required: [name, kind, parameters, commit]
      properties:
        name: {type: string}
        kind: {type: string, enum: [saved, watched, check, mutation], description: "`saved`: people and programs run it. `mutation`: the same for a query that writes. `watched`: reviews show how its result changes. `check`: it must have no rows, and a merge that gives it rows needs a reason."}
        cypher: {type: string, description: "Its text, if that is Cypher"}
        gq: {type: string, description: "Its text, if that is a declaration of a .gq file, in edition 2"}
        parameters: {type: object, additionalProperties: {}, description: "The defaults of parameters with a type, and the constant values of the others"}
        types: {type: object, additionalProperties: {type: string}, description: "The parameters that a caller gives, with their types in the schema language. Absent: none."}
        description: {type: string}
        commit: {type: string, description: "The commit that saved it"}
    StoredQueryPage:
      description: "Queries at a commit, ordered by name. `next` is the position of the next page."
      type: object
      required: [graph, commit, queries]
      properties:
        graph: {type: string}
        commit: {type: string}
        queries: {type: array, items: {$ref: "#/components/schemas/StoredQuery"}}
        next: {type: string}
    Tag:
      description: "A permanent name for a commit. It can be read wherever a branch can."
      type: object
      required: [graph, name, commit, createdAt, actor, message]
      properties:
        graph: {type: string}
        name: {type: string}
        commit: {type: string}
        createdAt: {type: string, format: date-time}
        actor: {type: string}
        message: {type: string}
    TagPage:
      description: "A page of tags. `next` is the position of the next page, empty on the last one."
      type: object
      required: [graph, tags]
      properties:
        graph: {type: string}
        tags: {type: array, items: {$ref: "#/components/schemas/Tag"}}
        next: {type: string}
    Target:
      description: "An object on which the operation works."
      type: object
      required: [kind, id, mode]
      properties:
        kind: {type: string}
        id: {type: string}
        mode: {type: string, enum: [exclusive, shared]}
        name: {type: string, description: "The name of the graph, while it exists or can be undeleted"}
    Task:
      description: "An action that runs as an operation."
      type: object
      required: [action, graph]
      properties:
        name: {type: string, description: "The name by which other tasks of the request refer to it; default: the action"}
        action: {type: string, examples: [promote, warm, compact]}
        graph: {type: string}
        branch: {type: string}
        runsAfter: {type: array, items: {type: string}, description: "Tasks, or ids of operations, that must end first"}
        dependsOn: {type: array, items: {type: string}, description: "Tasks, or ids of operations, that must succeed first"}
        maxWaitMs: {type: integer, minimum: 1, maximum: 604800000, default: 86400000, description: "How long it waits for these before it fails"}
      additionalProperties: false
    Tenant:
      description: "A namespace of graphs and tokens."
      type: object
      required: [name, graphs]
      properties:
        name: {type: string}
        graphs: {type: integer}
        token: {type: string, description: "The secret of a new administrator. Only the first response to the request contains it."}
    TenantPage:
      description: "A page of tenants. `next` is the position of the next page, empty on the last one."
      type: object
      required: [tenants]
      properties:
        tenants: {type: array, items: {$ref: "#/components/schemas/Tenant"}}
        next: {type: string}
    Tier:
      description: "A class of cells, with the limits of the graphs in them."
      type: object
      required: [name, slots]
      properties:
        name: {type: string}
        slots: {type: integer, description: "The maximum number of graphs in one cell"}
        graphBytes: {type: integer, description: "The maximum size of one graph on disk, with its history; absent for no limit"}
        queryBytes: {type: integer, description: "The working memory of one token on one server; absent for the limit of the server"}
        tenants: {type: array, items: {type: string}, description: "The tenants that may create graphs in it; absent for all. Only the operator sees them."}
    Tiers:
      description: "All tiers, by name."
      type: object
      required: [tiers]
      properties:
        tiers: {type: array, items: {$ref: "#/components/schemas/Tier"}}
    Token:
      description: "An access token."
      type: object
      required: [id, name, tenant, right, issuer, createdAt]
      properties:
        id: {type: string}
        token: {type: string, description: "The secret. Only the first response to the request contains it."}
        name: {type: string, description: "The actor of its commits: `USER via NAME` if a user owns it, and with the suffix `.scope-DIGEST` if it is bound"}
        tenant: {type: string}
        right: {type: string, enum: [read, write, administer], description: "`write` includes `read`. `administer` includes both, and the deletion of graphs and the administration of tokens."}
        graphs: {type: array, items: {type: string}, description: "The graphs that the token sees, as far as they exist. Absent: all graphs."}
        branches: {type: string}
        queries: {type: array, items: {type: string}, description: "The stored queries to which the token is limited. Absent: it is not limited."}
        memoryOnly: {type: boolean, description: "Whether it can only use its graph as a memory. Absent: it is not limited."}
        scope: {type: string, description: "The scope of that memory to which it is bound"}
        unmask: {type: boolean, description: "Whether it was given the right to read hidden properties"}
        issuer: {type: string}
        createdAt: {type: string, format: date-time}
        expiresAt: {type: string, format: date-time}
        suspended: {type: boolean, description: "Present if the token has come from a backup, and is not resumed yet"}
    TokenPage:
      description: "A page of tokens. `next` is the position of the next page, empty on the last one."
      type: object
      required: [tokens]
      properties:
        tokens: {type: array, items: {$ref: "#/components/schemas/Token"}}
        next: {type: string}
    Transaction:
      description: "A transaction."
      type: object
      required: [id, graphId]
      properties:
        id: {type: string}
        graphId: {type: string, description: "For the paths of its further requests, because the name can pass to another graph"}
        commit: {type: string, description: "Its commit; absent before that, and if it has changed nothing"}
    Transfer:
      description: "The number of graphs that would move from one cell to another."
      type: object
      required: [source, destination, graphs]
      properties:
        source: {type: string}
        destination: {type: string}
        graphs: {type: integer}
    TreeEntry:
      description: "A branch in a tree."
      type: object
      required: [name, protected, descendants, depth, indent]
      properties:
        name: {type: string}
        commit: {type: string, description: "Its head; absent if it was deleted while the tree was read"}
        parent: {type: string}
        protected: {type: boolean}
        descendants: {type: integer, description: "The number of its forks and of theirs, which are the next entries"}
        depth: {type: integer, description: "The number of forks from the root of the tree to it"}
        indent: {type: integer, description: "Its column in a drawing, less than 20. It is that of its parent for a fork that continues a long line, and otherwise one more."}
    UndeleteGraph:
      description: "A request to undelete a graph."
      type: object
      properties:
        name: {type: string, pattern: "^[A-Za-z][A-Za-z0-9._/-]{0,99}$", description: "The name of the restored graph; default: its former name"}
      additionalProperties: false
    Unify:
      description: "A request to unify the duplicates of a merge."
      type: object
      required: [from]
      properties:
        from: {type: string, description: "The merged branch, which gets the commit"}
        into: {type: string, description: "The target branch; default: `main`"}
        message: {type: string}
      additionalProperties: false
    Usage:
      description: "What a graph, or a tenant, used on one day."
      type: object
      required: [day, tenant, requests, executionMs, rowsWritten, storedBytes]
      properties:
        day: {type: string, description: "The date in UTC, such as `2030-01-31`"}
        tenant: {type: string}
        graphId: {type: string, description: "Absent in the sum of a tenant"}
        graph: {type: string, description: "Its latest name; absent in the sum of a tenant"}
        requests: {type: integer, description: "Authorized REST requests for the graph, and Bolt statements"}
        executionMs: {type: number, description: "The time for which they held a CPU slot"}
        rowsWritten: {type: integer, description: "Inserted, updated and deleted on any branch"}
        storedBytes: {type: integer, description: "The day's last estimate of the size on disk, with history, on one server"}
    UsagePage:
      description: "A page of a usage report, ordered by day, tenant and graph id."
      type: object
      required: [usage]
      properties:
        usage: {type: array, items: {$ref: "#/components/schemas/Usage"}}
        next: {type: string}
    User:
      description: "A person or service that signs in. The policy gives it its grants."
      type: object
      required: [id, name, groups, disabled, createdAt]
      properties:
        id: {type: string}
        name: {type: string}
        issuer: {type: string, description: "The URL of the identity provider; absent for a user with a password"}
        groups: {type: array, items: {type: string}, description: "The groups that the provider reported last"}
        disabled: {type: boolean}
        createdAt: {type: string, format: date-time}
        signedInAt: {type: string, format: date-time, description: "The time of the last sign-in, accurate to a day"}
        suspended: {type: boolean, description: "Present if the user has come from a backup, and is not resumed yet"}
    UserPage:
      description: "A page of users, ordered by name. `next` is the position of the next page."
      type: object
      required: [users]
      properties:
        users: {type: array, items: {$ref: "#/components/schemas/User"}}
        next: {type: string}
    UserRule:
      description: "A rule that grants one user actions."
      type: object
      required: [user, actions, graphs]
      properties:
        user: {type: string}
        actions: {type: array, items: {type: string}}
        graphs: {type: array, items: {type: string}, description: "Names or patterns"}
        branches: {type: array, items: {type: string}, description: "Names or patterns of the branches that the user may change; default: all"}
      additionalProperties: false
    ValueCount:
      description: "A value and its frequency in a column."
      type: object
      required: [kind, text, rows, rare]
      properties:
        kind: {type: string, enum: [text, value], description: "`text` for a string, which has no quotes"}
        text: {type: string, description: "The value, truncated with an ellipsis after 300 characters"}
        rows: {type: integer}
        rare: {type: boolean, description: "Whether it is at least ten times less frequent than the column's typical value"}
        change: {type: string, description: "The id of the first row with a rare value, or of a largest change; absent if the review is too large to select rows"}
    ValueOrigin:
      description: "Who wrote a value. The author, commit, time and message are absent if they are unknown."
      type: object
      required: [kind, name]
      properties:
        kind: {type: string, enum: [entity, label, property], description: "`entity` stands for the creation or deletion of the node or relationship"}
        name: {type: string, description: "The name of the label or property; empty for the entity"}
        text: {type: string, description: "The value of a property in short, safe to print"}
        author: {type: string, description: "The actor of the commit, or who entered the value to resolve a conflict"}
        commit: {type: string, description: "The commit that wrote the value. Its branch may have been deleted."}
        at: {type: string, format: date-time}
        message: {type: string, description: "The first line of its message, cut to 72 characters"}
        merge: {type: string, description: "The last merge that brought the value"}
        review: {type: string, description: "The last review that the value passed on its way"}
    Version:
      description: "The versions of the server and its parts."
      type: object
      required: [version, java, storage, startedAt]
      properties:
        version: {type: string}
        java: {type: string}
        storage: {type: string, description: "The storage engine"}
        startedAt: {type: string, format: date-time}
    Violation:
      description: "One problem in an input."
      type: object
      required: [place, problem]
      properties:
        place: {type: string, description: "The position as the user knows it: `file:line:column`, `row 12`, a property"}
        problem: {type: string, description: "What is wrong and what was expected, one sentence without a full stop"}
        fix: {type: string, description: "What to do, or empty when the problem says it"}
        property: {type: string, description: "The name of the property, if the problem is that of one value in a row"}
        advice: {$ref: "#/components/schemas/SchemaAdvice", description: "The schema command that would allow the input"}
    Volume:
      description: "A volume: storage for the files of graphs. One instance at a time can attach it."
      type: object
      required: [id, state, zone, tier, graphs, slots, epoch]
      properties:
        sizeBytes: {type: integer, description: "Absent while the usage is unknown, as `usedBytes`"}
        usedBytes: {type: integer}
        id: {type: string}
        state: {type: string, enum: [available, attached, retired]}
        zone: {type: string}
        tier: {type: string}
        graphs: {type: integer}
        slots: {type: integer}
        instance: {type: string}
        epoch: {type: integer}
        lastOperation: {$ref: "#/components/schemas/Operation"}
    VolumePage:
      description: "A page of volumes."
      type: object
      required: [volumes]
      properties:
        volumes: {type: array, items: {$ref: "#/components/schemas/Volume"}}
        next: {type: string, description: "The position of the next page, empty on the last one"}
        silentCells: {type: array, items: {type: string}, description: "The cells that did not answer, so their volumes are missing"}
    VolumeSnapshot:
      description: "A copy of a volume at one moment. It can be used when its state is `completed`."
      type: object
      required: [name, handle, state, createdAt]
      properties:
        name: {type: string}
        handle: {type: string}
        state: {type: string}
        createdAt: {type: string, format: date-time}
    Webhook:
      description: "A receiver of events."
      type: object
      required: [name, origin, events]
      properties:
        name: {type: string}
        origin: {type: string, description: "The scheme, host and port of the URL. The rest is hidden because it can contain a credential."}
        events: {type: array, items: {type: string}}
        graph: {type: string}
        branch: {type: string}
        secret: {type: string, description: "The key that verifies signatures; returned only when the webhook is created"}
        lastOperation: {$ref: "#/components/schemas/Operation", description: "The newest delivery"}
    Webhooks:
      description: "The webhooks of a tenant."
      type: object
      required: [webhooks]
      properties:
        webhooks: {type: array, items: {$ref: "#/components/schemas/Webhook"}}
        silentCells: {type: array, items: {type: string}, description: "The cells that did not answer, so their webhooks are missing"}
    WriteResult:
      description: "The result of a write: its commit and the changed rows."
      type: object
      required: [graph, branch, commit, counts, replayed]
      properties:
        graph: {type: string}
        branch: {type: string}
        commit: {type: string}
        counts: {type: object, additionalProperties: {$ref: "#/components/schemas/Counts"}, description: "The numbers of inserted, changed and deleted rows by type"}
        replayed: {type: boolean, description: "Whether this is the first response to a repeated request"}
        dryRun: {type: boolean, description: "Whether this is a dry run. `commit` is then the head."}
        diff: {type: array, items: {$ref: "#/components/schemas/Change"}, description: "The changed rows, if the request asked for them. After a commit it is absent, and never partial, if they are more than 100,000 or do not fit into memory: read the diff of `commit` then"}
        read: {type: integer, description: "For a load, the number of rows read, also rows without a change"}
        schema: {type: array, items: {type: string}, description: "For a merge, a revert and its dry run, what changes in the schema, including indexes and constraints"}
        queries: {type: array, items: {type: string}, description: "For a revert to an earlier state and its dry run, what changes in the checks and stored queries"}
        warnings: {type: array, items: {type: string}, description: "For a load or an import, that the branch is now too large to query or may have duplicates, and what to do"}
