# The figures of README.md and performance.md. After a change: ./hedgerow test FiguresTest -Dgenerate
#
# All are from virtual machines with two cores, Linux on x86-64 and Java 25. `commit` is the version of Hedgerow.
# A row has `ours` and `theirs` in one unit, or only their `ratio`. With a `summary`, it is also in the short table.

tck:
  date: "2027-01-10"
  commit: "8b70ab883"
  command: ./hedgerow test OpenCypherTest
  result: Hedgerow passes 3,896 of the 3,897 scenarios of the openCypher TCK (1.0.0-M23).

benchmarks:
  bolt:
    date: "2027-01-10"
    commit: "8b70ab883"
    peer: Neo4j 2026.11
    command: "./hedgerow bench bolt --neo4j=NEO4J_HOME --python=venv/bin/python  # with neo4j and numpy"
    jit: excluded
    notes: >-
      Each ratio is a geometric mean, with the best and the worst workload in brackets, from one run. Single workloads vary by a third between runs.
      The small writes win through the two that index a vector. The other six are at 1.1 to 1.5.
    rows:
      - {work: "reads (0.42 to 0.88)", ratio: 0.571, summary: "Reads over Bolt"}
      - {work: "text and vector search (0.17 to 0.77)", ratio: 0.467}
      - {work: "small writes (0.25 to 1.54)", ratio: 0.895}
      - {work: "batches (0.54 to 2.26)", ratio: 1.100, summary: "Batched writes over Bolt"}
      - {work: "16 concurrent writers (0.91 to 1.87)", ratio: 1.279}

  served:
    date: "2027-01-09"
    commit: "41ae303ee"
    peer: FalkorDB 4.18, synced
    command: "./hedgerow bench served --falkordb=DIRECTORY"
    jit: excluded
    notes: >-
      Each ratio is the server's CPU time for a call, as the geometric mean over the row's workloads, from one run of the distribution, which has no AOT cache. The brackets have Hedgerow's calls per second (more is better), p50 and p99, each divided by FalkorDB's.
      The code of the concurrent writes was not fully compiled after the warm-up.
      Batches range from 0.37 for relationships to 2.7 for new nodes.
    rows:
      - {work: "short reads of one graph (1.85, 0.50, 0.74)", ratio: 0.53, summary: "Short reads"}
      - {work: "the same over REST (1.26, 0.46, 1.50)", ratio: 0.80}
      - {work: "short reads over 500 graphs (1.84, 0.52, 0.64)", ratio: 0.55}
      - {work: "the same over REST (0.92, 0.85, 1.69)", ratio: 1.08}
      - {work: "reads in managed transactions (1.64, 0.56, 0.70)", ratio: 0.59}
      - {work: "an aggregation over all nodes (16, 0.06, 0.08)", ratio: 0.06}
      - {work: "small writes (0.40, 2.42, 3.39)", ratio: 3.42, summary: "Small writes"}
      - {work: "16 concurrent writers (0.54, 2.01, 1.98)", ratio: 4.32}
      - {work: "reads with a tenth of writes (1.06, 0.65, 2.21)", ratio: 1.03}
      - {work: "batches (1.04, 0.98, 1.07)", ratio: 1.05}

  ladybug:
    date: "2027-01-10"
    commit: "8b70ab883"
    peer: LadybugDB 0.24
    command: "./hedgerow bench ladybug --python=venv/bin/python  # with ladybug"
    jit: included
    notes: >-
      LadybugDB does not finish one everyday query within 5 s, which is not in the mean. The ratio of a query adds 1 ms to both sides.
      The best run of a query is one in which the compiler has little left to do.
      This is one run of the benchmark. Between runs, a single query varies by up to a factor of two.
    rows:
      - {work: "everyday queries, geometric mean", ratio: 0.377, summary: "Everyday graph queries, best of up to 15 runs"}
      - {work: "`key`, one node (1.2 ms against 1.4 ms)", ratio: 0.93}
      - {work: "`merge_edges`, the worst (251 ms against 61 ms)", ratio: 4.09}
      - {work: "LSQB, geometric mean", ratio: 0.092}
      - {work: "LSQB q9 (59 ms against 21 ms)", ratio: 2.69}
      - {work: "the load of the social graph, with the first query (30.8 s against 7.9 s)", ratio: 3.9, summary: "A load of 2.4 million relationships"}

  cypher:
    date: "2027-01-10"
    commit: "8b70ab883"
    peer: DuckDB 2.0
    command: "./hedgerow bench cypher"
    jit: excluded
    notes: >-
      Each figure is the median of five rounds, after a warm-up in which the compiler does its work.
    rows:
      - {work: "lookup by key", ours: 0.003 ms, theirs: 0.975 ms}
      - {work: "neighbours", ours: 0.009 ms, theirs: 2.28 ms}
      - {work: "two hops, distinct", ours: 0.013 ms, theirs: 3.15 ms}
      - {work: "three hops, distinct", ours: 0.038 ms, theirs: 4.40 ms}
      - {work: "groups of all nodes", ours: 7.27 ms, theirs: 8.54 ms}
      - {work: "groups of a tenth of the relationships", ours: 29.3 ms, theirs: 29.3 ms}
      - {work: "all paths of two hops, counted", ours: 15.8 ms, theirs: 370 ms}

  library:
    date: "2027-01-10"
    commit: "8b70ab883"
    peer: LadybugDB 0.24
    command: "./hedgerow bench library --python=venv/bin/python  # with the wheels, ladybug, pandas and pyarrow"
    jit: included
    notes: >-
      Each figure is the median of three new processes. Single inserts vary by a factor of two.
    rows:
      - {work: "new directory to first answer, elapsed time (typed)", ours: 1.91 s, theirs: 0.12 s}
      - {work: "new directory to first answer, elapsed time (open)", ours: 2.14 s, theirs: 0.12 s}
      - {work: "memory at that point (typed)", ours: 235 MB, theirs: 90 MB}
      - {work: "memory at that point (open)", ours: 242 MB, theirs: 90 MB}
      - {work: "a frame of 200,000 rows in (typed)", ours: 5.11 s, theirs: 0.52 s}
      - {work: "a frame of 200,000 rows in (open)", ours: 8.96 s, theirs: 0.52 s, summary: "Python: loading a pandas frame without a schema"}
      - {work: "the same frame out (typed)", ours: 1.01 s, theirs: 0.20 s}
      - {work: "the same frame out (open)", ours: 1.07 s, theirs: 0.20 s}
      - {work: "1,000 point queries (typed)", ours: 3.85 s, theirs: 0.20 s, summary: "Python: the first 1,000 point queries"}
      - {work: "1,000 point queries (open)", ours: 3.88 s, theirs: 0.20 s}
      - {work: "1,000 single inserts (typed)", ours: 8.02 s, theirs: 0.53 s}
      - {work: "1,000 single inserts (open)", ours: 8.09 s, theirs: 0.53 s}
      - {work: "import of 1.5 million relationships from CSV (typed)", ours: 24.79 s, theirs: 5.01 s}

  peers:
    date: "2027-01-04"
    commit: "736dfda96"
    peer: TuringDB 3.0
    command: "./hedgerow bench peers --python=venv/bin/python  # with the wheels, turingdb, pandas and pyarrow"
    jit: included
    notes: >-
      Each figure is the median of three rounds, which vary by a quarter.
    rows:
      - {work: "load and first answer (typed)", ours: 3.22 s, theirs: 0.65 s}
      - {work: "load and first answer (open)", ours: 9.14 s, theirs: 0.65 s}
      - {work: "a process that queries, branches and merges (typed)", ours: 8.72 s, theirs: 5.51 s}
      - {work: "a process that queries, branches and merges (open)", ours: 9.46 s, theirs: 5.51 s}
      - {work: "its peak memory (typed)", ours: 424 MB, theirs: 1020 MB}
      - {work: "its peak memory (open)", ours: 492 MB, theirs: 1020 MB}
      - {work: "a process that reads 100 branches again (typed)", ours: 3.36 s, theirs: 0.18 s}
      - {work: "a process that reads 100 branches again (open)", ours: 3.74 s, theirs: 0.18 s}

  fluree:
    date: "2027-01-04"
    commit: "ad1bc5c81"
    peer: Fluree 4.2
    command: "./hedgerow bench peers --python=venv/bin/python  # with the wheels, fluree, pandas and pyarrow"
    jit: included
    notes: >-
      Each figure is the median of three rounds, on a faster machine than the table above. Only Hedgerow runs the query for triangles.
    rows:
      - {work: "load and first answer (typed)", ours: 2.39 s, theirs: 4.19 s}
      - {work: "load and first answer (open)", ours: 5.97 s, theirs: 4.19 s}
      - {work: "a process that queries, branches and merges (typed)", ours: 5.51 s, theirs: 65.34 s}
      - {work: "a process that queries, branches and merges (open)", ours: 6.47 s, theirs: 65.34 s}
      - {work: "of that, 1,000 lookups (typed)", ours: 1.04 s, theirs: 0.37 s}
      - {work: "of that, 1,000 lookups (open)", ours: 1.08 s, theirs: 0.37 s}
      - {work: "of that, 100 branches with a write (typed)", ours: 0.77 s, theirs: 52.56 s}
      - {work: "of that, 100 branches with a write (open)", ours: 0.88 s, theirs: 52.56 s}
      - {work: "its peak memory (typed)", ours: 418 MB, theirs: 1747 MB}
      - {work: "its peak memory (open)", ours: 543 MB, theirs: 1747 MB}
      - {work: "a process that reads 100 branches again (typed)", ours: 1.91 s, theirs: 0.68 s}
      - {work: "a process that reads 100 branches again (open)", ours: 2.13 s, theirs: 0.68 s}

  trees:
    date: "2027-01-01"
    commit: "6f28175e2"
    peer: DoltLite 0.51
    command: "./hedgerow bench trees --python=venv/bin/python  # with doltlite"
    jit: excluded
    notes: >-
      Hedgerow wins two of the six workloads. These are single runs. Hedgerow's time is that of the whole server, and DoltLite's is the time inside the library.
      The rows of `search` and `migrate` are newer: they are from the wheels of commit `78737ec92`, on 2027-01-05 and a faster machine.
    rows:
      - {work: "search (typed)", ours: 17.63 s, theirs: 45.66 s}
      - {work: "search (open)", ours: 16.03 s, theirs: 45.66 s, summary: "1,000 branches, each with a write and a join"}
      - {work: "simulate (typed)", ours: 70.66 s, theirs: 235.04 s}
      - {work: "simulate (open)", ours: 88.91 s, theirs: 235.04 s}
      - {work: "clean (typed)", ours: 12.22 s, theirs: 6.23 s}
      - {work: "clean (open)", ours: 9.14 s, theirs: 6.23 s}
      - {work: "replay (typed)", ours: 3.37 s, theirs: 1.17 s}
      - {work: "replay (open)", ours: 2.34 s, theirs: 1.17 s}
      - {work: "migrate (typed)", ours: 17.55 s, theirs: 2.69 s}
      - {work: "migrate (open)", ours: 32.89 s, theirs: 2.69 s, summary: "100 branches that each rewrite 30,000 rows"}
      - {work: "chain (typed)", ours: 15.77 s, theirs: 12.17 s}
      - {work: "chain (open)", ours: 16.04 s, theirs: 12.17 s}
