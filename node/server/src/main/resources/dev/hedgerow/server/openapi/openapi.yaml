openapi: 3.1.0
info:
  title: Hedgerow
  version: "1"
  summary: Typed, versioned property graphs with Cypher.
  description: |
    Each response to a write has the graph, the branch, the new commit and the numbers of changed rows. Each response to
    a read has the commit that was read. A view of a graph is a branch (`main`), a commit (`co_…`) or an RFC 3339 time.

    Every write accepts an `Idempotency-Key`. A repeated request with the same key gets the first response. A key belongs
    to the token that sent it. An error is a problem (RFC 9457) with a `code` from a closed list.

    Concurrent requests, and the memory for bodies and responses, are limited for each token, each tenant and the node.
    After `overloaded` (503), try again after the seconds in `Retry-After`. HEAD works wherever GET does.

    Lists are pages. `limit` is the maximum number of items, and `next` of a page is the `after` of the next request.
  license: {name: Apache-2.0, identifier: Apache-2.0}
servers:
  - url: http://127.0.0.1:7420
security:
  - token: []
tags:
  - {name: graphs, description: "Graphs, their schema, branches and history"}
  - {name: rows, description: "Writes and reads of nodes and edges"}
  - {name: cypher, description: "Cypher queries, and the releases that decide which commit they read"}
  - {name: operations, description: "Background operations and their steps"}
  - {name: fleet, description: "Instances, volumes and placements"}
  - {name: cluster, description: "The members of a cluster"}
  - {name: tables, description: "Operations of the DynamoDB API"}
  - {name: access, description: "Access tokens and access keys"}
  - {name: node, description: "The node itself"}

