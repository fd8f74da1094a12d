#!/usr/bin/env python3
"""Merges two rival branches on Hedgerow, Fluree, TuringDB and DoltLite, and prints what became of each anomaly.

    python anomalies.py [--verbose]

The interpreter needs Hedgerow and any of `fluree`, `turingdb` and `doltlite`. The program exits with 2 if Hedgerow is missing.

Each case starts from the same three people. Two branches of that base make one valid change each, and are merged into main in
turn. The outcome follows from whether the second merge was refused, and from what main then holds; `--verbose` prints both.
Each system uses its own language and its usual model, and has one setting for all cases of a column.
If a strict setting lets a merge break a rule, the same two changes must be refused in sequence, which proves that the rule was active.
A setting is "default" or "strict", and may name a variant after a comma. Each of the two has a table.
"""
import collections, contextlib, importlib.metadata, importlib.util, itertools, os, sys, tempfile

BASE = {i: dict(id=i, email=f"{i}@x", age=30, city="Rome", visits=10, low=0, high=10, duty=int(i < 3), note="one\ntwo\nthree", tags=["a"]) for i in (1, 2, 3)}
SCALARS = [name for name in BASE[1] if name != "tags"]
LOST, BROKE = "lost an update", "broke an invariant"
NEVER = lambda state: False  # for changes that contradict each other, so that no valid state has both
NUMBERS = itertools.count()

# `holds` judges main after both merges, and `damage` is the outcome if it fails. Refusing a `compatible` pair is a false conflict.
Case = collections.namedtuple("Case", "name first second holds damage compatible", defaults=[False])
# `people` has a dictionary for each node, with the sorted values of each property. `bosses` has pairs of ids, with None for a missing end.
State = collections.namedtuple("State", "people bosses")


def values(state, id, name):
    return [value for person in state.people if person["id"] == [id] for value in person[name]]


CASES = [
    Case("Set different properties of a node", ("set", 1, "age", 31), ("set", 1, "city", "Oslo"),
         lambda s: values(s, 1, "age") + values(s, 1, "city") == [31, "Oslo"], LOST, True),
    Case("Add different tags to a node", ("tag", 1, "b"), ("tag", 1, "c"), lambda s: values(s, 1, "tags") == ["a", "b", "c"], LOST, True),
    Case("Edit different lines of a text", ("set", 1, "note", "ONE\ntwo\nthree"), ("set", 1, "note", "one\ntwo\nTHREE"),
         lambda s: values(s, 1, "note") == ["ONE\ntwo\nTHREE"], LOST, True),
    Case("Create the same node", ("create", 4, "4@x"), ("create", 4, "4@x"), lambda s: values(s, 4, "id") == [4], BROKE, True),
    Case("Set a property to different values", ("set", 1, "age", 31), ("set", 1, "age", 32), NEVER, LOST),
    Case("Increment a counter", ("increment", 1), ("increment", 1), lambda s: values(s, 1, "visits") == [12], LOST),
    Case("Delete a node; update it", ("delete", 3), ("set", 3, "age", 31), NEVER, LOST),
    Case("Delete a node; link to it", ("delete", 3), ("link", 1, 3), NEVER, LOST),
    Case("Give two new nodes one email", ("create", 4, "new@x"), ("create", 5, "new@x"),
         lambda s: sum(person["email"] == ["new@x"] for person in s.people) == 1, BROKE),
    Case("Give a node different bosses", ("link", 1, 2), ("link", 1, 3), lambda s: len(s.bosses) == 1, BROKE),
    Case("Raise `low`; lower `high` below it", ("set", 1, "low", 7), ("set", 1, "high", 3), lambda s: values(s, 1, "low") <= values(s, 1, "high"), BROKE),
    Case("Each take one of the last two off duty", ("set", 1, "duty", 0), ("set", 2, "duty", 0), lambda s: any(p["duty"] == [1] for p in s.people), BROKE),
    Case("Make two nodes each other's boss", ("link", 1, 2), ("link", 2, 1), lambda s: not any((b, a) in s.bosses for a, b in s.bosses), BROKE),
]


class Refused(Exception):
    """A system rejected a write or a merge because of a conflict or a rule."""


