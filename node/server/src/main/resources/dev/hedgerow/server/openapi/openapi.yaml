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
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/ChangeSchema"}}}}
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
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/ChangeSchema"}}}}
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
            application/json: {schema: {$ref: "#/components/schemas/WriteResult"}}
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
        "200": {description: The node, content: {application/json: {schema: {$ref: "#/components/schemas/NodeAt"}}}}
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
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/FindRequest"}}}}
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
        "200": {description: The commit, content: {application/json: {schema: {$ref: "#/components/schemas/WriteResult"}}}}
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
          multipart/form-data:
            schema:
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
          application/x-ndjson: {schema: {$ref: "#/components/schemas/Row"}}
      responses:
        "200":
          description: |
            The commit. With `Accept: text/event-stream` the response is a stream of `progress` events. It ends with
            one event `written` or `problem`.
          content:
            application/json: {schema: {$ref: "#/components/schemas/WriteResult"}}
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
        "200": {description: The import has ended, content: {application/json: {schema: {$ref: "#/components/schemas/ImportEnded"}}}}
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
            application/json: {schema: {$ref: "#/components/schemas/QueryResult"}}
            application/x-ndjson: {schema: {oneOf: [{$ref: "#/components/schemas/QueryLine"}, {type: array, description: A row}]}}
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
            application/json: {schema: {$ref: "#/components/schemas/WriteResult"}}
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
            application/json: {schema: {$ref: "#/components/schemas/WriteResult"}}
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
          application/json: {schema: {$ref: "#/components/schemas/CloseReview"}}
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
        "200": {description: What readers see, content: {application/json: {schema: {$ref: "#/components/schemas/Release"}}}}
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
        "200": {description: What readers see now, content: {application/json: {schema: {$ref: "#/components/schemas/Release"}}}}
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
        `hedgerow restore` creates a data folder from the backup. This needs the right to administer all graphs.
      parameters: [{$ref: "#/components/parameters/idempotencyKey"}]
      requestBody: {required: true, content: {application/json: {schema: {$ref: "#/components/schemas/CreateBackup"}}}}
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
        "201": {description: The key, content: {application/json: {schema: {$ref: "#/components/schemas/AccessKey"}}}}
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