paths:
  /v1/graphs:
    get:
      tags: [graphs]
      operationId: listGraphs
      parameters:
        - {name: match, in: query, description: "A pattern of names, in which `*` stands for any characters", schema: {type: string, maxLength: 100}}
        - name: sort
          in: query
          description: |
            `attention` begins with graphs whose last operation failed, then with those whose readers are behind. `behind`
            and `size` begin with the largest. These orders look at all graphs, and can be some seconds old.
          schema: {enum: [name, attention, behind, size], default: name}
        - {$ref: "#/components/parameters/limit"}
        - {$ref: "#/components/parameters/after"}
      responses:
        "200": {description: "The graphs", content: {application/json: {schema: {$ref: "#/components/schemas/GraphPage"}}}}
        default: {$ref: "#/components/responses/problem"}
    post:
      tags: [graphs]
      operationId: createGraph
      parameters: [{$ref: "#/components/parameters/idempotencyKey"}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/CreateGraph"}}}}
      responses:
        "201": {description: "The graph with its branch `main`", content: {application/json: {schema: {$ref: "#/components/schemas/Graph"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}:
    parameters: [{$ref: "#/components/parameters/graph"}]
    get:
      tags: [graphs]
      operationId: showGraph
      responses:
        "200": {description: The graph, content: {application/json: {schema: {$ref: "#/components/schemas/Graph"}}}}
        default: {$ref: "#/components/responses/problem"}
    delete:
      tags: [graphs]
      operationId: deleteGraph
      parameters: [{$ref: "#/components/parameters/idempotencyKey"}]
      responses:
        "202": {description: "The graph is deleted. The operation removes its files.", content: {application/json: {schema: {$ref: "#/components/schemas/Operation"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/rename:
    parameters: [{$ref: "#/components/parameters/graph"}]
    post:
      tags: [graphs]
      operationId: renameGraph
      description: Renames a graph. Its id and history stay, and running reads continue.
      parameters: [{$ref: "#/components/parameters/idempotencyKey"}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/RenameGraph"}}}}
      responses:
        "200": {description: "The renamed graph", content: {application/json: {schema: {$ref: "#/components/schemas/Graph"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/schema:
    parameters: [{$ref: "#/components/parameters/graph"}]
    get:
      tags: [graphs]
      operationId: showSchema
      parameters:
        - {$ref: "#/components/parameters/at"}
        - {name: counts, in: query, description: "Whether the answer has the number of nodes or edges of each type", schema: {type: boolean, default: false}}
      responses:
        "200":
          description: The schema
          content:
            application/json: {schema: {$ref: "#/components/schemas/Schema"}}
            text/plain: {schema: {type: string, description: The schema's text}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/schema/plan:
    parameters: [{$ref: "#/components/parameters/graph"}]
    post:
      tags: [graphs]
      operationId: planSchema
      description: Plans the migration of a branch to a schema. Changes nothing.
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/WantedSchema"}}}}
      responses:
        "200": {description: The plan, content: {application/json: {schema: {$ref: "#/components/schemas/SchemaPlan"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/schema/apply:
    parameters: [{$ref: "#/components/parameters/graph"}]
    post:
      tags: [graphs]
      operationId: applySchema
      description: |
        Migrates a branch to a schema, as an operation. Reads and writes continue. If the migration is impossible, the
        response is the problem `schema_invalid` with the reasons.
      parameters: [{$ref: "#/components/parameters/idempotencyKey"}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/WantedSchema"}}}}
      responses:
        "200": {description: "The branch already follows this schema", content: {application/json: {schema: {$ref: "#/components/schemas/SchemaPlan"}}}}
        "202": {description: "The plan, and the operation that executes it", content: {application/json: {schema: {$ref: "#/components/schemas/SchemaPlan"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/schema/plan:
    post:
      tags: [graphs]
      operationId: planSchemas
      description: |
        Plans the migration of the main branches of many graphs, a page at a time, and groups them by plan. Changes
        nothing.
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/ChangeGraphs"}}}}
      responses:
        "200": {description: The plans, content: {application/json: {schema: {$ref: "#/components/schemas/GraphPlans"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/schema/apply:
    post:
      tags: [graphs]
      operationId: applySchemas
      description: |
        Migrates the main branches of all graphs whose names match, one after the other, as one operation. A graph that
        cannot be migrated does not stop the others. The output of the operation has the numbers of graphs, and the
        failures by reason. After a cancellation, a further request continues with the remaining graphs.
      parameters: [{$ref: "#/components/parameters/idempotencyKey"}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/ChangeGraphs"}}}}
      responses:
        "202": {description: The operation, content: {application/json: {schema: {$ref: "#/components/schemas/Operation"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/branches:
    parameters: [{$ref: "#/components/parameters/graph"}]
    get:
      tags: [graphs]
      operationId: listBranches
      parameters: [{$ref: "#/components/parameters/limit"}, {$ref: "#/components/parameters/after"}]
      responses:
        "200": {description: "The branches, ordered by name", content: {application/json: {schema: {$ref: "#/components/schemas/BranchPage"}}}}
        default: {$ref: "#/components/responses/problem"}
    post:
      tags: [graphs]
      operationId: createBranch
      parameters: [{$ref: "#/components/parameters/idempotencyKey"}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/CreateBranch"}}}}
      responses:
        "201": {description: The branch, content: {application/json: {schema: {$ref: "#/components/schemas/Branch"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/branches/{branch}:
    parameters: [{$ref: "#/components/parameters/graph"}, {$ref: "#/components/parameters/branch"}]
    put:
      tags: [graphs]
      operationId: changeBranch
      description: |
        Protects a branch, or ends its protection. Only merges of reviews change a protected branch, and callers with the
        right to administer, which this request needs too.
      parameters: [{$ref: "#/components/parameters/idempotencyKey"}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/ChangeBranch"}}}}
      responses:
        "200": {description: The branch, content: {application/json: {schema: {$ref: "#/components/schemas/Branch"}}}}
        default: {$ref: "#/components/responses/problem"}
    delete:
      tags: [graphs]
      operationId: deleteBranch
      parameters: [{$ref: "#/components/parameters/idempotencyKey"}]
      responses:
        "200": {description: "The deleted branch and its last commit", content: {application/json: {schema: {$ref: "#/components/schemas/Branch"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/commits:
    parameters: [{$ref: "#/components/parameters/graph"}]
    get:
      tags: [graphs]
      operationId: listCommits
      description: Lists the commits of a branch, newest first.
      parameters: [{$ref: "#/components/parameters/on"}, {$ref: "#/components/parameters/limit"}, {$ref: "#/components/parameters/after"}]
      responses:
        "200": {description: The commits, content: {application/json: {schema: {$ref: "#/components/schemas/CommitPage"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/restore:
    parameters: [{$ref: "#/components/parameters/graph"}]
    post:
      tags: [graphs]
      operationId: restoreBranch
      description: |
        Restores the nodes and edges that a branch had at a commit or time, as one new commit. Later commits stay in the
        history, and the branch keeps its schema: properties that were added since then get their default. During a large
        restore, other writers of the branch are refused with `locked`.
      parameters: [{$ref: "#/components/parameters/idempotencyKey"}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/Restore"}}}}
      responses:
        "200":
          description: |
            The new commit, or the head if no row differs. With `Accept: text/event-stream` the response is a stream of
            `progress` events. It ends with one event `written` or `problem`. If the client disconnects during a large
            restore, it is cancelled and nothing is written.
          content:
            application/json: {schema: {$ref: "#/components/schemas/Written"}}
            text/event-stream: {schema: {$ref: "#/components/schemas/Progress"}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/nodes/{type}/{key}:
    parameters:
      - {$ref: "#/components/parameters/graph"}
      - {name: type, in: path, required: true, schema: {type: string}}
      - {name: key, in: path, required: true, description: "The key as text. A composite key is a JSON array. Nodes of a type without a key have generated ids.", schema: {type: string}}
    get:
      tags: [rows]
      operationId: showNode
      parameters: [{$ref: "#/components/parameters/at"}, {$ref: "#/components/parameters/numbers"}]
      responses:
        "200": {description: The node, content: {application/json: {schema: {$ref: "#/components/schemas/NodeAnswer"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/nodes/{type}/{key}/history:
    parameters:
      - {$ref: "#/components/parameters/graph"}
      - {name: type, in: path, required: true, schema: {type: string}}
      - {name: key, in: path, required: true, description: "The key as text, as for the node itself", schema: {type: string}}
    get:
      tags: [rows]
      operationId: nodeHistory
      description: Lists the commits that changed a node, newest first, each with the node before and after it.
      parameters: [{$ref: "#/components/parameters/on"}, {$ref: "#/components/parameters/limit"}, {$ref: "#/components/parameters/after"}]
      responses:
        "200": {description: The commits, content: {application/json: {schema: {$ref: "#/components/schemas/NodeHistory"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/find:
    parameters: [{$ref: "#/components/parameters/graph"}]
    post:
      tags: [rows]
      operationId: find
      description: |
        Finds nodes or edges of a type, or nodes of all types of an interface, by the values of properties. The rows
        are ordered by key. The search reads the store, at any view. An index over some of the properties makes it
        fast.
      parameters: [{$ref: "#/components/parameters/numbers"}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/Find"}}}}
      responses:
        "200": {description: A page of rows, content: {application/json: {schema: {$ref: "#/components/schemas/Found"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/mutate:
    parameters: [{$ref: "#/components/parameters/graph"}]
    post:
      tags: [rows]
      operationId: mutate
      description: Inserts, updates and deletes rows in one commit. If one row is invalid, nothing is written.
      parameters: [{$ref: "#/components/parameters/idempotencyKey"}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/Mutate"}}}}
      responses:
        "200": {description: The commit, content: {application/json: {schema: {$ref: "#/components/schemas/Written"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/load:
    parameters: [{$ref: "#/components/parameters/graph"}]
    post:
      tags: [rows]
      operationId: load
      description: |
        Loads files in one commit. If one row is invalid, nothing is written. In a form, the fields `node`, `edge` and
        `rows` describe the files, and the parts `file` contain them. The file names connect both:

            curl -F node=Airport=airports.csv -F edge=Route=flights.csv:from=origin,to=destination,flights=count \
                 -F file=@airports.csv -F file=@flights.csv http://127.0.0.1:7420/v1/graphs/flights/load

        With NDJSON, the body contains the rows, and the fields are query parameters.

        `mode` applies to rows without an `op`. With `merge`, the default, missing properties keep their values. `replace`
        writes whole rows. `insert` refuses rows that exist. `sync` merges, and deletes the rows that the load does not
        contain, for each type in the load. Two rows for one node or edge are refused. With `preview=true` nothing is
        written, and `diff` lists the first 1,000 changes.
      parameters:
        - {$ref: "#/components/parameters/idempotencyKey"}
        - {$ref: "#/components/parameters/on"}
        - {name: message, in: query, schema: {type: string, maxLength: 4096}}
        - {name: mode, in: query, schema: {enum: [merge, replace, insert, sync], default: merge}}
        - {name: preview, in: query, schema: {type: boolean, default: false}}
      requestBody:
        required: true
        content:
          multipart/form-data: {schema: {$ref: "#/components/schemas/LoadForm"}}
          application/x-ndjson: {schema: {$ref: "#/components/schemas/Row"}}
      responses:
        "200":
          description: |
            The commit. With `Accept: text/event-stream` the response is a stream of `progress` events. It ends with
            one event `written` or `problem`.
          content:
            application/json: {schema: {$ref: "#/components/schemas/Written"}}
            text/event-stream: {schema: {$ref: "#/components/schemas/Progress"}}
        default: {$ref: "#/components/responses/problem"}
  /v1/imports/{import}/files/{file}:
    parameters: [{$ref: "#/components/parameters/import"}, {name: file, in: path, required: true, description: "Its name, whose ending says the format: csv, jsonl, ndjson, json or parquet, also with .gz", schema: {type: string, maxLength: 100}}]
    put:
      tags: [rows]
      operationId: sendImportFile
      description: |
        Sends a file for an import. An import is a proposal to make a graph of files, as `hedgerow import` does. The node
        keeps the files for the token until they are loaded, the import is deleted, or half an hour has passed without a
        request. After that, and after a restart, requests fail with `not_found`, and the caller sends the files again.
        An import has at most 50 files with 4 GiB together.
      requestBody: {required: true, content: {application/octet-stream: {schema: {type: string, contentMediaType: application/octet-stream}}}}
      responses:
        "200": {description: The file has arrived, content: {application/json: {schema: {$ref: "#/components/schemas/ImportFile"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/imports/{import}/proposal:
    parameters: [{$ref: "#/components/parameters/import"}]
    post:
      tags: [rows]
      operationId: proposeImport
      description: |
        Proposes types, keys and relationships for the files. The request has decisions that take the place of what the
        node would find. With `graph`, the rows are for a graph that exists, and its schema gets what is new in them.
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/ImportChoices"}}}}
      responses:
        "200":
          description: |
            The proposal. With `Accept: text/event-stream` the response is a stream of `progress` events. It ends with one
            event `proposal` or `problem`.
          content:
            application/json: {schema: {$ref: "#/components/schemas/ImportProposal"}}
            text/event-stream: {schema: {$ref: "#/components/schemas/Progress"}}
        default: {$ref: "#/components/responses/problem"}
  /v1/imports/{import}/load:
    parameters: [{$ref: "#/components/parameters/import"}]
    post:
      tags: [rows]
      operationId: loadImport
      description: |
        Loads the rows of the last proposal. With `create` they are the first commit of a new graph. Otherwise they are a
        commit on a new branch of the graph, with a review for its merge into `main`. After a failure, and when the import
        is deleted meanwhile, there is neither the graph nor the branch. A repeated request gets the first response.
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/LoadImport"}}}}
      responses:
        "200":
          description: |
            What was written. With `Accept: text/event-stream` the response is a stream of `progress` events. It ends with
            one event `written` or `problem`.
          content:
            application/json: {schema: {$ref: "#/components/schemas/LoadedImport"}}
            text/event-stream: {schema: {$ref: "#/components/schemas/Progress"}}
        default: {$ref: "#/components/responses/problem"}
  /v1/imports/{import}:
    parameters: [{$ref: "#/components/parameters/import"}]
    delete:
      tags: [rows]
      operationId: endImport
      description: Cancels what the import does, waits for its end, and deletes the files.
      responses:
        "200": {description: The import has ended, content: {application/json: {schema: {type: object, required: [ended], properties: {ended: {type: string}}}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/export:
    parameters: [{$ref: "#/components/parameters/graph"}]
    get:
      tags: [rows]
      operationId: export
      description: |
        Exports all nodes, then all edges, as one JSON row a line. `load` accepts the same format. The header
        `Hedgerow-Commit` has the commit. If the export fails, the last line is `{"problem": {…}}`.
      parameters: [{$ref: "#/components/parameters/at"}, {$ref: "#/components/parameters/numbers"}]
      responses:
        "200":
          description: The rows
          headers: {Hedgerow-Commit: {schema: {type: string}}}
          content: {application/x-ndjson: {schema: {$ref: "#/components/schemas/Row"}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/query:
    parameters: [{$ref: "#/components/parameters/graph"}]
    post:
      tags: [cypher]
      operationId: query
      description: |
        Executes a Cypher query. A reading query sees one commit of the graph. A query that changes the graph needs the
        right to write: it begins at the newest commit of the branch `at`, and its changes are one commit.

        With `Accept: application/x-ndjson` the lines are `{"header": {…}}`, one array for each row, and
        `{"summary": {…}}`. A reading query then sends its rows while it runs: there is no limit unless `maxRows` is set,
        and the default of `timeoutMs` is its maximum. After an error the last line is `{"problem": {…}}`.

        A node is `{"type", "key", "id", "properties"}`, an edge `{"type", "from", "to", "properties"}` with the keys of
        the nodes at its ends, a path `{"nodes": […], "edges": […]}`.

        With `values=typed`, each value that JSON does not have is an object that names its type, also inside lists, maps
        and nodes: `{"$date": "2026-01-31"}`. The other types are `$datetime`, `$localdatetime`, `$time`, `$localtime`,
        `$duration`, `$decimal`, `$bytes` (base64), `$float` for `NaN` and infinity, `$node`, `$edge` and `$path`. A map
        whose only name begins with `$` is inside `{"$map": …}`. Parameters have the same form, without bytes, nodes,
        edges and paths.
      parameters:
        - {$ref: "#/components/parameters/numbers"}
        - {name: values, in: query, description: "`typed` names the types of dates, decimals and other values", schema: {enum: [plain, typed], default: plain}}
        - {$ref: "#/components/parameters/idempotencyKey"}
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/Query"}}}}
      responses:
        "200":
          description: The result
          content:
            application/json: {schema: {$ref: "#/components/schemas/Answer"}}
            application/x-ndjson: {schema: {description: "header, rows, summary"}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/query/check:
    parameters: [{$ref: "#/components/parameters/graph"}]
    post:
      tags: [cypher]
      operationId: checkQuery
      description: Finds problems in the text of a query, and says what it would return. The query does not run.
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/CheckQuery"}}}}
      responses:
        "200": {description: "Columns, parameters and problems", content: {application/json: {schema: {$ref: "#/components/schemas/QueryCheck"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/merge:
    parameters: [{$ref: "#/components/parameters/graph"}]
    post:
      tags: [graphs]
      operationId: merge
      description: |
        Merges one branch into another, with any number of changes. Conflicts without a resolution are the problem
        `merge_conflict`, which lists the first 1,000. During a large merge, other writers of
        `into` are refused with `locked`.
      parameters: [{$ref: "#/components/parameters/idempotencyKey"}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/Merge"}}}}
      responses:
        "200":
          description: |
            The merge commit. With `Accept: text/event-stream` the response is a stream of `progress` events. It ends
            with one event `written` or `problem`. If the client disconnects during a large merge, the merge is
            cancelled and nothing is written.
          content:
            application/json: {schema: {$ref: "#/components/schemas/Written"}}
            text/event-stream: {schema: {$ref: "#/components/schemas/Progress"}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/merge/preview:
    parameters: [{$ref: "#/components/parameters/graph"}]
    post:
      tags: [graphs]
      operationId: previewMerge
      description: Previews a merge, with its first 1,000 changes and a page of its conflicts. Changes nothing.
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/PreviewMerge"}}}}
      responses:
        "200": {description: The preview, content: {application/json: {schema: {$ref: "#/components/schemas/MergePreview"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/reviews:
    parameters: [{$ref: "#/components/parameters/graph"}]
    get:
      tags: [graphs]
      operationId: listReviews
      description: Lists the requests to merge a branch, newest first.
      parameters:
        - {name: state, in: query, description: "Only reviews in this state", schema: {enum: [open, returned, merged, closed]}}
        - {$ref: "#/components/parameters/limit"}
        - {$ref: "#/components/parameters/after"}
      responses:
        "200": {description: The reviews, content: {application/json: {schema: {$ref: "#/components/schemas/ReviewPage"}}}}
        default: {$ref: "#/components/responses/problem"}
    post:
      tags: [graphs]
      operationId: openReview
      description: |
        Asks for the merge of a branch, for callers that may not merge it themselves. Two branches have one review that
        has not ended: a further request replaces its title and message, and opens it again if it was returned. The merge
        of the branches ends it.
      parameters: [{$ref: "#/components/parameters/idempotencyKey"}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/OpenReview"}}}}
      responses:
        "201": {description: The review, content: {application/json: {schema: {$ref: "#/components/schemas/Review"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/reviews/{review}:
    parameters:
      - {$ref: "#/components/parameters/graph"}
      - {name: review, in: path, required: true, schema: {type: string}}
    get:
      tags: [graphs]
      operationId: showReview
      description: The review, with what its merge would do now
      responses:
        "200": {description: The review, content: {application/json: {schema: {$ref: "#/components/schemas/Review"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/reviews/{review}/changes:
    parameters:
      - {$ref: "#/components/parameters/graph"}
      - {name: review, in: path, required: true, schema: {type: string}}
    get:
      tags: [graphs]
      operationId: listReviewChanges
      description: A page of the changes that the merge would make in `into`, with the stored decisions. `from` is the head of `into`.
      parameters:
        - {name: type, in: query, description: "Lists only rows of this node or edge type", schema: {type: string}}
        - {name: op, in: query, description: "Lists only changes of this kind", schema: {enum: [insert, update, delete]}}
        - {name: limit, in: query, schema: {type: integer, minimum: 0, maximum: 10000, default: 100}}
        - {$ref: "#/components/parameters/after"}
      responses:
        "200": {description: The changes, content: {application/json: {schema: {$ref: "#/components/schemas/Diff"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/reviews/{review}/conflicts:
    parameters:
      - {$ref: "#/components/parameters/graph"}
      - {name: review, in: path, required: true, schema: {type: string}}
    get:
      tags: [graphs]
      operationId: listReviewConflicts
      description: A page of all conflicts, ordered by id, with the decisions that apply
      parameters: [{$ref: "#/components/parameters/limit"}, {$ref: "#/components/parameters/after"}]
      responses:
        "200": {description: The conflicts, content: {application/json: {schema: {$ref: "#/components/schemas/ReviewConflictPage"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/reviews/{review}/resolutions:
    parameters:
      - {$ref: "#/components/parameters/graph"}
      - {name: review, in: path, required: true, schema: {type: string}}
    put:
      tags: [graphs]
      operationId: decideReview
      description: |
        Stores decisions about conflicts. Each replaces the earlier one for its conflict, and the others stay. A decision
        applies as long as the three values of the conflict stay the same. The response has no `effect`.
      parameters: [{$ref: "#/components/parameters/idempotencyKey"}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/DecideReview"}}}}
      responses:
        "200": {description: The review, content: {application/json: {schema: {$ref: "#/components/schemas/Review"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/reviews/{review}/return:
    parameters:
      - {$ref: "#/components/parameters/graph"}
      - {name: review, in: path, required: true, schema: {type: string}}
    post:
      tags: [graphs]
      operationId: returnReview
      description: Gives the review back to its author. Agents read the message with the MCP tool `reviews`.
      parameters: [{$ref: "#/components/parameters/idempotencyKey"}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/ReturnReview"}}}}
      responses:
        "200": {description: The review, content: {application/json: {schema: {$ref: "#/components/schemas/Review"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/reviews/{review}/merge:
    parameters:
      - {$ref: "#/components/parameters/graph"}
      - {name: review, in: path, required: true, schema: {type: string}}
    post:
      tags: [graphs]
      operationId: mergeReview
      description: |
        Merges the branch with the stored decisions. The checks of `into` run on exactly what is merged. If one fails, the
        merge is refused with `check_failed`, unless the request gives a reason, which needs the right to administer and
        is recorded in the commit.
      parameters: [{$ref: "#/components/parameters/idempotencyKey"}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/MergeReview"}}}}
      responses:
        "200":
          description: The merge commit, or a stream of `progress` events as for other merges
          content:
            application/json: {schema: {$ref: "#/components/schemas/Written"}}
            text/event-stream: {schema: {$ref: "#/components/schemas/Progress"}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/reviews/{review}/undo:
    parameters:
      - {$ref: "#/components/parameters/graph"}
      - {name: review, in: path, required: true, schema: {type: string}}
    post:
      tags: [graphs]
      operationId: undoReview
      description: |
        Opens a review that undoes a merge. Its branch `undo/REVIEW` starts at the merge and has the rows before it.
        Later commits stay; where they changed the same values, the new review has conflicts.
      parameters: [{$ref: "#/components/parameters/idempotencyKey"}]
      responses:
        "201": {description: The new review, content: {application/json: {schema: {$ref: "#/components/schemas/Review"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/reviews/{review}/close:
    parameters:
      - {$ref: "#/components/parameters/graph"}
      - {name: review, in: path, required: true, schema: {type: string}}
    post:
      tags: [graphs]
      operationId: closeReview
      description: Closes a review without a merge. Its author reads the reason.
      parameters: [{$ref: "#/components/parameters/idempotencyKey"}]
      requestBody:
        required: false
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties: {reason: {type: string, maxLength: 2000}}
      responses:
        "200": {description: The closed review, content: {application/json: {schema: {$ref: "#/components/schemas/Review"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/queries:
    parameters: [{$ref: "#/components/parameters/graph"}]
    get:
      tags: [cypher]
      operationId: listGraphQueries
      description: The queries that belong to the graph, ordered by name. They are versioned with its branches.
      parameters: [{$ref: "#/components/parameters/at"}, {$ref: "#/components/parameters/limit"}, {$ref: "#/components/parameters/after"}]
      responses:
        "200": {description: The queries, content: {application/json: {schema: {$ref: "#/components/schemas/GraphQueryPage"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/queries/{name}:
    parameters:
      - {$ref: "#/components/parameters/graph"}
      - {name: name, in: path, required: true, schema: {type: string, maxLength: 100}}
    put:
      tags: [cypher]
      operationId: saveGraphQuery
      description: Saves a query as one commit of a branch, or replaces it.
      parameters: [{$ref: "#/components/parameters/on"}, {$ref: "#/components/parameters/idempotencyKey"}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/SaveGraphQuery"}}}}
      responses:
        "200": {description: The query with its commit, content: {application/json: {schema: {$ref: "#/components/schemas/GraphQueryPage"}}}}
        default: {$ref: "#/components/responses/problem"}
    delete:
      tags: [cypher]
      operationId: deleteGraphQuery
      description: Deletes a query as one commit of a branch.
      parameters: [{$ref: "#/components/parameters/on"}, {$ref: "#/components/parameters/idempotencyKey"}]
      responses:
        "200": {description: The commit, content: {application/json: {schema: {$ref: "#/components/schemas/GraphQueryPage"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/compare:
    parameters: [{$ref: "#/components/parameters/graph"}]
    post:
      tags: [cypher]
      operationId: compare
      description: |
        Runs queries on two versions of the graph, and compares the results. The response has one line for each query,
        sent when it is known. The second version can be the result of a merge that is not made; in a conflict without a
        resolution, it has the value of `into`. Both branches are read once, whatever is committed meanwhile.
      parameters: [{name: numbers, in: query, description: "`safe` writes integers beyond 2^53 as strings", schema: {enum: [plain, safe]}}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/Compare"}}}}
      responses:
        "200": {description: The comparisons, content: {application/x-ndjson: {schema: {$ref: "#/components/schemas/Comparison"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/diff:
    parameters: [{$ref: "#/components/parameters/graph"}]
    get:
      tags: [rows]
      operationId: diff
      parameters:
        - {name: from, in: query, required: true, description: A view, schema: {type: string}}
        - {name: to, in: query, description: "A view, `main` when absent", schema: {type: string}}
        - {name: type, in: query, description: "Lists only rows of this node or edge type. `counts` has all types.", schema: {type: string}}
        - {name: op, in: query, description: "Lists only changes of this kind", schema: {enum: [insert, update, delete]}}
        - {name: limit, in: query, description: "The maximum number of listed changes", schema: {type: integer, minimum: 0, maximum: 10000, default: 100}}
        - {$ref: "#/components/parameters/after"}
      responses:
        "200": {description: "The rows that differ", content: {application/json: {schema: {$ref: "#/components/schemas/Diff"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/feed:
    parameters: [{$ref: "#/components/parameters/graph"}]
    get:
      tags: [rows]
      operationId: feed
      description: |
        Lists the commits of a branch after a commit, oldest first, with the changed rows. Commits are never split.
      parameters:
        - {$ref: "#/components/parameters/on"}
        - {name: after, in: query, description: "A commit. Without it, the feed starts at the first commit.", schema: {type: string}}
        - {name: waitMs, in: query, description: "The maximum time to wait for a first commit", schema: {type: integer, minimum: 0, maximum: 30000}}
        - {$ref: "#/components/parameters/limit"}
      responses:
        "200": {description: The commits, content: {application/json: {schema: {$ref: "#/components/schemas/Feed"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/release:
    parameters: [{$ref: "#/components/parameters/graph"}]
    get:
      tags: [cypher]
      operationId: showRelease
      description: The commit that readers of a branch see, compared with its newest one.
      parameters: [{name: branch, in: query, description: "`main` when absent", schema: {type: string}}]
      responses:
        "200": {description: What readers see, content: {application/json: {schema: {$ref: "#/components/schemas/ReleaseStatus"}}}}
        default: {$ref: "#/components/responses/problem"}
    post:
      tags: [cypher]
      operationId: changeRelease
      description: |
        `promote` pins a commit: readers of the branch see it until the next change. `rollback` returns them to the
        release before. `follow` lets them see the newest commit again. Running queries finish on their commit.
      parameters: [{$ref: "#/components/parameters/idempotencyKey"}, {$ref: "#/components/parameters/lockToken"}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/ChangeRelease"}}}}
      responses:
        "200": {description: What readers see now, content: {application/json: {schema: {$ref: "#/components/schemas/ReleaseStatus"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/lock:
    parameters: [{$ref: "#/components/parameters/graph"}]
    get:
      tags: [cypher]
      operationId: showLock
      description: The materialization lock. Only its holder changes releases.
      responses:
        "200": {description: The lock, content: {application/json: {schema: {$ref: "#/components/schemas/Lock"}}}}
        default: {$ref: "#/components/responses/problem"}
    post:
      tags: [cypher]
      operationId: acquireLock
      description: |
        Takes the lock for a lease, or extends the lease of the lock whose token the request has. While another caller
        holds the lock, the response is the problem `locked`.
      parameters: [{$ref: "#/components/parameters/lockToken"}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/AcquireLock"}}}}
      responses:
        "200": {description: The lock with its token, content: {application/json: {schema: {$ref: "#/components/schemas/Lock"}}}}
        default: {$ref: "#/components/responses/problem"}
    delete:
      tags: [cypher]
      operationId: releaseLock
      description: Releases the lock. Without a token, an administrator breaks the lock of another holder.
      parameters: [{$ref: "#/components/parameters/lockToken"}]
      responses:
        "200": {description: The lock, content: {application/json: {schema: {$ref: "#/components/schemas/Lock"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/queries:
    get:
      tags: [cypher]
      operationId: listQueries
      description: The queries that run now, the oldest first.
      responses:
        "200": {description: The queries, content: {application/json: {schema: {$ref: "#/components/schemas/RunningQueries"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/queries/slow:
    get:
      tags: [cypher]
      operationId: slowQueries
      description: |
        The queries that this node has run since its start, with their number, time, memory and last plan. Queries that
        differ only in values count together, and the text has `?` for each value. The node keeps the 500 texts that took
        most time.
      parameters:
        - {name: sort, in: query, description: What comes first, schema: {enum: [total, p99, count, memory], default: total}}
        - {$ref: "#/components/parameters/limit"}
        - {$ref: "#/components/parameters/after"}
      responses:
        "200": {description: The queries, content: {application/json: {schema: {$ref: "#/components/schemas/SlowQueries"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/queries/{id}:
    parameters: [{name: id, in: path, required: true, description: The id of a running query, schema: {type: string}}]
    delete:
      tags: [cypher]
      operationId: cancelQuery
      description: |
        Cancels a query. Its caller gets the problem `cancelled`. A query that changes a branch needs the right to write
        to this branch.
      responses:
        "200": {description: The cancelled query, content: {application/json: {schema: {$ref: "#/components/schemas/RunningQuery"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/graphs/{graph}/warm:
    parameters: [{$ref: "#/components/parameters/graph"}]
    post:
      tags: [cypher]
      operationId: warm
      description: Reads the newest commit of main into memory before the first query.
      parameters: [{$ref: "#/components/parameters/idempotencyKey"}]
      responses:
        "202": {description: The operation, content: {application/json: {schema: {$ref: "#/components/schemas/Operation"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/operations:
    get:
      tags: [operations]
      operationId: listOperations
      description: Lists operations, newest first.
      parameters:
        - {name: graph, in: query, description: "Only operations on this graph", schema: {type: string}}
        - {name: state, in: query, description: "`in-flight` for operations that have not ended, or `ended`", schema: {enum: [in-flight, ended]}}
        - {$ref: "#/components/parameters/limit"}
        - {$ref: "#/components/parameters/after"}
      responses:
        "200": {description: The operations, content: {application/json: {schema: {$ref: "#/components/schemas/OperationPage"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/operations/{operation}:
    parameters: [{$ref: "#/components/parameters/operation"}]
    get:
      tags: [operations]
      operationId: showOperation
      responses:
        "200": {description: The operation, content: {application/json: {schema: {$ref: "#/components/schemas/Operation"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/operations/{operation}/cancel:
    parameters: [{$ref: "#/components/parameters/operation"}]
    post:
      tags: [operations]
      operationId: cancelOperation
      description: |
        Requests cancellation. The operation stops at its next step. An ended operation does not change. This needs
        the right that starting the operation needs.
      parameters: [{$ref: "#/components/parameters/idempotencyKey"}]
      responses:
        "202": {description: The operation, content: {application/json: {schema: {$ref: "#/components/schemas/Operation"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/operations/{operation}/retry:
    parameters: [{$ref: "#/components/parameters/operation"}]
    post:
      tags: [operations]
      operationId: retryOperation
      description: |
        Runs an operation that failed, expired or was cancelled again, as a new operation with the same request. This
        needs the right that starting the operation needs.
      parameters: [{$ref: "#/components/parameters/idempotencyKey"}]
      responses:
        "202": {description: The new operation, content: {application/json: {schema: {$ref: "#/components/schemas/Operation"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/operations/{operation}/events:
    parameters: [{$ref: "#/components/parameters/operation"}]
    get:
      tags: [operations]
      operationId: watchOperation
      description: |
        Server-sent events `operation`, each with the whole operation. The first event has the current state, and each
        change sends another. The stream ends when the operation ends. A client that reconnects gets the current state
        first. The stream ends with an event `problem` when the token is revoked or expires.
      responses:
        "200": {description: The events, content: {text/event-stream: {schema: {$ref: "#/components/schemas/Operation"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/events:
    get:
      tags: [operations]
      operationId: watchAll
      description: |
        Server-sent events `operation` for the newest operations, each with the whole operation after a change. With
        `graph`, also events `branch` and `review` for each one of these graphs that changes. A commit changes the head of
        its branch. They only have names; read what you show after a connection begins, and again after an event.

        After a lost connection, the header `Last-Event-ID` continues the stream, also on another node: the response begins
        with what has changed since. An event `branches` then says that some were created or deleted. The stream ends with
        an event `problem` when the token is revoked or expires.
      parameters:
        - {name: graph, in: query, description: "Also sends what changes in these graphs, at most 20, with commas between their names", schema: {type: string}}
        - {name: Last-Event-ID, in: header, description: The last `id` of the stream before, schema: {type: string}}
      responses:
        "200": {description: The events, content: {text/event-stream: {schema: {$ref: "#/components/schemas/Operation"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/instances:
    get:
      tags: [fleet]
      operationId: listInstances
      parameters: [{$ref: "#/components/parameters/limit"}, {$ref: "#/components/parameters/after"}]
      responses:
        "200": {description: The instances, content: {application/json: {schema: {$ref: "#/components/schemas/InstancePage"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/volumes:
    get:
      tags: [fleet]
      operationId: listVolumes
      parameters: [{$ref: "#/components/parameters/limit"}, {$ref: "#/components/parameters/after"}]
      responses:
        "200": {description: The volumes, content: {application/json: {schema: {$ref: "#/components/schemas/VolumePage"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/placements/{graph}:
    parameters: [{$ref: "#/components/parameters/graph"}]
    get:
      tags: [fleet]
      operationId: showPlacement
      responses:
        "200": {description: The volume that the graph belongs to, content: {application/json: {schema: {$ref: "#/components/schemas/Placement"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/cluster:
    get:
      tags: [cluster]
      operationId: showCluster
      responses:
        "200": {description: The members of the cluster, content: {application/json: {schema: {$ref: "#/components/schemas/Cluster"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/ranges:
    get:
      tags: [cluster]
      operationId: listRanges
      description: The ranges of the store and the Raft groups that own them
      responses:
        "200": {description: The ranges, content: {application/json: {schema: {$ref: "#/components/schemas/Ranges"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/ranges/move:
    post:
      tags: [cluster]
      operationId: moveRange
      description: |
        Splits a graph or a table from its range, and gives it to a Raft group. Reads and writes continue. A repeated
        request changes nothing. This needs the right to administer all graphs.
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/MoveRange"}}}}
      responses:
        "200": {description: The ranges, content: {application/json: {schema: {$ref: "#/components/schemas/Ranges"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/cluster/tokens:
    post:
      tags: [cluster]
      operationId: createJoinToken
      description: |
        Creates a token with which one node can join the cluster. Only this response contains it. This needs the right
        to administer all graphs.
      responses:
        "201": {description: The token, content: {application/json: {schema: {$ref: "#/components/schemas/JoinToken"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/cluster/join:
    post:
      tags: [cluster]
      operationId: joinCluster
      description: |
        Gives a new node its certificate. The node signs the request with a join token, whose secret it does not send.
      security: []
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/JoinRequest"}}}}
      responses:
        "200": {description: What the node needs to join, content: {application/json: {schema: {$ref: "#/components/schemas/JoinAnswer"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/cluster/leader:
    post:
      tags: [cluster]
      operationId: changeLeader
      description: Makes another member the leader. This needs the right to administer all graphs.
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/ChangeLeader"}}}}
      responses:
        "200": {description: The members of the cluster, content: {application/json: {schema: {$ref: "#/components/schemas/Cluster"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/cluster/members/{node}:
    parameters: [{name: node, in: path, required: true, description: "The id of a member", schema: {type: string, pattern: "^in_[0-9a-z]{26}$"}}]
    delete:
      tags: [cluster]
      operationId: removeMember
      description: |
        Removes a member permanently. It is refused if the remaining members that run are no majority. This needs the right
        to administer all graphs.
      responses:
        "200": {description: The remaining members, content: {application/json: {schema: {$ref: "#/components/schemas/Cluster"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/cluster/members/{node}/checksum:
    parameters: [{name: node, in: path, required: true, description: "The id of a member", schema: {type: string, pattern: "^in_[0-9a-z]{26}$"}}]
    get:
      tags: [cluster]
      operationId: checksumMember
      description: |
        Reads everything that a member stores. Members with different checksums at the same timestamp do not have the same
        data. This needs the right to administer all graphs.
      parameters:
        - {name: at, in: query, description: "The timestamp of an earlier checksum, to compare with it", schema: {type: string}}
      responses:
        "200": {description: The checksum, content: {application/json: {schema: {$ref: "#/components/schemas/MemberChecksum"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/backup:
    post:
      tags: [node]
      operationId: backup
      description: |
        Backs up the store, as it is at one timestamp, into a folder on the node's machine. The node keeps running.
        `hedgerow backup restore` creates a data directory from it. This needs the right to administer all graphs.
      parameters: [{$ref: "#/components/parameters/idempotencyKey"}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/BackupWanted"}}}}
      responses:
        "201": {description: The backup, content: {application/json: {schema: {$ref: "#/components/schemas/Backup"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/tokens:
    get:
      tags: [access]
      operationId: listTokens
      description: |
        Lists the tenant's tokens, oldest first, without their secrets. This needs the right to administer all graphs.
      parameters: [{$ref: "#/components/parameters/limit"}, {$ref: "#/components/parameters/after"}]
      responses:
        "200": {description: The tokens, content: {application/json: {schema: {$ref: "#/components/schemas/TokenPage"}}}}
        default: {$ref: "#/components/responses/problem"}
    post:
      tags: [access]
      operationId: createToken
      description: |
        Creates a token for the caller's tenant. Only this response contains the secret, in `token`. A repeated
        request with the same Idempotency-Key gets the response without it. This needs the right to administer all
        graphs.
      parameters: [{$ref: "#/components/parameters/idempotencyKey"}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/CreateToken"}}}}
      responses:
        "201": {description: The token, content: {application/json: {schema: {$ref: "#/components/schemas/Token"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/tokens/self:
    get:
      tags: [access]
      operationId: showOwnToken
      description: Shows the caller and its permissions.
      responses:
        "200": {description: The caller, content: {application/json: {schema: {$ref: "#/components/schemas/Self"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/tokens/{token}:
    parameters: [{name: token, in: path, required: true, description: "The id of a token, not its secret", schema: {type: string, pattern: "^to_[0-9a-z]{26}$"}}]
    delete:
      tags: [access]
      operationId: revokeToken
      description: Revokes a token. The next request with it is refused.
      parameters: [{$ref: "#/components/parameters/idempotencyKey"}]
      responses:
        "200": {description: "The revoked token", content: {application/json: {schema: {$ref: "#/components/schemas/RevokedToken"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/session:
    post:
      tags: [access]
      operationId: beginSession
      security: []
      description: |
        Signs a browser in with an access token, or with the one-time code of the link that `hedgerow up` prints. The
        response sets a cookie that stands for the token, for at most a week. It ends when the token is revoked. A write
        with the cookie needs `Sec-Fetch-Site: same-origin`.
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/SignIn"}}}}
      responses:
        "201": {description: "The session", content: {application/json: {schema: {$ref: "#/components/schemas/Session"}}}}
        default: {$ref: "#/components/responses/problem"}
    delete:
      tags: [access]
      operationId: endSession
      security: []
      description: Signs the browser out. Its cookie is not valid from now on.
      responses:
        "200": {description: "The end of the session", content: {application/json: {schema: {$ref: "#/components/schemas/Session"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/keys:
    get:
      tags: [access]
      operationId: listKeys
      description: |
        Lists the access keys for the DynamoDB API, oldest first, without their secrets. This needs the right to
        administer all graphs.
      parameters: [{$ref: "#/components/parameters/limit"}, {$ref: "#/components/parameters/after"}]
      responses:
        "200": {description: The keys, content: {application/json: {schema: {$ref: "#/components/schemas/KeyPage"}}}}
        default: {$ref: "#/components/responses/problem"}
    post:
      tags: [access]
      operationId: createKey
      description: |
        Creates an access key for the DynamoDB API. Only this response contains the secret. A repeated request with
        the same Idempotency-Key gets the response without it. Tables belong to the node, not to a tenant. This needs
        the right to administer all graphs.
      parameters: [{$ref: "#/components/parameters/idempotencyKey"}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/CreateKey"}}}}
      responses:
        "201": {description: The key, content: {application/json: {schema: {$ref: "#/components/schemas/Key"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/keys/{key}:
    parameters: [{name: key, in: path, required: true, description: "The id of a key", schema: {type: string, pattern: "^AK[0-9A-Z]{26}$"}}]
    delete:
      tags: [access]
      operationId: revokeKey
      description: Revokes an access key. The next request with it is refused.
      parameters: [{$ref: "#/components/parameters/idempotencyKey"}]
      responses:
        "200": {description: "The revoked key", content: {application/json: {schema: {$ref: "#/components/schemas/RevokedKey"}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/tables/{action}:
    parameters: [{name: action, in: path, required: true, description: "An operation of the DynamoDB API, such as `GetItem`", schema: {type: string}}]
    post:
      tags: [tables]
      operationId: useTables
      description: |
        Executes an operation of the DynamoDB API with its JSON. Reads need the right to read, writes of items the
        right to write, and all other operations the right to administer. The token must see all graphs, because
        tables belong to no graph. An error of DynamoDB becomes a problem with the name of the error in `error`. A
        repeated request with the same Idempotency-Key gets the first response, or `outcome_unknown`.
      parameters: [{$ref: "#/components/parameters/idempotencyKey"}]
      requestBody: {required: true, content: {application/json: {schema: {type: object}}}}
      responses:
        "200": {description: "The response of DynamoDB", content: {application/json: {schema: {type: object}}}}
        default: {$ref: "#/components/responses/problem"}
  /v1/version:
    get:
      tags: [node]
      operationId: version
      security: []
      responses:
        "200": {description: "The versions of the node and its parts", content: {application/json: {schema: {$ref: "#/components/schemas/Version"}}}}
        default: {$ref: "#/components/responses/problem"}
  /healthz:
    get:
      tags: [node]
      operationId: health
      security: []
      responses:
        "200": {description: "The process is running", content: {application/json: {schema: {$ref: "#/components/schemas/Health"}}}}
  /readyz:
    get:
      tags: [node]
      operationId: readiness
      security: []
      responses:
        "200": {description: "The node accepts requests", content: {application/json: {schema: {$ref: "#/components/schemas/Health"}}}}
        default: {$ref: "#/components/responses/problem"}
  /metrics:
    get:
      tags: [node]
      operationId: metrics
      security: []
      responses:
        "200": {description: "Metrics in the text format of Prometheus", content: {text/plain: {schema: {type: string}}}}
  /openapi.yaml:
    get:
      tags: [node]
      operationId: openapi
      security: []
      responses:
        "200": {description: This document, content: {application/yaml: {schema: {type: string}}}}
  /assets/{version}/{file}:
    get:
      tags: [node]
      operationId: consoleFile
      security: []
      parameters:
        - {name: version, in: path, required: true, description: "The version that the page of the console names", schema: {type: string}}
        - {name: file, in: path, required: true, schema: {type: string}}
      responses:
        "200": {description: "A script, style, font or example of the console", content: {text/css: {schema: {type: string}}, text/javascript: {schema: {type: string}}, text/csv: {schema: {type: string}}, text/plain: {schema: {type: string}}, font/woff2: {schema: {type: string}}}}
        default: {$ref: "#/components/responses/problem"}
  /:
    get:
      tags: [node]
      operationId: console
      security: []
      responses:
        "200": {$ref: "#/components/responses/console"}
  /operations:
    get:
      tags: [node]
      operationId: consoleOperations
      security: []
      responses:
        "200": {$ref: "#/components/responses/console"}
  /operations/{name}:
    parameters: [{$ref: "#/components/parameters/name"}]
    get:
      tags: [node]
      operationId: consoleOperation
      security: []
      responses:
        "200": {$ref: "#/components/responses/console"}
  /queries:
    get:
      tags: [node]
      operationId: consoleQueries
      security: []
      responses:
        "200": {$ref: "#/components/responses/console"}
  /fleet:
    get:
      tags: [node]
      operationId: consoleFleet
      security: []
      responses:
        "200": {$ref: "#/components/responses/console"}
  /tables:
    get:
      tags: [node]
      operationId: consoleTables
      security: []
      responses:
        "200": {$ref: "#/components/responses/console"}
  /tables/{name}:
    parameters: [{$ref: "#/components/parameters/name"}]
    get:
      tags: [node]
      operationId: consoleTable
      security: []
      responses:
        "200": {$ref: "#/components/responses/console"}
  /access:
    get:
      tags: [node]
      operationId: consoleAccess
      security: []
      responses:
        "200": {$ref: "#/components/responses/console"}
  /g/{name}:
    parameters: [{$ref: "#/components/parameters/name"}]
    get:
      tags: [node]
      operationId: consoleGraph
      security: []
      responses:
        "200": {$ref: "#/components/responses/console"}
  /g/{name}/{view}:
    parameters: [{$ref: "#/components/parameters/name"}, {$ref: "#/components/parameters/view"}]
    get:
      tags: [node]
      operationId: consoleView
      security: []
      responses:
        "200": {$ref: "#/components/responses/console"}
  /g/{name}/{view}/{type}:
    parameters: [{$ref: "#/components/parameters/name"}, {$ref: "#/components/parameters/view"}, {$ref: "#/components/parameters/consoleType"}]
    get:
      tags: [node]
      operationId: consoleItem
      security: []
      responses:
        "200": {$ref: "#/components/responses/console"}
  /g/{name}/{view}/{type}/{key}:
    parameters: [{$ref: "#/components/parameters/name"}, {$ref: "#/components/parameters/view"}, {$ref: "#/components/parameters/consoleType"}, {$ref: "#/components/parameters/consoleKey"}]
    get:
      tags: [node]
      operationId: consoleNode
      security: []
      responses:
        "200": {$ref: "#/components/responses/console"}

components:
  securitySchemes:
    token: {type: http, scheme: bearer, description: The administrator's token is in the file `token` of the data folder.}
  parameters:
    graph: {name: graph, in: path, required: true, description: "The name or id of a graph", schema: {type: string}}
    name: {name: name, in: path, required: true, description: "The name of a graph or table, or the id of an operation", schema: {type: string}}
    view: {name: view, in: path, required: true, description: "A view of the console", schema: {type: string, examples: [query]}}
    consoleType: {name: type, in: path, required: true, schema: {type: string}}
    consoleKey: {name: key, in: path, required: true, schema: {type: string}}
    branch: {name: branch, in: path, required: true, schema: {type: string}}
    operation: {name: operation, in: path, required: true, description: "The id of an operation", schema: {type: string, pattern: "^op_[0-9a-z]{26}$"}}
    at: {name: at, in: query, description: "A view: a branch, a commit or a time. Default: `main`.", schema: {type: string}}
    "on": {name: "on", in: query, description: "A branch. Default: `main`.", schema: {type: string}}
    limit: {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 1000, default: 100}}
    after: {name: after, in: query, description: "`next` of the previous page", schema: {type: string}}
    numbers: {name: numbers, in: query, description: "`safe` writes integers above 2^53 as strings", schema: {enum: [plain, safe]}}
    import: {name: import, in: path, required: true, description: "An id that the caller chooses: letters, digits and hyphens", schema: {type: string, pattern: "^[A-Za-z0-9-]{1,64}$"}}
    idempotencyKey: {name: Idempotency-Key, in: header, description: "1 to 128 characters that the client chooses, different for each write", schema: {type: string, minLength: 1, maxLength: 128}}
    lockToken: {name: X-Materialization-Lock-Token, in: header, description: "The token of a materialization lock that the caller holds", schema: {type: string}}
  responses:
    console: {description: "The console. All of its views are one page.", content: {text/html: {schema: {type: string}}}}
    problem: {description: "The error", content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}}
  schemas:
    Problem:
      type: object
      required: [type, title, status, detail, code]
      properties:
        type: {type: string, examples: ["urn:hedgerow:problem:graph_not_found"]}
        title: {type: string}
        status: {type: integer}
        detail: {type: string, description: "One sentence with the place and the fix"}
        code: {type: string, examples: [graph_not_found]}
        context: {type: object, description: "The variables of the error"}
        violations: {type: array, items: {$ref: "#/components/schemas/Violation"}}
        conflicts: {type: array, items: {$ref: "#/components/schemas/Conflict"}}
    Violation:
      type: object
      required: [place, problem]
      properties:
        place: {type: string, examples: ["airports.csv:12", "ops[3].data.iata"]}
        problem: {type: string}
        fix: {type: string}
    Counts:
      type: object
      description: The numbers of inserted, changed and deleted rows by type
      additionalProperties:
        type: object
        required: [inserted, updated, deleted]
        properties: {inserted: {type: integer}, updated: {type: integer}, deleted: {type: integer}}
    Totals:
      type: object
      description: The number of nodes or edges by type
      additionalProperties: {type: integer}
    CreateGraph:
      type: object
      additionalProperties: false
      required: [name, schema]
      properties:
        name: {type: string, pattern: "^[A-Za-z][A-Za-z0-9._/-]{0,99}$"}
        schema: {type: string, description: The text of a .pg file}
        file: {type: string, description: "The file name in error messages. Default: the name with `.pg`."}
    RenameGraph:
      type: object
      additionalProperties: false
      required: [name]
      properties:
        name: {type: string, pattern: "^[A-Za-z][A-Za-z0-9._/-]{0,99}$"}
    Graph:
      type: object
      required: [id, name, tenant, createdAt, schemaVersion, branch, commit]
      properties:
        id: {type: string}
        name: {type: string}
        tenant: {type: string}
        createdAt: {type: string, format: date-time}
        schemaVersion: {type: integer}
        branch: {type: string, description: The default branch}
        commit: {type: string, description: "The head of the default branch"}
        counts: {$ref: "#/components/schemas/Totals"}
        freshness: {$ref: "#/components/schemas/Freshness"}
        lastOperation: {$ref: "#/components/schemas/Operation"}
    GraphPage:
      type: object
      required: [graphs]
      properties: {graphs: {type: array, items: {$ref: "#/components/schemas/Graph"}}, next: {type: string}}
    Schema:
      type: object
      required: [graph, branch, commit, version, text, nodes, edges]
      properties:
        graph: {type: string}
        branch: {type: string}
        commit: {type: string}
        version: {type: integer}
        text: {type: string}
        nodes: {type: array, items: {$ref: "#/components/schemas/NodeType"}}
        edges: {type: array, items: {$ref: "#/components/schemas/EdgeType"}}
        counts: {$ref: "#/components/schemas/Totals"}
    WantedSchema:
      type: object
      additionalProperties: false
      required: [schema]
      properties:
        schema: {type: string, description: The text of a .pg file}
        "on": {type: string, description: "A branch. Default: `main`."}
        file: {type: string, description: "The file name in error messages"}
        ifVersion: {type: integer, description: "The change is refused if the branch follows another version"}
    SchemaPlan:
      type: object
      required: [graph, branch, version, result, steps, refusals]
      properties:
        graph: {type: string}
        branch: {type: string}
        version: {type: integer, description: "The version that the branch follows"}
        result: {type: integer, description: "The version after the migration"}
        steps: {type: array, items: {type: string}, description: "The steps of the migration. Empty if nothing changes."}
        refusals:
          type: array
          description: The reasons why the migration is impossible
          items:
            type: object
            required: [place, problem]
            properties: {place: {type: string}, problem: {type: string}, fix: {type: string}}
        operation: {$ref: "#/components/schemas/Operation"}
    ChangeGraphs:
      type: object
      additionalProperties: false
      required: [graphs, schema]
      properties:
        graphs: {type: string, maxLength: 100, description: "A pattern of names, in which `*` stands for any characters", examples: ["cust/*"]}
        schema: {type: string, description: The text of a .pg file}
        file: {type: string, description: "The file name in error messages"}
        after: {type: string, description: "For a plan, `next` of the previous page"}
    GraphPlans:
      type: object
      required: [plans]
      properties:
        plans:
          type: array
          items:
            type: object
            description: Graphs with the same plan. Without steps and refusals, they have the schema already.
            required: [steps, refusals, graphs]
            properties:
              steps: {type: array, items: {type: string}}
              refusals: {type: array, items: {$ref: "#/components/schemas/Violation"}}
              graphs: {type: array, items: {type: string}, description: Their names}
        next: {type: string, description: "The `after` of the next page; absent on the last one"}
    NodeType:
      type: object
      required: [name, key, properties]
      properties:
        name: {type: string}
        key: {type: array, items: {type: string}}
        properties: {type: array, items: {$ref: "#/components/schemas/Property"}}
    EdgeType:
      type: object
      required: [name, from, to, properties]
      properties:
        name: {type: string}
        from: {type: string}
        to: {type: string}
        key: {type: array, items: {type: string}}
        properties: {type: array, items: {$ref: "#/components/schemas/Property"}}
    Property:
      type: object
      required: [name, type, nullable]
      properties: {name: {type: string}, type: {type: string}, nullable: {type: boolean}, description: {type: string}}
    CreateBranch:
      type: object
      additionalProperties: false
      required: [name]
      properties:
        name: {type: string, pattern: "^[A-Za-z][A-Za-z0-9._/-]{0,99}$"}
        from: {type: string, description: "A view. Default: `main`."}
    Branch:
      type: object
      required: [graph, name, commit]
      properties:
        graph: {type: string}
        name: {type: string}
        commit: {type: string, description: "The head of the branch"}
        parent: {type: string, description: "The parent branch"}
        forkedAt: {type: string, description: "The commit of the parent at which the branch starts"}
        createdAt: {type: string, format: date-time}
        protected: {type: boolean, description: Whether only merges of reviews change it}
        ahead: {type: integer, description: "The number of commits that the parent does not contain, at most 1,000"}
        behind: {type: integer, description: "The number of commits of the parent that the branch does not contain, at most 1,000"}
        last: {$ref: "#/components/schemas/Commit", description: "Its newest commit"}
        may: {type: array, items: {enum: [write, merge]}, description: What the caller may do}
    ChangeBranch:
      type: object
      additionalProperties: false
      required: [protected]
      properties: {protected: {type: boolean}}
    BranchPage:
      type: object
      required: [graph, branches]
      properties: {graph: {type: string}, branches: {type: array, items: {$ref: "#/components/schemas/Branch"}}, next: {type: string}}
    Commit:
      type: object
      required: [commit, branch, at, actor, counts]
      properties:
        commit: {type: string}
        branch: {type: string}
        mergedFrom: {type: string, description: "The head of the merged branch"}
        at: {type: string, format: date-time}
        actor: {type: string}
        message: {type: string}
        counts: {$ref: "#/components/schemas/Counts"}
    CommitPage:
      type: object
      required: [graph, branch, commits]
      properties: {graph: {type: string}, branch: {type: string}, commits: {type: array, items: {$ref: "#/components/schemas/Commit"}}, next: {type: string}}
    Row:
      description: A node row has `type`. An edge row has `edge`, `from` and `to`.
      type: object
      additionalProperties: false
      properties:
        op: {enum: [insert, upsert, merge, update, delete], description: "Default: `merge` for types with a key, else `insert`. `upsert` replaces the whole row."}
        type: {type: string}
        edge: {type: string}
        id: {type: string}
        from: {description: "The key of the source node. A composite key is an array."}
        to: {description: "The key of the target node. A composite key is an array."}
        ifVersion: {type: string, description: "The write is refused if another commit changed the row since"}
        data: {type: object, description: "The properties. To delete a node, those of its key."}
        where: {type: object, description: "Only in a mutation, with `update` or `delete`: changes all rows of the type that have these values"}
    Change:
      type: object
      required: [op]
      description: A changed row. `data` has the new values and `before` the old ones. The feed has no `before`.
      properties:
        op: {enum: [insert, update, delete]}
        type: {type: string}
        edge: {type: string}
        id: {type: string}
        key: {}
        from: {}
        to: {}
        data: {type: object}
        before: {type: object}
    NodeAnswer:
      type: object
      required: [graph, branch, commit, node]
      properties: {graph: {type: string}, branch: {type: string}, commit: {type: string}, node: {$ref: "#/components/schemas/Node"}}
    Node:
      type: object
      required: [type, key, id, properties]
      properties: {type: {type: string}, key: {}, id: {type: string}, version: {type: string}, properties: {type: object}}
    FoundRow:
      type: object
      description: |
        A node with `type`, `key` and `id`, or an edge with `edge`, `from`, `to` and, where the type has one, `key`
      required: [version, properties]
      properties: {type: {type: string}, id: {type: string}, edge: {type: string}, from: {}, to: {}, key: {}, version: {type: string}, properties: {type: object}}
    Find:
      type: object
      additionalProperties: false
      required: [type]
      properties:
        type: {type: string, description: "A node type, an edge type or an interface"}
        where: {type: object, description: "The values of properties, as in a row. `null` finds rows without a value."}
        at: {type: string, description: "A view. Default: `main`."}
        limit: {type: integer, minimum: 1, maximum: 1000, default: 100}
        after: {type: object, description: "`next` of the previous page"}
    Found:
      type: object
      required: [graph, branch, commit, rows]
      properties:
        graph: {type: string}
        branch: {type: string}
        commit: {type: string}
        rows: {type: array, items: {$ref: "#/components/schemas/FoundRow"}}
        next: {type: object, description: "The position of the next page. Absent on the last page."}
    Mutate:
      type: object
      additionalProperties: false
      required: [ops]
      properties:
        "on": {type: string, description: "A branch. Default: `main`."}
        ops: {type: array, minItems: 1, maxItems: 10000, items: {$ref: "#/components/schemas/Row"}}
        ifHead: {type: string, description: "The write is refused if the branch has another head"}
        message: {type: string, maxLength: 4096}
        return: {enum: [diff]}
    LoadForm:
      type: object
      additionalProperties: false
      required: [file]
      properties:
        "on": {type: string}
        message: {type: string}
        mode: {enum: [merge, replace, insert, sync], default: merge}
        preview: {type: boolean, default: false, description: "Previews the load. Nothing is written."}
        nulls: {type: string, description: "Words for null in CSV files, separated by commas. An empty field is always null."}
        node: {type: array, items: {type: string, examples: ["Airport=airports.csv"]}}
        edge: {type: array, items: {type: string, examples: ["Route=flights.csv:from=origin,to=destination,flights=count"]}}
        rows: {type: array, items: {type: string, description: The name of a JSONL file}}
        file: {type: array, items: {type: string, contentMediaType: application/octet-stream}}
    ImportFile:
      type: object
      required: [name, bytes]
      properties: {name: {type: string}, bytes: {type: integer}}
    ImportChoices:
      type: object
      additionalProperties: false
      properties:
        graph: {type: string, description: A graph that gets the rows}
        repeated: {enum: [FIRST, LAST], default: LAST, description: Which of several rows with the same key counts}
        missing: {enum: [CREATE, SKIP], default: CREATE, description: "What happens to a reference without a node: it is created with its key, or the relationship is left out"}
        files:
          type: object
          description: Decisions by the name of the file
          additionalProperties:
            type: object
            additionalProperties: false
            properties:
              type: {type: string, description: The type of the rows}
              node: {type: boolean, description: "Whether the rows are nodes, also if each only connects two others"}
              key: {type: array, items: {type: string}, description: The columns that identify a row}
              columns:
                type: object
                additionalProperties:
                  type: object
                  additionalProperties: false
                  properties:
                    name: {type: string, description: The property}
                    type: {type: string, description: Its type in the schema language}
                    edge: {type: string, description: "For a column with references, the type of the relationships"}
                    leftOut: {type: boolean}
    ImportProposal:
      type: object
      required: [schema, tables, problems, unused, queries, samples]
      properties:
        schema: {type: string, description: In the schema language}
        unused: {type: array, items: {type: string}, description: Files without rows}
        queries: {type: array, items: {type: string}, description: "Cypher queries for the graph, the best ones first"}
        samples:
          type: object
          description: The first rows of each file
          additionalProperties: {type: array, items: {type: object}}
        tables:
          type: array
          items:
            type: object
            required: [files, rows, type, ends, key, properties, columns, references, nulls, leftOut]
            properties:
              files: {type: array, items: {type: string}}
              rows: {type: integer}
              type: {type: string}
              ends: {type: array, items: {type: string}, description: The types at both ends of a relationship; empty for nodes}
              key: {type: array, items: {type: string}}
              properties: {type: integer}
              columns:
                type: array
                items:
                  type: object
                  required: [name, property, type, nullable]
                  properties: {name: {type: string}, property: {type: string}, type: {type: string}, nullable: {type: boolean}}
              references:
                type: array
                items:
                  type: object
                  required: [column, edge, target, rows, matches]
                  properties: {column: {type: string}, edge: {type: string}, target: {type: string}, rows: {type: integer}, matches: {type: integer}}
              nulls: {type: object, additionalProperties: {type: array, items: {type: string}}}
              leftOut: {type: array, items: {type: string}}
        problems:
          type: array
          description: Rows that cannot be loaded as they are
          items:
            type: object
            required: [kind, table, column, type, rows, created, examples]
            properties:
              kind: {enum: [REPEATED_KEY, CREATED_NODE, NO_NODE, NO_END, NO_KEY, UNCLEAR_NUMBER, MIXED_CURRENCIES]}
              table: {type: string}
              column: {type: string}
              type: {type: string}
              rows: {type: integer}
              created: {type: integer}
              examples: {type: array, items: {type: string}}
    LoadImport:
      type: object
      additionalProperties: false
      required: [graph]
      properties:
        graph: {type: string}
        create: {type: boolean, default: false}
        message: {type: string, maxLength: 4096}
    LoadedImport:
      type: object
      required: [written]
      properties:
        written: {$ref: "#/components/schemas/Written"}
        review: {type: string, description: "The id of the review; absent for a new graph, and if no row differs"}
    Written:
      type: object
      required: [graph, branch, commit, counts, replayed]
      properties:
        graph: {type: string}
        branch: {type: string}
        commit: {type: string}
        counts: {$ref: "#/components/schemas/Counts"}
        replayed: {type: boolean, description: "Whether this is the first response to a repeated request"}
        read: {type: integer, description: "For a load, the number of rows read, also rows without a change"}
        preview: {type: boolean, description: "Whether this is a preview. `commit` is then the head."}
        diff: {type: array, items: {$ref: "#/components/schemas/Change"}}
    Query:
      type: object
      additionalProperties: false
      required: [cypher]
      properties:
        cypher: {type: string, maxLength: 65536}
        parameters: {type: object}
        at: {type: string, description: "A view, `main` when absent"}
        minCommit: {type: string, description: "The query fails with `behind` when its result cannot contain this commit"}
        timeoutMs: {type: integer, minimum: 1, maximum: 300000}
        maxRows: {type: integer, minimum: 1, maximum: 1000000}
        readOnly: {type: boolean, description: "Whether a query that changes the graph is refused"}
        message: {type: string, maxLength: 4096, description: "The message of the commit, if the query changes the graph"}
        merge: {type: string, description: "A branch. The query sees the state of the branch `at` after a merge of this one, which is not stored."}
        id: {type: string, minLength: 1, maxLength: 64, description: "Names the query, so that it can be cancelled"}
    Answer:
      type: object
      required: [graph, at, commit, columns, rows, truncated, statistics]
      properties:
        graph: {type: string}
        at: {type: string, description: The view that was asked for}
        commit: {type: string, description: The newest commit that the result contains}
        columns: {type: array, items: {type: object, required: [name, type], properties: {name: {type: string}, type: {type: string}}}}
        rows: {type: array, items: {type: array, items: {}}}
        truncated: {type: boolean, description: "Whether the result has more than `maxRows` rows"}
        written:
          type: object
          description: The changes of a query that changed the graph, as one commit
          required: [counts, replayed]
          properties:
            counts: {$ref: "#/components/schemas/Counts"}
            replayed: {type: boolean, description: "Whether an earlier request with the same `Idempotency-Key` made the changes. Then there are no rows."}
        statistics:
          type: object
          required: [rows, executeMs, totalMs]
          properties:
            rows: {type: integer}
            executeMs: {type: number, description: "The time to run the query"}
            totalMs: {type: number, description: "The time from the validated request to the response, with waits"}
    Lock:
      type: object
      required: [graph]
      properties:
        graph: {type: string}
        held:
          type: object
          description: The present claim. It is absent when the lock is free.
          required: [holder, fence, since, until]
          properties:
            holder: {type: string}
            fence: {type: integer, description: "The fencing token, which grows with each claim"}
            since: {type: string, format: date-time}
            until: {type: string, format: date-time, description: "The end of the lease, unless it is extended"}
        token: {type: string, description: "For the header `X-Materialization-Lock-Token`. Only the holder gets it."}
    AcquireLock:
      type: object
      additionalProperties: false
      properties:
        holder: {type: string, maxLength: 255, description: "Names the activity. The same holder can take the lock again."}
        leaseMs: {type: integer, minimum: 1, maximum: 3600000, default: 30000}
    RunningQueries:
      type: object
      required: [queries]
      properties: {queries: {type: array, items: {$ref: "#/components/schemas/RunningQuery"}}}
    RunningQuery:
      type: object
      required: [id, cypher, since]
      properties:
        id: {type: string}
        graph: {type: string, description: "Absent when the graph was deleted"}
        cypher: {type: string, description: "The first 1,000 characters"}
        since: {type: string, format: date-time}
        changes: {type: string, description: "The branch that the query changes; absent for a query that only reads"}
    PreviewMerge:
      type: object
      additionalProperties: false
      required: [from]
      properties:
        from: {type: string}
        into: {type: string, description: "Default: `main`"}
        ifFrom: {type: string, description: "The preview is refused if `from` has another head"}
        ifHead: {type: string, description: "The preview is refused if `into` has another head"}
        limit: {type: integer, minimum: 0, maximum: 1000, default: 1000, description: "The maximum number of listed conflicts"}
        after: {type: string, description: "The `next` of the page of conflicts before"}
    Merge:
      type: object
      additionalProperties: false
      required: [from]
      properties:
        from: {type: string}
        into: {type: string, description: "Default: `main`"}
        resolutions: {type: array, items: {$ref: "#/components/schemas/Resolution"}}
        policy: {enum: [manual, ours, theirs], description: "The default for conflicts without a resolution. `manual` refuses the merge."}
        ifFrom: {type: string, description: "The merge is refused if `from` has another head, so that it has no commit that you did not see"}
        ifHead: {type: string, description: "The merge is refused if `into` has another head"}
        message: {type: string, maxLength: 4096}
    Restore:
      type: object
      additionalProperties: false
      required: [at]
      properties:
        at: {type: string, description: "A commit in the history of the branch, or a time", examples: ["2026-01-31T12:00:00Z"]}
        "on": {type: string, description: "The branch to restore. Default: `main`."}
        ifHead: {type: string, description: "The restore is refused if the branch has another head"}
        message: {type: string, maxLength: 4096}
        preview: {type: boolean, description: "Whether to write nothing and list the first 1,000 changes"}
    Conflict:
      type: object
      required: [id, entity, kind, base, ours, theirs, digest]
      properties:
        id: {type: string, description: "The id of the conflict: the row, and the property after a dot"}
        entity: {type: string, description: "The row. Repeat it in a resolution.", examples: ["Airport ABE"]}
        kind: {type: string, description: "The kind of conflict", examples: [property, deleted-and-changed]}
        property: {type: string}
        base: {$ref: "#/components/schemas/ConflictSide"}
        ours: {$ref: "#/components/schemas/ConflictSide"}
        theirs: {$ref: "#/components/schemas/ConflictSide"}
        digest: {type: string, description: "Of the three values. A decision of a review applies while it stays the same."}
        problem: {type: string}
    ConflictSide:
      description: |
        One side of a conflict: the state before both changes, the branch that gets the merge (`ours`), or the merged
        branch (`theirs`). It has the commit that set the value, also if a merge brought it to the branch.
      type: object
      required: [value]
      properties:
        value: {description: "The value, or all properties of a row; null if there is none"}
        commit: {type: string}
        actor: {type: string}
        at: {type: string, format: date-time}
        message: {type: string}
    Resolution:
      type: object
      additionalProperties: false
      required: [entity]
      properties:
        entity: {type: string}
        property: {type: string}
        take: {enum: [ours, theirs, base]}
        value: {description: "A value, instead of `take`"}
    MergePreview:
      type: object
      required: [graph, from, into, fromCommit, intoCommit, counts, changes, conflicts, inConflict, violations, truncated]
      properties:
        graph: {type: string}
        from: {type: string}
        into: {type: string}
        fromCommit: {type: string}
        intoCommit: {type: string}
        counts: {$ref: "#/components/schemas/Counts"}
        changes: {type: array, items: {$ref: "#/components/schemas/Change"}}
        schema: {type: array, description: What changes in the schema, items: {type: string}}
        conflicts: {type: array, description: "Ordered by id", items: {$ref: "#/components/schemas/Conflict"}}
        inConflict: {type: integer, description: "The number of all conflicts"}
        violations: {type: array, description: "The constraints that the merged rows violate. The merge is refused.", items: {$ref: "#/components/schemas/Violation"}}
        truncated: {type: boolean, description: "Whether there are more changes or conflicts than the response lists"}
        next: {type: string, description: "The `after` of the next page of conflicts; absent on the last one"}
    Diff:
      type: object
      required: [graph, from, to, counts, counted, changes, truncated]
      properties:
        graph: {type: string}
        from: {type: string}
        to: {type: string}
        counts: {$ref: "#/components/schemas/Counts"}
        counted: {type: boolean, description: "Whether `counts` is complete. It is not if more than 250,000 rows differ."}
        changes: {type: array, description: "Nodes before edges, ordered by type and key", items: {$ref: "#/components/schemas/Change"}}
        truncated: {type: boolean, description: "Whether there are more changes after this page"}
        next: {type: string, description: "The `after` of the next page; absent on the last one"}
    NodeHistory:
      type: object
      required: [graph, branch, commits, complete]
      properties:
        graph: {type: string}
        branch: {type: string}
        commits:
          type: array
          items: {$ref: "#/components/schemas/NodeChange"}
        complete: {type: boolean, description: Whether the node keeps all of its changes; older ones can be gone}
        next: {type: string}
    MemberChecksum:
      type: object
      required: [node, at, rows, crc]
      properties:
        node: {type: string}
        at: {type: string, description: The timestamp at which the member was read}
        rows: {type: integer, description: "Rows of all graphs, tables and registries"}
        crc: {type: string, description: "CRC-32C of all rows, in hexadecimal digits"}
    NodeChange:
      type: object
      required: [commit, branch, at, actor, changes, merged]
      properties:
        commit: {type: string}
        branch: {type: string, description: The branch of the commit}
        at: {type: string, format: date-time}
        actor: {type: string}
        message: {type: string}
        changes: {type: array, description: The change of the node, items: {$ref: "#/components/schemas/Change"}}
        merged:
          type: array
          description: For a merge, the changes on other branches that it contains, newest first
          items: {$ref: "#/components/schemas/NodeChange"}
    OpenReview:
      type: object
      required: [from]
      additionalProperties: false
      properties:
        from: {type: string, description: The branch to merge}
        into: {type: string, default: main}
        title: {type: string, maxLength: 200, description: "Default: the first line of the message"}
        message: {type: string, maxLength: 2000}
    DecideReview:
      type: object
      required: [resolutions]
      additionalProperties: false
      properties:
        resolutions:
          type: array
          items:
            type: object
            required: [conflict, digest]
            additionalProperties: false
            properties:
              conflict: {type: string, description: The id of the conflict}
              digest: {type: string, description: "That of the conflict as you saw it"}
              take: {enum: [ours, theirs, base, none], description: "`none` withdraws the decision"}
              value: {description: "A value, instead of `take`"}
    ReturnReview:
      type: object
      required: [message]
      additionalProperties: false
      properties: {message: {type: string, maxLength: 2000, description: What the author should change}}
    MergeReview:
      type: object
      additionalProperties: false
      properties:
        ifFrom: {type: string, description: "The merge is refused if `from` has another head"}
        ifInto: {type: string, description: "The merge is refused if `into` has another head"}
        message: {type: string, maxLength: 2000, description: "Default: title and message of the review"}
        reason: {type: string, maxLength: 1000, description: "Why the branch is merged although a check fails"}
    ReviewEffect:
      type: object
      required: [fromCommit, intoCommit, counts, openConflicts, violations, failedChecks, schema, brokenQueries]
      properties:
        fromCommit: {type: string, description: "The head of `from`; send it as `ifFrom`"}
        intoCommit: {type: string, description: "The head of `into`; send it as `ifInto`"}
        counts: {$ref: "#/components/schemas/Counts"}
        openConflicts: {type: integer, description: The number of conflicts without a decision that applies}
        violations: {type: array, items: {$ref: "#/components/schemas/Violation"}}
        failedChecks: {type: array, items: {type: string}, description: "Checks of `into` that have rows on the result, or cannot run on it"}
        schema:
          type: array
          description: How the merge changes the schema
          items:
            type: object
            required: [kind, change, effect]
            properties:
              kind: {enum: [add, change, remove]}
              change: {type: string, examples: ["add Part.colour: String?"]}
              effect: {type: string, description: What it does to existing rows and queries}
        brokenQueries: {type: array, items: {type: string}, description: "Names of the graph's queries that run now, and would fail after the merge"}
    ReviewConflictPage:
      type: object
      required: [graph, fromCommit, intoCommit, conflicts, total]
      properties:
        graph: {type: string}
        fromCommit: {type: string}
        intoCommit: {type: string}
        conflicts:
          type: array
          items:
            type: object
            required: [conflict]
            properties:
              conflict: {$ref: "#/components/schemas/Conflict"}
              decision:
                type: object
                required: [take, actor, at]
                properties:
                  take: {enum: [ours, theirs, base, value]}
                  value: {}
                  actor: {type: string}
                  at: {type: string, format: date-time}
        total: {type: integer, description: "The number of all conflicts, with and without a decision"}
        next: {type: string}
    GraphQuery:
      type: object
      required: [name, kind, cypher, parameters, commit]
      properties:
        name: {type: string}
        kind: {$ref: "#/components/schemas/GraphQueryKind"}
        cypher: {type: string}
        parameters: {type: object}
        description: {type: string}
        commit: {type: string, description: The commit that saved it}
    GraphQueryKind:
      description: |
        `saved`: people run it. `watched`: reviews show how its result changes. `check`: it must have no rows, and a merge
        that gives it rows needs a reason.
      enum: [saved, watched, check]
    GraphQueryPage:
      type: object
      required: [graph, commit, queries]
      properties: {graph: {type: string}, commit: {type: string}, queries: {type: array, items: {$ref: "#/components/schemas/GraphQuery"}}, next: {type: string}}
    SaveGraphQuery:
      type: object
      required: [cypher]
      additionalProperties: false
      properties:
        cypher: {type: string, maxLength: 65536, description: A query that only reads}
        parameters: {type: object, description: "JSON values; `{\"$date\": \"2026-01-31\"}` is a date"}
        kind: {$ref: "#/components/schemas/GraphQueryKind"}
        description: {type: string, maxLength: 2000}
    Compare:
      type: object
      required: [to]
      additionalProperties: false
      properties:
        queries: {type: array, items: {type: string}, description: "Names of queries of the graph. Default: its checks and watched queries, as `into` has them."}
        cypher: {type: string, description: "A query, instead of `queries`"}
        parameters: {type: object, description: "For `cypher`"}
        from: {type: string, description: "The first version, a view. Default: `into` of the merge, else `main`."}
        to:
          description: "The second version: a view, or an object with `merge` or `review`"
          oneOf:
            - {type: string}
            - type: object
              additionalProperties: false
              properties:
                review: {type: string, description: The merge that a review asks for, with its decisions}
                merge:
                  type: object
                  required: [from]
                  additionalProperties: false
                  properties:
                    from: {type: string}
                    into: {type: string, description: "Default: `main`"}
                    resolutions:
                      type: array
                      items:
                        type: object
                        required: [conflict]
                        additionalProperties: false
                        properties: {conflict: {type: string}, take: {enum: [ours, theirs, base]}, value: {}}
        limit: {type: integer, minimum: 0, maximum: 1000, default: 100, description: "The maximum number of rows in each list"}
    Comparison:
      type: object
      required: [fromCommit, toCommit, columns, fromRows, toRows, counts, added, removed, changed, truncated, ms]
      properties:
        query: {type: string, description: The name of the graph's query}
        kind: {$ref: "#/components/schemas/GraphQueryKind"}
        fromCommit: {type: string}
        toCommit: {type: string, description: "For a merge, the head of `into`"}
        mergedCommit: {type: string, description: "For a merge, the head of `from`"}
        columns: {type: array, items: {type: string}}
        fromRows: {type: integer}
        toRows: {type: integer}
        counts: {type: object, description: "The numbers of added (`inserted`), changed (`updated`) and removed (`deleted`) rows"}
        added: {type: array, items: {type: array}}
        removed: {type: array, items: {type: array}}
        changed:
          type: array
          description: "Rows that have the same first columns in both results, and other values"
          items: {type: object, required: [from, to], properties: {from: {type: array}, to: {type: array}}}
        truncated: {type: boolean, description: "Whether a list does not have all rows, or a result has more than 100,000 rows, which are not compared"}
        ms: {type: number}
        problem: {type: object, description: "Why the query has no result, as in the response of a failed request"}
    Review:
      type: object
      required: [id, graph, from, into, title, message, author, createdAt, commit, state]
      properties:
        id: {type: string}
        graph: {type: string}
        from: {type: string}
        into: {type: string}
        title: {type: string}
        message: {type: string}
        author: {type: string, description: Who asked for the merge}
        createdAt: {type: string, format: date-time}
        commit: {type: string, description: "The newest commit of `from` when the author asked"}
        state: {type: string, enum: [open, returned, merged, closed]}
        returned:
          type: object
          description: The last time that a reviewer gave it back to its author
          required: [actor, at, message]
          properties: {actor: {type: string}, at: {type: string, format: date-time}, message: {type: string}}
        effect:
          description: |
            What the merge would do now, with the stored decisions. Absent if the review has ended or a branch was
            deleted, while the node is too busy, and for the last reviews of a list that takes long.
          $ref: "#/components/schemas/ReviewEffect"
        endedBy: {type: string, description: Who merged or closed it}
        endedAt: {type: string, format: date-time}
        reason: {type: string, description: Why it was closed without a merge}
        merged: {type: string, description: The commit of the merge}
    ReviewPage:
      type: object
      required: [graph, reviews]
      properties:
        graph: {type: string}
        reviews: {type: array, items: {$ref: "#/components/schemas/Review"}}
        next: {type: string}
    Feed:
      type: object
      required: [graph, branch, commits, next]
      properties:
        graph: {type: string}
        branch: {type: string}
        commits:
          type: array
          items:
            type: object
            required: [commit, at, actor, changes]
            properties:
              commit: {type: string}
              at: {type: string, format: date-time}
              actor: {type: string}
              message: {type: string}
              changes: {type: array, items: {$ref: "#/components/schemas/Change"}}
        next: {type: string, description: "The `after` of the next request"}
    CheckQuery:
      type: object
      additionalProperties: false
      required: [cypher]
      properties: {cypher: {type: string}, at: {type: string, description: "A view. Default: `main`."}}
    QueryCheck:
      type: object
      required: [columns, parameters, writes, problems]
      properties:
        columns: {type: array, items: {type: string}, description: Empty if there are problems}
        parameters: {type: array, items: {type: string}, description: Their names without the dollar sign}
        writes: {type: boolean, description: Whether the query changes the graph}
        problems:
          type: array
          items:
            type: object
            required: [start, end, message]
            properties:
              start: {type: integer, description: "The offset of the first character, in UTF-16 code units"}
              end: {type: integer, description: The offset after the last character}
              message: {type: string}
    Freshness:
      type: object
      required: [state, head, headAt, visible, visibleAt, commits, lagMs]
      properties:
        state: {enum: [fresh, behind], description: "`behind` when a release is pinned and the branch has newer commits"}
        head: {type: string, description: The newest commit}
        headAt: {type: string, format: date-time}
        visible: {type: string, description: The commit that readers see}
        visibleAt: {type: string, format: date-time}
        commits: {type: integer, description: "How many commits readers do not see, at most 1,000"}
        lagMs: {type: integer, description: The age of the oldest commit that readers do not see}
    ReleaseStatus:
      type: object
      required: [graph, branch, freshness]
      properties:
        graph: {type: string}
        branch: {type: string}
        freshness: {$ref: "#/components/schemas/Freshness"}
        release:
          type: object
          description: Absent while readers follow the newest commit
          required: [commit, actor, since]
          properties:
            commit: {type: string}
            actor: {type: string, description: Who promoted it}
            since: {type: string, format: date-time}
            previous: {type: string, description: The commit that a rollback returns to}
    ChangeRelease:
      type: object
      additionalProperties: false
      required: [action]
      properties:
        action: {enum: [promote, rollback, follow]}
        branch: {type: string, description: "`main` when absent"}
        commit: {type: string, description: "For `promote`; the newest one when absent"}
    SlowQueries:
      type: object
      required: [queries]
      properties:
        queries:
          type: array
          items:
            type: object
            required: [cypher, count, failures, p50Ms, p99Ms, totalMs, memoryBytes, lastAt, plan]
            properties:
              graph: {type: string, description: Absent when it was deleted}
              cypher: {type: string, description: "The text, with `?` for each value"}
              count: {type: integer}
              failures: {type: integer, description: "How many ended without a result, for example at their deadline"}
              p50Ms: {type: number}
              p99Ms: {type: number}
              totalMs: {type: number}
              memoryBytes: {type: integer, description: The most memory for rows that one kept}
              lastAt: {type: string, format: date-time}
              plan: {type: array, items: {type: object, required: [step, details], properties: {step: {type: string}, details: {type: string}}}}
        next: {type: string}
    Operation:
      type: object
      required: [id, kind, state, targets, steps, attempt, createdAt]
      properties:
        id: {type: string}
        kind: {type: string, examples: [warm]}
        state: {enum: [waiting, ready, running, succeeded, failed, cancelled, expired]}
        lane: {enum: [interactive, normal, background]}
        targets: {type: array, items: {type: object, required: [kind, id, mode], properties: {kind: {type: string}, id: {type: string}, mode: {enum: [exclusive, shared]}, name: {type: string, description: "The name of the graph, while it exists"}}}}
        request: {type: object}
        steps: {type: array, items: {$ref: "#/components/schemas/Step"}}
        progress: {$ref: "#/components/schemas/Progress"}
        attempt: {type: integer}
        cancelRequested: {type: boolean}
        output: {}
        failure:
          type: object
          required: [code, detail, fix]
          properties: {code: {type: string}, detail: {type: string}, step: {type: string}, context: {type: object}, fix: {type: string, description: What to do}}
        blockedBy:
          type: array
          description: The earlier operations on its targets for which it waits
          items: {type: object, required: [id, kind], properties: {id: {type: string}, kind: {type: string}}}
        actor: {type: string}
        tenant: {type: string}
        parent: {type: string}
        createdAt: {type: string, format: date-time}
        startedAt: {type: string, format: date-time}
        endedAt: {type: string, format: date-time}
    Step:
      type: object
      required: [name, state]
      properties:
        name: {type: string}
        state: {enum: [running, done, failed]}
        startedAt: {type: string, format: date-time}
        endedAt: {type: string, format: date-time}
        ms: {type: integer}
    Progress:
      type: object
      required: [done]
      properties: {done: {type: integer}, total: {type: integer}, unit: {type: string}, text: {type: string}}
    OperationPage:
      type: object
      required: [operations]
      properties: {operations: {type: array, items: {$ref: "#/components/schemas/Operation"}}, next: {type: string}}
    Instance:
      type: object
      required: [id, state, volumes]
      properties:
        id: {type: string}
        state: {enum: [joining, ready, cordoned, draining, retired, lost]}
        address: {type: string}
        zone: {type: string}
        tier: {type: string}
        capacity: {type: object, properties: {graphs: {type: integer}, bytes: {type: integer}, memoryBytes: {type: integer}}}
        heartbeatAt: {type: string, format: date-time}
        epoch: {type: integer}
        volumes: {type: array, items: {type: string}}
    InstancePage:
      type: object
      required: [instances]
      properties: {instances: {type: array, items: {$ref: "#/components/schemas/Instance"}}, next: {type: string}}
    Cluster:
      type: object
      required: [id, members]
      properties:
        id: {type: string}
        members:
          type: array
          items:
            type: object
            required: [node, address, role]
            properties:
              node: {type: string}
              address: {type: string, description: "For other nodes, `HOST:PORT`"}
              role: {enum: [leader, voter, learner]}
              silentMillis: {type: integer, description: "The time since its last answer to the leader"}
    Ranges:
      type: object
      required: [ranges, groups]
      properties:
        ranges:
          type: array
          items:
            type: object
            required: [from, to, group]
            properties:
              from: {type: string, description: The first key}
              to: {type: string, description: The first key after the range}
              group: {type: integer, description: The Raft group that owns the range}
              generation: {type: string, description: The commit that gave it to this group}
              content: {type: string, description: "What was moved, for example `graph shop`"}
        groups:
          type: array
          items:
            type: object
            required: [group, term, committed, replicas]
            properties:
              group: {type: integer}
              term: {type: integer, description: Grows with every election}
              committed: {type: integer, description: The index of the newest committed log entry}
              replicas:
                type: array
                items:
                  type: object
                  description: Without `behind` and `bytes` if the member does not answer
                  required: [node, address, role]
                  properties:
                    node: {type: string}
                    address: {type: string}
                    role: {enum: [leader, voter, learner]}
                    behind: {type: integer, description: The committed log entries that it has not applied}
                    bytes: {type: integer, description: The approximate size of the member's storage for all groups}
    JoinToken:
      type: object
      required: [token, expiresAt]
      properties: {token: {type: string}, expiresAt: {type: string, format: date-time}}
    JoinRequest:
      type: object
      required: [token, node, address, publicKey, signature]
      properties:
        token: {type: string, description: "The id of the join token"}
        node: {type: string, description: "The id that the new node has chosen"}
        address: {type: string}
        publicKey: {type: string, format: byte}
        signature: {type: string, format: byte, description: "HMAC-SHA256 of the other fields with the secret of the token"}
    JoinAnswer:
      type: object
      required: [cluster, authority, certificate, members]
      properties:
        cluster: {type: string}
        authority: {type: string, format: byte}
        certificate: {type: string, format: byte}
        members: {type: object, additionalProperties: {type: string}}
    ChangeLeader:
      type: object
      required: [node]
      properties: {node: {type: string}, group: {type: integer, minimum: 0, default: 0}}
    MoveRange:
      type: object
      description: Has one of `graph`, `table` and `range`
      required: [group]
      properties:
        group: {type: integer, minimum: 0, maximum: 7, description: "An existing group, or the next number for a new one"}
        graph: {type: string}
        table: {type: string}
        segment: {type: string, description: "Only these items of the table, as in a parallel scan: `0/2` is the first half"}
        range: {type: string, description: The first key of a range}
    Volume:
      type: object
      required: [id, state]
      properties:
        id: {type: string}
        state: {enum: [available, claimed, attaching, attached, detaching, lost, retired]}
        expanding: {type: boolean}
        zone: {type: string}
        tier: {type: string}
        sizeBytes: {type: integer}
        usedBytes: {type: integer}
        graphs: {type: integer}
        slots: {type: integer}
        instance: {type: string}
        epoch: {type: integer}
    VolumePage:
      type: object
      required: [volumes]
      properties: {volumes: {type: array, items: {$ref: "#/components/schemas/Volume"}}, next: {type: string}}
    Placement:
      type: object
      required: [graph, volume, state, epoch]
      properties:
        graph: {type: string}
        name: {type: string}
        owner: {type: string}
        tenant: {type: string}
        volume: {type: string}
        instance: {type: string}
        parent: {type: string}
        subgraph: {type: boolean}
        state: {enum: [reserved, creating, active, moving, deleting, deleted]}
        epoch: {type: integer}
        route: {type: string}
    BackupWanted:
      type: object
      additionalProperties: false
      required: [folder]
      properties: {folder: {type: string, description: "An absolute path that does not exist yet"}}
    Backup:
      type: object
      required: [folder, commit, at, bytes]
      properties:
        folder: {type: string}
        commit: {type: string, description: "The newest transaction in the backup"}
        at: {type: string, format: date-time}
        bytes: {type: integer}
    Right:
      description: |
        `write` includes `read`. `administer` includes both, and the deletion of graphs and the administration of
        tokens.
      enum: [read, write, administer]
    CreateToken:
      type: object
      additionalProperties: false
      required: [name]
      properties:
        name: {type: string, minLength: 1, maxLength: 128, description: "The actor of commits and operations"}
        right: {$ref: "#/components/schemas/Right"}
        graphs: {type: array, maxItems: 100, items: {type: string}, description: "Names or ids of graphs. The token sees only these. Default: all graphs. An empty list means none."}
        branches: {type: string, description: "The prefix of branches that the token can write, such as `agent/`. Default: all branches. An empty text means none."}
        validSeconds: {type: integer, minimum: 1, maximum: 315360000, description: "Default: never expires"}
    Token:
      type: object
      required: [id, name, tenant, right, issuer, createdAt]
      properties:
        id: {type: string}
        token: {type: string, description: "The secret. Only the first response to the request contains it."}
        name: {type: string}
        tenant: {type: string}
        right: {$ref: "#/components/schemas/Right"}
        graphs: {type: array, items: {type: string}, description: "The graphs that the token sees, as far as they exist. Absent: all graphs."}
        branches: {type: string}
        issuer: {type: string}
        createdAt: {type: string, format: date-time}
        expiresAt: {type: string, format: date-time}
    TokenPage:
      type: object
      required: [tokens]
      properties: {tokens: {type: array, items: {$ref: "#/components/schemas/Token"}}, next: {type: string}}
    SignIn:
      type: object
      additionalProperties: false
      description: One of both
      properties: {code: {type: string}, token: {type: string}}
    Session:
      type: object
      required: [expiresAt]
      properties: {expiresAt: {type: string, format: date-time}}
    RevokedToken:
      type: object
      required: [id, name]
      properties: {id: {type: string}, name: {type: string}}
    CreateKey:
      type: object
      additionalProperties: false
      required: [name]
      properties:
        name: {type: string, minLength: 1, maxLength: 64, pattern: "^[A-Za-z0-9_+=,.@-]+$", description: "The holder of the key"}
        tables: {type: array, maxItems: 100, items: {type: string}, description: "Names of tables, or prefixes followed by `*`. Default: all tables. An empty list means none."}
        actions: {type: array, maxItems: 100, items: {type: string}, description: "Actions of DynamoDB, or `read`, `write` and `admin`. Default: `read`. An empty list means none."}
        validSeconds: {type: integer, minimum: 1, maximum: 315360000, description: "Default: never expires"}
    Key:
      type: object
      required: [id, name, tables, actions, issuer, createdAt]
      properties:
        id: {type: string}
        secret: {type: string, description: "Only the first response to the request contains it"}
        name: {type: string}
        tables: {type: array, items: {type: string}}
        actions: {type: array, items: {type: string}}
        issuer: {type: string}
        createdAt: {type: string, format: date-time}
        expiresAt: {type: string, format: date-time}
    KeyPage:
      type: object
      required: [keys]
      properties: {keys: {type: array, items: {$ref: "#/components/schemas/Key"}}, next: {type: string}}
    RevokedKey:
      type: object
      required: [id, name]
      properties: {id: {type: string}, name: {type: string}}
    Self:
      type: object
      required: [name, tenant, right]
      properties:
        name: {type: string}
        tenant: {type: string}
        right: {$ref: "#/components/schemas/Right"}
        graphs: {type: array, items: {type: string}}
        branches: {type: string}
    Version:
      type: object
      required: [version]
      properties: {version: {type: string}, java: {type: string}, storage: {type: string}, startedAt: {type: string, format: date-time}}
    Health:
      type: object
      required: [status]
      properties:
        status: {enum: [alive, ready]}
        checks: {type: array, items: {type: object, required: [name, ok], properties: {name: {type: string}, ok: {type: boolean}, detail: {type: string}}}}