@contextlib.contextmanager
def refusals(*kinds, saying=("",)):
    try:
        yield
    except kinds as error:
        if not any(words in str(error) for words in saying):
            raise
        raise Refused(f"{type(error).__name__}: {error}") from error


def person(id, email):
    return BASE[3] | {"id": id, "email": email}


class Cypher:
    """The statements that Hedgerow and TuringDB share. Tags are a list."""

    def statement(self, kind, id, *rest):
        match = f"MATCH (p:Person {{id: {id}}}) "
        return {
            "create": lambda: "CREATE (:Person {%s})" % ", ".join(f"{name}: {value!r}" for name, value in rest[0].items()),
            "set": lambda: match + f"SET p.{rest[0]} = {rest[1]!r}",
            "increment": lambda: match + "SET p.visits = p.visits + 1",
            "tag": lambda: match + f"SET p.tags = p.tags + [{rest[0]!r}]",
            "delete": lambda: match + "DETACH DELETE p",
            "link": lambda: f"MATCH (p:Person {{id: {id}}}), (b:Person {{id: {rest[0]}}}) CREATE (p)-[:BOSS]->(b)",
        }[kind]()

    def state(self):
        rows = self.read("MATCH (p:Person) RETURN p.tags, " + ", ".join("p." + name for name in SCALARS))
        people = [{"tags": sorted(tags)} | {name: [value] for name, value in zip(SCALARS, row)} for tags, *row in rows]
        return State(people, [tuple(row) for row in self.read("MATCH (a)-[]->(b) RETURN a.id, b.id")])


class Hedgerow(Cypher):
    """Default: an open graph and a direct merge. Strict: a schema, checks, and a merge through a review."""
    package, settings, has_rules = "hedgerow", ["default", "strict", "strict, without a review"], True
    SCHEMA = """node Person { id: I64 @key  email: String @unique  age: I64  city: String  visits: I64 @merge(sum)
                              low: I64  high: I64  duty: I64  note: String  tags: [String] @merge(union) }
                edge BOSS: Person -> Person @card(0..1)"""
    CHECKS = {
        "bounds": "MATCH (p:Person) WHERE p.low > p.high RETURN p.id",
        "duty": "MATCH (p:Person) WITH sum(p.duty) AS n WHERE n = 0 RETURN n",
        "cycle": "MATCH (p:Person)-[:BOSS*]->(p) RETURN p.id",
    }

    def __init__(self, folder):
        import hedgerow
        self.db = hedgerow.open(folder)
        self.errors = hedgerow.ConflictError, hedgerow.InvalidDataError

    def begin(self, setting):
        self.strict, self.reviews = setting.startswith("strict"), setting == "strict"
        self.graph = self.db.create_graph(f"g{next(NUMBERS)}", self.SCHEMA if self.strict else None)
        self.graph.query(" ".join(self.statement("create", id, row) for id, row in BASE.items()))
        for name, cypher in self.CHECKS.items() if self.strict else ():
            self.graph.stored_queries.add(name, cypher, kind="check")

    def branch(self, name):
        return self.graph.create_branch(name).name

    def write(self, branch, *change):
        self.graph.query(self.statement(*change), at=branch)

    def merge(self, branch):
        with refusals(*self.errors):
            self.graph.reviews.merge(self.graph.reviews.open(branch)) if self.reviews else self.graph.merge(branch)

    def read(self, cypher):
        return self.graph.query(cypher).rows


class Turing(Cypher):
    """It has no constraints or merge options. A change may run COMMIT before CHANGE SUBMIT, but need not."""
    package, settings, has_rules = "turingdb", ["default", "default, with COMMIT", "strict"], False

    def __init__(self, folder):
        import turingdb
        self.db, self.error = turingdb.TuringDB(type="embedded", data_dir=folder), turingdb.TuringDBException

    def begin(self, setting):
        self.commits = setting.endswith("with COMMIT")
        self.db.checkout()
        self.db.create_graph(name := f"g{next(NUMBERS)}")
        self.db.set_graph(name)
        base = self.branch("base")
        for id, row in BASE.items():
            self.write(base, "create", id, row)
        self.merge(base)

    def branch(self, name):
        self.db.checkout()
        return self.db.new_change()

    def write(self, branch, *change):
        self.read(self.statement(*change), branch)
        if self.commits:
            self.read("COMMIT", branch)

    def merge(self, branch):
        with refusals(self.error, saying=["on main"]):
            self.read("CHANGE SUBMIT", branch)

    def read(self, cypher, at="main"):
        self.db.checkout(at)
        return list(zip(*self.db.query_raw(cypher)["data"].values()))


