"""Diffs, reviews, merges, history, copies and erasure."""

import contextlib
import sqlite3

from people import dolt_bump, one
from servers import NAMES, TIMEOUT
from steps import Case, same, total, workload


@workload
def versions(c: Case) -> None:
    g, d = c.graph, c.data
    for tag, count in (("", d.fifth), (" of 10 rows =", 10)):
        target, source, other = c.branch(), c.branch(), c.branch()
        commit = c.bump(source, count)
        c.ask("MATCH (p:Person {id: $id}) SET p.name = 'other'", target, id=d.ids[-1])
        with c.step("diff, first page" + tag):
            same(g.diff("main", source).counts.popitem()[1].updated, count)
        if not tag:
            with c.step("diff, all pages of 100"):
                after, seen = None, 0
                for _ in range(count):
                    page = c.get("diff", **{"from": "main", "to": source, "after": after})
                    seen += len(page["changes"])
                    if not (after := page.get("next")):
                        break
                same(seen, count)
        with c.step("review: open and show" + tag):
            review = g.reviews.get(g.reviews.open(source, target))
            same(sum(group.rows for group in g.reviews.groups(review).groups), count)
            assert g.reviews.changes(review).changes
        with c.step("review: merge" + tag):
            merged = g.reviews.merge(review)
            same(total(g, target), d.total + count)
        with c.step("revert" + tag):
            g.revert(merged.commit, at=target)
            same(total(g, target), d.total)
        with c.step("cherry-pick" + tag):
            g.cherry_pick(commit, at=other)
            same(total(g, other), d.total + count)
        c.bump(target, count, 2)
        with c.step("conflicts: list, take theirs" + tag):
            same(len(g.merge(other, target, dry_run=True).conflicts), min(count, 1000))
            g.merge(other, target, take="theirs")
            same(total(g, target), d.total + count)


@workload
def versions_peer(c: Case) -> None:
    d = c.data
    for tag, count in (("", d.fifth), (" of 10 rows =", 10)):
        sql, score = d.dolt(), "SELECT sum(score) FROM person"
        sql.executescript(
            "SELECT dolt_branch('target'); SELECT dolt_branch('other'); "
            "SELECT dolt_checkout('-b', 'source')"
        )
        commit = dolt_bump(sql, d.ids[:count])
        sql.executescript(
            "SELECT dolt_checkout('target'); UPDATE person "
            f"SET name = 'other' WHERE id = '{d.ids[-1]}'; SELECT dolt_commit('-Am', 'x')"
        )
        for name in ("diff, first page", "review: open and show"):
            with c.step(name + tag, "DoltLite"):
                same(one(sql, "SELECT count(*) FROM dolt_diff_person('main', 'source')"), count)
                sql.execute("SELECT * FROM dolt_diff_person('main', 'source') LIMIT 100").fetchall()
        if not tag:
            with c.step("diff, all pages of 100", "DoltLite"):
                same(
                    len(sql.execute("SELECT * FROM dolt_diff_person('main', 'source')").fetchall()),
                    count,
                )
        with c.step("review: merge" + tag, "DoltLite"):
            one(sql, "SELECT dolt_merge('source')")
            same(one(sql, score), d.total + count)
        with c.step("revert" + tag, "DoltLite"):
            one(sql, "SELECT dolt_revert(?)", commit)
            same(one(sql, score), d.total)
        sql.executescript(
            "SELECT dolt_checkout('other'); UPDATE person "
            f"SET name = 'third' WHERE id = '{d.ids[-2]}'; SELECT dolt_commit('-Am', 'x')"
        )
        with c.step("cherry-pick" + tag, "DoltLite"):
            one(sql, "SELECT dolt_cherry_pick(?)", commit)
            same(one(sql, score), d.total + count)
        one(sql, "SELECT dolt_checkout('target')")
        dolt_bump(sql, d.ids[:count], 2)
        with c.step("conflicts: list, take theirs" + tag, "DoltLite"):
            sql.execute("BEGIN")
            with contextlib.suppress(sqlite3.Error):  # It reports the conflicts.
                one(sql, "SELECT dolt_merge('other')")
            same(
                len(sql.execute("SELECT * FROM dolt_conflicts_person LIMIT 1000").fetchall()),
                min(count, 1000),
            )
            one(sql, "SELECT dolt_conflicts_resolve('--theirs', 'person')")
            one(sql, "SELECT dolt_commit('-Am', 'merged')")
            same(one(sql, score), d.total + count)


