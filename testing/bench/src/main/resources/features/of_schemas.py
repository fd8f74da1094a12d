"""Schema changes."""

from people import SCHEMA, one
from steps import Case, same, workload


@workload
def schemas(c: Case) -> None:
    lookup = "MATCH (p:Person {email: 'user7@example.org'}) RETURN count(*)"
    for name, old, new, cypher, check in (
        (
            "add a property =",
            "score: I32",
            "score: I32  note: String?",
            None,
            "MATCH (p:Person {id: $id}) RETURN 1 + count(p.note)",
        ),
        (
            "rename a property",
            "bio: String",
            'about: String @rename_from("bio")',
            "MATCH (p:Person) SET p.about = p.bio REMOVE p.bio",
            "MATCH (p:Person {id: $id}) RETURN count(p.about)",
        ),
        (
            "widen a type",
            "score: I32",
            "score: I64",
            None,
            "MATCH (p:Person {id: $id}) RETURN count(p.score)",
        ),
        (
            "convert a type",
            "score: I32",
            "score: String",
            "MATCH (p:Person) SET p.score = toString(p.score)",
            "MATCH (p:Person {id: $id}) RETURN sign(size(p.score))",
        ),
        (
            "add an index",
            "email: String",
            "email: String @index",
            "CREATE INDEX FOR (p:Person) ON p.email",
            lookup,
        ),
        (
            "add a unique rule",
            "email: String",
            "email: String @unique",
            "CREATE CONSTRAINT FOR (p:Person) REQUIRE p.email IS UNIQUE",
            lookup,
        ),
    ):
        if c.typed or cypher:
            at = c.branch()
            with c.step("schema: " + name):
                c.graph.apply_schema(SCHEMA.replace(old, new), at=at).wait() if c.typed else c.ask(
                    cypher, at
                )
                same(c.ask(check, at, id=c.data.ids[7]).scalar(), 1)


@workload
def schemas_peer(c: Case) -> None:
    sql = c.data.duckdb()
    for name, statement in (
        ("add a property =", "ALTER TABLE person ADD note TEXT"),
        ("rename a property", "ALTER TABLE person RENAME bio TO about"),
        ("widen a type", "ALTER TABLE person ALTER score TYPE HUGEINT"),
        ("convert a type", "ALTER TABLE person ALTER score TYPE TEXT"),
        ("add an index", "CREATE INDEX a ON person (email)"),
        ("add a unique rule", "CREATE UNIQUE INDEX b ON person (email)"),
    ):
        with c.step("schema: " + name, "DuckDB"):
            sql.execute(statement + "; CHECKPOINT")
            same(one(sql, "SELECT count(*) FROM person WHERE email = 'user7@example.org'"), 1)