class Fluree:
    """A node's IRI is its key, and tags are a property with several values. Strict: SHACL and the strategy "abort"."""
    package, settings, has_rules = "fluree", ["default", "strict", "strict, with take-both"], True
    PREFIXES = "PREFIX : <http://example.org/> PREFIX sh: <http://www.w3.org/ns/shacl#> PREFIX f: <https://ns.flur.ee/db#> "
    # In 4.2.4, a merge does not check f:enforceUnique, so a shape keeps emails unique.
    SHAPES = """:Shape a sh:NodeShape ; sh:targetClass :Person ; sh:targetSubjectsOf :age ;
            sh:property %s, [ sh:path :low ; sh:lessThanOrEquals :high ], [ sh:path :boss ; sh:maxCount 1 ; sh:class :Person ] ;
            sh:sparql [ sh:select "SELECT $this WHERE { $this <http://example.org/boss>+ $this }" ],
                [ sh:select "SELECT $this WHERE { $this <http://example.org/email> ?e . ?p <http://example.org/email> ?e FILTER (?p != $this) }" ],
                [ sh:select "SELECT $this WHERE { $this <http://example.org/duty> 0 FILTER NOT EXISTS { ?p <http://example.org/duty> 1 } }" ] .
        """ % ", ".join(f"[ sh:path :{name} ; sh:minCount 1 ; sh:maxCount 1 ]" for name in SCALARS)
    CONFIG = "INSERT DATA { GRAPH <urn:fluree:%s:main#config> { :config a f:LedgerConfig ; f:shaclDefaults :shacl . :shacl f:shaclEnabled true } }"

    def __init__(self, folder):
        import fluree
        self.db, self.errors = fluree.connect(folder), (fluree.ConflictError, fluree.ShaclViolationError)

    def begin(self, setting):
        self.options = {"strategy": "abort"} if setting == "strict" else {}
        self.main = self.db.create(name := f"g{next(NUMBERS)}")
        for id, row in BASE.items():
            self.write(self.main, "create", id, row)
        if setting.startswith("strict"):
            self.main.insert(self.PREFIXES + self.SHAPES, format="turtle")
            self.main.update(self.PREFIXES + self.CONFIG % name)

    def branch(self, name):
        return self.main.branch(name)

    def write(self, branch, kind, id, *rest):
        facts = lambda row: "; ".join(f":{name} {(value[0] if name == 'tags' else value)!r}" for name, value in row.items())
        sparql = {
            "create": lambda: f"INSERT DATA {{ :p{id} a :Person; {facts(rest[0])} }}",
            "set": lambda: f"DELETE {{ :p{id} :{rest[0]} ?v }} INSERT {{ :p{id} :{rest[0]} {rest[1]!r} }} WHERE {{ :p{id} :{rest[0]} ?v }}",
            "increment": lambda: f"DELETE {{ :p{id} :visits ?v }} INSERT {{ :p{id} :visits ?w }} WHERE {{ :p{id} :visits ?v BIND(?v + 1 AS ?w) }}",
            "tag": lambda: f"INSERT DATA {{ :p{id} :tags {rest[0]!r} }}",
            "delete": lambda: f"DELETE WHERE {{ :p{id} ?p ?o }}",
            "link": lambda: f"INSERT DATA {{ :p{id} :boss :p{rest[0]} }}",
        }[kind]()
        with refusals(*self.errors):
            branch.update(self.PREFIXES + sparql)

    def merge(self, branch):
        with refusals(*self.errors):
            self.main.merge(branch, **self.options)

    def state(self):
        nodes = collections.defaultdict(lambda: {name: [] for name in [*BASE[1], "boss"]})
        for name in [*BASE[1], "boss"]:
            for node, value in self.main.select(self.PREFIXES + f"SELECT ?s ?o WHERE {{ ?s :{name} ?o }} ORDER BY ?o"):
                nodes[node][name].append(value)
        key = lambda node: next(iter(nodes[node]["id"]), None) if node in nodes else None
        bosses = [(key(node), key(boss)) for node, row in nodes.items() for boss in row.pop("boss")]
        return State(list(nodes.values()), bosses)