@workload
def history(c: Case) -> None:
    g, d, at = c.graph, c.data, c.branch()
    first = c.bump(at, 2)
    c.ask(
        "UNWIND range(1, $n) AS i CALL () { MATCH (p:Person {id: $id}) "
        "SET p.score = p.score + 1 } IN TRANSACTIONS OF 1 ROW",
        at,
        n=d.fifth,
        id=d.ids[0],
    )
    for tag, key, changes in (("busy row", d.ids[0], 100), ("quiet row", d.ids[1], 2)):
        node = c.ask("MATCH (p:Person {id: $id}) RETURN p", at, id=key).scalar()
        with c.step(f"history of a {tag} ="):
            same(len(g.history(node, at=at)), min(changes, d.fifth + 2))
        with c.step(f"blame of a {tag} ="):
            assert len(g.blame(node, at=at)) >= 6
    with c.step("log, 100 commits ="):
        log = g.log(at)
    with c.step("lookup at 10 old commits ="):
        for back in range(5, 55, 5):
            same(
                c.ask(
                    "MATCH (p:Person {id: $id}) RETURN p.score", log[back].commit, id=d.ids[0]
                ).scalar(),
                d.people.score[0] + 1 + d.fifth - back,
            )
    with c.step("scan at the oldest commit"):
        same(total(g, first), d.total + 2)
    with c.step("diff across all commits ="):
        same(len(g.diff(first, at).changes), 1)
    with c.step("feed of small commits"):
        same(feed(c, at, first), d.fifth)
    before = g.log(at, limit=1)[0].commit
    c.bump(at, d.fifth)
    with c.step("feed of one large commit"):
        same(feed(c, at, before), d.fifth)


def feed(c: Case, on: str, after: str) -> int:
    rows = 0
    for _ in range(1000):
        page = c.get("feed", on=on, after=after, limit=1000)
        if not page["commits"]:
            break
        rows, after = rows + sum(len(commit["changes"]) for commit in page["commits"]), page["next"]
    return rows


@workload
def history_peer(c: Case) -> None:
    d, sql = c.data, c.data.dolt()
    sql.execute("PRAGMA synchronous = OFF")
    first = dolt_bump(sql, d.ids[:2])
    commits = [dolt_bump(sql, d.ids[:1]) for _ in range(d.fifth)]
    for tag, key, limit in (("busy row", d.ids[0], "LIMIT 100"), ("quiet row", d.ids[1], "")):
        with c.step(f"history of a {tag} =", "DoltLite"):
            assert sql.execute(
                f"SELECT * FROM dolt_history_person WHERE id = ? {limit}", (key,)
            ).fetchall()
        with c.step(f"blame of a {tag} =", "DoltLite"):
            assert sql.execute("SELECT * FROM dolt_blame_person WHERE id = ?", (key,)).fetchall()
    with c.step("log, 100 commits =", "DoltLite"):
        sql.execute("SELECT * FROM dolt_log LIMIT 100").fetchall()
    with c.step("lookup at 10 old commits =", "DoltLite"):
        for commit in commits[-51:-1:5]:
            one(sql, "SELECT score FROM dolt_at_person(?) WHERE id = ?", commit, d.ids[0])
    with c.step("scan at the oldest commit", "DoltLite"):
        same(one(sql, "SELECT sum(score) FROM dolt_at_person(?)", first), d.total + 2)
    with c.step("diff across all commits =", "DoltLite"):
        same(len(sql.execute("SELECT * FROM dolt_diff_person(?, 'main')", (first,)).fetchall()), 1)
    with c.step("feed of small commits", "DoltLite"):
        same(
            sum(
                len(sql.execute("SELECT * FROM dolt_diff_person(?, ?)", pair).fetchall())
                for pair in zip([first, *commits], commits, strict=False)
            ),
            d.fifth,
        )
    dolt_bump(sql, d.ids[: d.fifth])
    with c.step("feed of one large commit", "DoltLite"):
        same(
            len(sql.execute("SELECT * FROM dolt_diff_person('HEAD~1', 'HEAD')").fetchall()), d.fifth
        )


@workload
def copies(c: Case) -> None:
    d, db, laptop, token = c.data, c.server.db, c.server.for_clones(), c.server.token
    c.ensure_loaded()
    with c.step("fork"):
        origin = c.graph.fork(next(NAMES))
        same(total(origin), d.total)
    with c.step("dump"):
        origin.dump(file := d.path())
    with c.step("load-dump"):
        same(total(db.load_dump(next(NAMES), file)), d.total)
    with c.step("clone"):
        clone = laptop.clone(f"{c.server.url}/{origin.name}", next(NAMES), token=token)
        same(total(clone), d.total)
    change = "UNWIND $ids AS id MATCH (p:Person {id: id}) SET p.score = p.score + 1"
    for tag, count in (("", d.fifth), (" of 10 rows =", 10)):
        origin.query(change, {"ids": d.ids[:count]}, timeout=TIMEOUT)
        with c.step("pull" + tag):
            clone.origin.pull(token=token)
            same(total(clone), total(origin))
        clone.query(
            change,
            {"ids": d.ids[:count]},
            at=(at := clone.create_branch(next(NAMES)).name),
            timeout=TIMEOUT,
        )
        with c.step("push" + tag):
            pushed = clone.origin.push(at, message="change", token=token)
        same(total(origin, at), total(clone, at))
        # An open review is checked again in the background after the next commit of its target.
        origin.reviews.close(pushed.review)
    node = origin.query("MATCH (p:Person {id: $id}) RETURN elementId(p)", {"id": d.ids[5]}).scalar()
    with c.step("erase one node =", compacts=True):
        (origin.erase("Person", d.ids[5]) if c.typed else origin.erase("Node", node)).wait()
        same(origin.query("MATCH (p:Person) RETURN count(*)", timeout=TIMEOUT).scalar(), d.n - 1)


@workload
def copies_peer(c: Case) -> None:
    d, origin = c.data, c.data.dolt()
    address = "file://" + origin.execute("PRAGMA database_list").fetchone()[2]
    for name in ("fork", "dump", "load-dump", "clone"):
        clone = sqlite3.connect(d.path(".db"), isolation_level=None)
        with c.step(name, "DoltLite's clone"):
            one(clone, "SELECT dolt_clone(?)", address)
            same(one(clone, "SELECT sum(score) FROM person"), d.total)
    for tag, count in (("", d.fifth), (" of 10 rows =", 10)):
        dolt_bump(origin, d.ids[:count])
        with c.step("pull" + tag, "DoltLite"):
            one(clone, "SELECT dolt_pull('origin', 'main')")
            same(
                one(clone, "SELECT sum(score) FROM person"),
                one(origin, "SELECT sum(score) FROM person"),
            )
        one(clone, "SELECT dolt_checkout('-b', ?)", at := next(NAMES))
        dolt_bump(clone, d.ids[:count])
        with c.step("push" + tag, "DoltLite"):
            one(clone, "SELECT dolt_push('origin', ?)", at)
        one(clone, "SELECT dolt_checkout('main')")
    with c.step("erase one node =", "DoltLite's delete and gc"):
        origin.executescript(
            f"DELETE FROM person WHERE id = '{d.ids[5]}'; SELECT dolt_commit('-Am', 'erase'); "
            "SELECT dolt_gc()"
        )


@workload
def erasure(c: Case) -> None:
    """Runs last, when the server holds the graphs of all other workloads."""
    c.ensure_loaded()
    graph = c.empty()
    graph.load({"Person": c.data.people[:3]})
    key = c.data.ids[0]
    node = graph.query("MATCH (p:Person {id: $id}) RETURN elementId(p)", {"id": key}).scalar()
    with c.step("erase one node of three on a full server =", compacts=True):
        (graph.erase("Person", key) if c.typed else graph.erase("Node", node)).wait()
        same(graph.query("MATCH (p:Person) RETURN count(*)").scalar(), 2)