class DoltLite:
    """Tables have primary keys, and tags have their own. Strict: UNIQUE, CHECK, foreign keys, and `dolt_tests` before the merge commits."""
    package, settings, has_rules = "doltlite", ["default", "strict"], True
    TESTS = {
        "duty": "SELECT 1 WHERE NOT EXISTS (SELECT 1 FROM person WHERE duty = 1)",
        "cycle": "WITH RECURSIVE up(a, b) AS (SELECT id, boss FROM person UNION SELECT a, boss FROM up JOIN person ON id = b) SELECT a FROM up WHERE a = b",
    }

    def __init__(self, folder):
        import doltlite, sqlite3  # in this order: doltlite replaces the library below sqlite3
        self.sqlite, self.folder = sqlite3, folder

    def begin(self, setting):
        self.strict = setting == "strict"
        self.db = self.sqlite.connect(f"{self.folder}/g{next(NUMBERS)}.db", isolation_level=None)
        rules = ", UNIQUE (email), CHECK (low <= high), FOREIGN KEY (boss) REFERENCES person (id)" if self.strict else ""
        self.run(f"CREATE TABLE person (id INTEGER PRIMARY KEY, email TEXT, age INT, city TEXT, visits INT, low INT, high INT, duty INT, note TEXT, boss INT{rules})")
        self.run("CREATE TABLE tag (id INT, tag TEXT, PRIMARY KEY (id, tag)%s)" % (", FOREIGN KEY (id) REFERENCES person (id)" * self.strict))
        if self.strict:
            self.run("PRAGMA foreign_keys = ON")
            for name, sql in self.TESTS.items():
                self.run("INSERT INTO dolt_tests VALUES (?, NULL, ?, 'expected_rows', '==', '0')", name, sql)
        for id, row in BASE.items():
            self.write(None, "create", id, row)

    def run(self, sql, *parameters):
        return self.db.execute(sql, parameters).fetchall()

    def branch(self, name):
        self.run("SELECT dolt_branch(?)", name)
        return name

    def write(self, branch, kind, id, *rest):
        if branch:
            self.run("SELECT dolt_checkout(?)", branch)
        for statement in {
            "create": lambda: [(f"INSERT INTO person VALUES ({'?, ' * len(SCALARS)}NULL)", *map(rest[0].get, SCALARS)), ("INSERT INTO tag VALUES (?, ?)", id, *rest[0]["tags"])],
            "set": lambda: [(f"UPDATE person SET {rest[0]} = ? WHERE id = ?", rest[1], id)],
            "increment": lambda: [("UPDATE person SET visits = visits + 1 WHERE id = ?", id)],
            "tag": lambda: [("INSERT INTO tag VALUES (?, ?)", id, rest[0])],
            "delete": lambda: [("DELETE FROM tag WHERE id = ?", id), ("DELETE FROM person WHERE id = ?", id)],
            "link": lambda: [("UPDATE person SET boss = ? WHERE id = ?", rest[0], id)],
        }[kind]():
            self.run(*statement)
        self.run("SELECT dolt_commit('-A', '-m', ?)", f"{kind} on {branch}")
        if branch:
            self.run("SELECT dolt_checkout('main')")

    def merge(self, branch):
        with refusals(self.sqlite.Error, saying=["conflict", "constraint violation"]):
            if not self.strict:
                return self.run("SELECT dolt_merge(?)", branch)
            self.run("SELECT dolt_merge('--no-ff', '--no-commit', ?)", branch)
        if failed := self.run("SELECT test_name, message FROM dolt_test_run('*') WHERE status <> 'PASS'"):
            self.run("SELECT dolt_merge('--abort')")
            raise Refused(f"dolt_tests: {failed}")
        self.run("SELECT dolt_commit('-A', '--allow-empty', '-m', 'merge')")

    def state(self):
        people = [{name: [value] for name, value in zip(SCALARS, row)} | {"tags": [tag for tag, in self.run("SELECT tag FROM tag WHERE id = ? ORDER BY tag", row[0])]}
                  for row in self.run(f"SELECT {', '.join(SCALARS)} FROM person")]
        return State(people, self.run("SELECT p.id, b.id FROM person p LEFT JOIN person b ON b.id = p.boss WHERE p.boss IS NOT NULL"))


SYSTEMS = {"Hedgerow": Hedgerow, "Fluree": Fluree, "TuringDB": Turing, "DoltLite": DoltLite}


def observe(system):
    people, bosses = system.state()
    return State(sorted(people, key=lambda row: str(sorted(row.items()))), sorted(bosses, key=str))


def describe(state):
    """How a state differs from the base."""
    base = lambda row, name: BASE.get(next(iter(row["id"]), None), {}).get(name)
    changed = lambda row: {name: held for name, held in row.items() if name == "id" or base(row, name) not in (held, *held[:1]) or len(held) > 1}
    return f"{[changed(row) for row in state.people]}, bosses {state.bosses}"


def is_malformed(state):
    """Whether a link dangles, or a property that needs one value has none or several."""
    return any(None in pair for pair in state.bosses) or any(len(row[name]) != 1 for row in state.people for name in SCALARS)


def write(system, branch, change):
    system.write(branch, *((*change[:2], person(*change[1:])) if change[0] == "create" else change))


def refuses_in_sequence(system, case):
    system.begin("strict")
    write(system, branch := system.branch("both"), case.first)
    try:
        write(system, branch, case.second)
        system.merge(branch)
    except Refused:
        return True
    return False


def judge(system, setting, case):
    """The outcome of a case, and the evidence for it."""
    system.begin(setting)
    base, alone = observe(system), system.branch("alone")
    write(system, alone, case.second), system.merge(alone)
    assert observe(system) != base, "the second change must merge on its own, or its refusal proves nothing"
    system.begin(setting)
    base, first, second = observe(system), system.branch("first"), system.branch("second")
    write(system, first, case.first), write(system, second, case.second)
    system.merge(first)
    before = observe(system)
    assert before != base and not is_malformed(before), f"the first merge gave {before}"
    try:
        system.merge(second)
    except Refused as refusal:
        assert observe(system) == before, f"a refused merge changed main to {observe(system)}"
        return "false conflict" if case.compatible else "refused", str(refusal)
    after = observe(system)
    outcome = BROKE if is_malformed(after) else "merged correctly" if case.holds(after) else case.damage
    if outcome == "merged correctly" and case.damage == BROKE and not case.compatible:
        outcome = LOST  # the invariant can hold only without one of the changes
    if outcome == BROKE and setting.startswith("strict") and not refuses_in_sequence(system, case):
        assert not system.has_rules, f"the rule for '{case.name}' is not active"
        outcome = "cannot be expressed"
    return outcome, describe(after)


def main():
    systems = {name: kind for name, kind in SYSTEMS.items() if importlib.util.find_spec(kind.package)}
    if "Hedgerow" not in systems:
        return 2
    if "DoltLite" in systems:
        import doltlite  # noqa: F401  If another package imports sqlite3 first, this restarts the process.
    out = os.fdopen(os.dup(1), "w", buffering=1)
    os.dup2(os.open(os.devnull, os.O_WRONLY), 1)  # TuringDB logs to the standard output
    tables = {"default": {}, "strict": {}}
    for name, kind in systems.items():
        print(name, importlib.metadata.version(importlib.metadata.packages_distributions()[kind.package][0]), file=out)
        with tempfile.TemporaryDirectory(prefix="anomalies-") as folder:
            system = kind(folder)
            try:
                for setting, case in itertools.product(kind.settings, CASES):
                    outcome, evidence = judge(system, setting, case)
                    table, *variant = setting.split(", ")
                    tables[table].setdefault(" ".join([name, *variant]), []).append(outcome)
                    if "--verbose" in sys.argv:
                        print(f"  {setting}: {case.name}: {outcome}: {' '.join(evidence.split())}", file=out)
            finally:
                getattr(getattr(system, "db", None), "close", lambda: None)()
    for table, columns in tables.items():
        print(f"\n| {table} settings |", " | ".join(columns), "|\n" + "|---" * (len(columns) + 1) + "|", file=out)
        for case, *outcomes in zip(CASES, *columns.values()):
            cells = [outcome if outcome in ("merged correctly", "refused", "false conflict") else f"**{outcome}**" for outcome in outcomes]
            print("|", " | ".join([case.name, *cells]), "|", file=out)
    return 0


if __name__ == "__main__":
    sys.exit(main())
