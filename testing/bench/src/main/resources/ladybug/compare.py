"""Measures the CPU time of Cypher queries on a Hedgerow server and on LadybugDB. LadybugBench runs it.

It loads one graph into both systems, runs each query on them in turns, and compares the answers. For each query it
prints the name, the best CPU time of Hedgerow and of LadybugDB in milliseconds, and what failed, separated by tabs.
Lines that begin with # are remarks. Input files are in the directory of this script.

CPU time is that of the whole process, with garbage collection and HTTP. That of the server is read from the kernel, which
needs Linux. LadybugDB runs in this process with one thread. A query that fails or exceeds the limit counts as the
limit, and so does Hedgerow's if the answers differ.

A line of a query file has the tab-separated fields name, shape, query, and optionally LadybugDB's form of the query.
$rows is a list of generated rows. Queries whose shape begins with "write" run last.
"""
import argparse
import collections
import csv
import http.client
import itertools
import json
import os
import random
import re
import threading
import time
import urllib.parse
import uuid

HERE = os.path.dirname(os.path.abspath(__file__))
MEMBERS, NOTES = 100_000, 200_000
RUNS = 15
WARM_REQUESTS = 5_000

NODES = {  # the first property is the key; a "!" asks for an index
    "Member": "id:I name:S mail:S! phone:S age:I gender:S joined:I! karma:I",
    "Note": "id:I text:S written:I! size:I lang:S",
    "Town": "id:I name:S!", "Region": "id:I name:S", "Nation": "id:I name:S!", "Topic": "id:I name:S!",
}
EDGES = {
    "FOLLOWS": ("Member", "Member", "since:I"), "LIVES_IN": ("Member", "Town", ""), "TOWN_IN": ("Town", "Region", ""),
    "REGION_IN": ("Region", "Nation", ""), "CARES_FOR": ("Member", "Topic", ""), "WROTE": ("Member", "Note", ""),
    "ABOUT": ("Note", "Topic", ""), "ANSWERS": ("Note", "Note", ""), "STARRED": ("Member", "Note", ""),
}


def properties(text):
    return [(p.split(":")[0], p.split(":")[1][0], p.endswith("!")) for p in text.split()]


def generate(folder):
    """Writes the graph of the everyday queries as CSV files: 305,000 nodes and about 2.4 million relationships."""
    rnd = random.Random(7)
    members, notes = MEMBERS, NOTES

    def skewed(n, exponent, shuffle=True):
        """Draws from 0..n-1 by a power law."""
        sums = list(itertools.accumulate((i + 1) ** -exponent for i in range(n)))
        order = list(range(n))
        if shuffle:
            rnd.shuffle(order)
        return lambda k: rnd.choices(order, cum_weights=sums, k=k)

    def write(name, rows):
        head = [p[0] for p in properties(NODES[name])] if name in NODES else \
            ["from", "to"] + [p[0] for p in properties(EDGES[name][2])]
        with open(os.path.join(folder, name + ".csv"), "w", newline="") as f:
            out = csv.writer(f, lineterminator="\n")
            out.writerow(head)
            out.writerows(rows)

    def pairs(a, b):
        return list(dict.fromkeys(zip(a, b)))

    parts = "ba ke mi ro su ta ne lo vi du pa ze fo gu hi ja".split()
    words = ["".join(w) for w in itertools.product(parts, repeat=3)]
    rank, r = skewed(len(words), 0.9, False), rnd.random

    def word(k):
        return [words[i] for i in rank(k)]

    write("Member", ((i, a.title() + " " + b.title(), f"m{i * 7919 % 1000003}@example.com", f"555-{i * 104729 % 9999991:07d}",
                      18 + int(r() * 60), "fm"[r() < .5], int(r() * 1e6), int(1 / (r() + 1e-4)))
                     for i, a, b in zip(range(members), word(members), word(members))))
    texts = (" ".join(word(3 + int(r() * 12))) for _ in range(notes))
    write("Note", ((i, t, i * 5 + int(r() * 5), len(t), ("en", "de", "fr", "sv")[int(r() ** 2 * 4)]) for i, t in enumerate(texts)))
    for name, n in ("Town", 3000), ("Region", 200), ("Nation", 20), ("Topic", 2000):
        write(name, ((i, f"{name}{i}") for i in range(n)))
    write("TOWN_IN", ((i, i % 200) for i in range(3000)))
    write("REGION_IN", ((i, i % 20) for i in range(200)))
    write("LIVES_IN", enumerate(skewed(3000, 0.7, False)(members)))
    active, known, topic = skewed(members, 0.5), skewed(members, 0.75), skewed(2000, 0.8, False)
    follows = pairs(active(members * 10), known(members * 10))
    follows += [(b, a) for a, b in follows[:members // 2]]
    follows += [(a, (a + 1 + int(r() * 6)) % members) for a in active(members * 3 // 2)]
    write("FOLLOWS", ((a, b, int(r() * 1e6)) for a, b in dict.fromkeys(follows) if a != b))
    write("CARES_FOR", pairs(active(members * 5 // 2), topic(members * 5 // 2)))
    write("WROTE", zip(active(notes), range(notes)))
    write("ABOUT", pairs((int(r() * notes) for _ in range(notes * 3 // 2)), topic(notes * 3 // 2)))
    write("ANSWERS", ((i, i - 1 - int(r() ** 2 * 50)) for i in range(100, notes) if r() < .6))
    write("STARRED", pairs(active(members * 3), skewed(notes, 0.6)(members * 3)))


def schema():
    kind = {"I": "I64", "S": "String"}
    lines = []
    for name, text in NODES.items():
        body = [f"{p}: {kind[t]}" + (" @key" if i == 0 else "? @index" if index else "?")
                for i, (p, t, index) in enumerate(properties(text))]
        lines.append(f"node {name} {{ {'  '.join(body)} }}")
    for name, (a, b, text) in EDGES.items():
        body = "  ".join(f"{p}: {kind[t]}?" for p, t, _ in properties(text))
        lines.append(f"edge {name}: {a} -> {b}" + (f" {{ {body} }}" if body else ""))
    return "\n".join(lines)


def limited(cpu, limit, run, stop):
    """Runs a query, and stops it when it has used the limit of processor time."""
    done, begin = threading.Event(), cpu()

    def watch():
        while not done.wait(0.5):
            if cpu() - begin > limit:
                stop()
    threading.Thread(target=watch, daemon=True).start()
    try:
        rows = run()
        return cpu() - begin, rows
    except Exception:
        if cpu() - begin > limit:
            raise TimeoutError(f"more than {limit} s") from None
        raise
    finally:
        done.set()


class Hedgerow:
    def __init__(self, url, token, graph, pid):
        self.url, self.token, self.graph, self.pid = urllib.parse.urlsplit(url), token, graph, pid
        self.local = threading.local()

    def call(self, method, path, body=None, kind="application/json"):
        if time.time() - getattr(self.local, "used", 0) > 5:
            connect = http.client.HTTPSConnection if self.url.scheme == "https" else http.client.HTTPConnection
            self.local.http = connect(self.url.netloc, timeout=3600)
        self.local.used = 0
        data = body if body is None or isinstance(body, bytes) else json.dumps(body).encode()
        self.local.http.request(method, path, data, {"Authorization": "Bearer " + self.token, "Content-Type": kind})
        answer = self.local.http.getresponse()
        text = answer.read()
        self.local.used = time.time()
        if answer.status >= 300:
            raise RuntimeError(f"{answer.status} {text[:400].decode(errors='replace')}")
        return json.loads(text) if text[:1] == b"{" else text.decode()

    def cpu(self):
        return time.clock_gettime((~self.pid << 3) | 2)  # Linux: the CPU clock of another process

    def settle(self):
        """Waits up to two seconds until the compiler and the garbage collector of the server are idle."""
        for _ in range(20):
            begin = self.cpu()
            time.sleep(0.1)
            if self.cpu() - begin < 0.003:
                return

    def load(self, text, files):
        """Creates the graph and loads files, given as triples of the form's field, its value and the file's name."""
        self.call("POST", "/v1/graphs", {"name": self.graph, "schema": text})
        mark, form = uuid.uuid4().hex, []
        for field, value, _ in files:
            form.append(f'--{mark}\r\nContent-Disposition: form-data; name="{field}"\r\n\r\n{value}\r\n'.encode())
        for _, _, name in files:
            with open(os.path.join(HERE, name), "rb") as f:
                head = f'--{mark}\r\nContent-Disposition: form-data; name="file"; filename="{name}"\r\n\r\n'
                form += [head.encode(), f.read(), b"\r\n"]
        self.call("POST", f"/v1/graphs/{self.graph}/load", b"".join(form) + f"--{mark}--\r\n".encode(),
                  "multipart/form-data; boundary=" + mark)
        self.ask("MATCH (n) RETURN count(*)")

    def ask(self, query, parameters=None, **more):
        body = {"cypher": query, "parameters": parameters or {}, "timeoutMs": 300_000, "maxRows": 1_000_000}
        return self.call("POST", f"/v1/graphs/{self.graph}/query", body | more)

    def run(self, query, parameters, limit):
        name = uuid.uuid4().hex

        def stop():
            try:
                self.call("DELETE", "/v1/running-queries/" + name)
            except RuntimeError:
                pass
        return limited(self.cpu, limit, lambda: self.ask(query, parameters, id=name)["rows"], stop)


class Ladybug:
    cpu = staticmethod(time.process_time)

    def __init__(self, path):
        import ladybug
        self.db = ladybug.Database(path, buffer_pool_size=1 << 30, max_num_threads=1)
        self.connection = ladybug.Connection(self.db, num_threads=1)

    def load(self, folder):
        kind, ask = {"I": "INT64", "S": "STRING"}, self.connection.execute
        for name, text in NODES.items():
            ask(f"CREATE NODE TABLE {name}({', '.join(f'{p} {kind[t]}' for p, t, _ in properties(text))}, PRIMARY KEY(id))")
        for name, (a, b, text) in EDGES.items():
            ask(f"CREATE REL TABLE {name}(FROM {a} TO {b}{''.join(f', {p} {kind[t]}' for p, t, _ in properties(text))})")
        for name in [*NODES, *EDGES]:
            ask(f"COPY {name} FROM '{os.path.join(folder, name)}.csv' (header=true)")

    def load_network(self, edge_types):
        """Loads the keys and relationships of network.jsonl. LSQB reads no properties."""
        rows, ask = collections.defaultdict(list), self.connection.execute
        with open(os.path.join(HERE, "network.jsonl")) as f:
            for row in map(json.loads, f):
                if "edge" in row:
                    rows[row["edge"]].append(f"{row['from']},{row['to']}\n")
                else:
                    rows[row["type"]].append(f"{row['data']['id']}\n")

        def copy(table, name, options=""):
            path = os.path.join(HERE, "table.csv")
            with open(path, "w") as f:
                f.writelines(rows[name])
            ask(f"COPY {table} FROM '{path}' (header=false{options})")

        groups = collections.defaultdict(list)
        for pair in edge_types:
            if pair["name"] in rows:
                groups[pair["relationshipType"]].append(pair)
        for node in sorted({pair[end] for pair in edge_types for end in ("from", "to")}):
            ask(f"CREATE NODE TABLE {node}(id INT64, PRIMARY KEY(id))")
            copy(node, node)
        for name, pairs in groups.items():
            ends = ", ".join(f"FROM {pair['from']} TO {pair['to']}" for pair in pairs)
            ask(f"CREATE REL TABLE {name}({ends})")
            for pair in pairs:
                copy(name, pair["name"], f", from='{pair['from']}', to='{pair['to']}'")

    def run(self, query, parameters, limit):
        return limited(self.cpu, limit, lambda: self.connection.execute(query, parameters or {}).get_all(), self.connection.interrupt)


def canonical(rows):
    """Rows without their order, with rounded numbers."""
    def value(v):
        if isinstance(v, (list, tuple)):
            return sorted((value(x) for x in v), key=repr)
        if isinstance(v, bool) or v is None or isinstance(v, str):
            return v
        return "map" if isinstance(v, dict) else f"{float(v):.12g}"
    return sorted(repr([value(v) for v in row]) for row in rows)


def rows_for(query, turn):
    """The parameter $rows: 1,000 rows, others in each turn. `a` and `b` exist; half of the `id` are new."""
    if "$rows" not in query:
        return None
    rnd, n = random.Random(turn), MEMBERS
    return {"rows": [{"id": a if i % 2 else n + turn * 1000 + i, "a": a, "b": rnd.randrange(n), "v": turn * 1000 + i,
                      "mail": f"m{a * 7919 % 1000003}@example.com"} for i, a in enumerate(rnd.sample(range(n), 1000))]}


def read_queries(name):
    with open(os.path.join(HERE, name)) as f:
        for line in f:
            if line.strip() and not line.startswith("#"):
                name, shape, query, *other = line.rstrip("\n").split("\t")
                yield name, shape, query, other[0] if other and other[0] else query


def lsqb_queries(official):
    for name, shape, query, _ in read_queries("lsqb.tsv"):
        if official:
            with open(os.path.join(official, name + ".cypher")) as f:
                query = f.read()
        # LadybugDB has no interfaces; there, two labels mean either of them
        yield name, shape, query, query.replace(":Message", ":Post:Comment")


def timed(system, work):
    begin = system.cpu()
    work()
    return system.cpu() - begin


def load_everyday(ours, peer):
    generate(HERE)
    files = [("node" if name in NODES else "edge", f"{name}={name}.csv", name + ".csv") for name in [*NODES, *EDGES]]
    a, b = timed(ours, lambda: ours.load(schema(), files)), timed(peer, lambda: peer.load(HERE))
    print(f"# CPU time of the load and the first query: Hedgerow {a:.1f} s, LadybugDB {b:.1f} s", flush=True)
    for i in range(WARM_REQUESTS):  # lets the JVM compile the path of a request
        ours.ask("MATCH (m:Member {id: $i})-[:FOLLOWS]->(f) RETURN f.id, f.name", {"i": i})


def load_lsqb(ours, peer):
    with open(os.path.join(HERE, "network.pg")) as f:
        ours.load(f.read(), [("rows", "network.jsonl", "network.jsonl")])
    peer.load_network(ours.call("GET", f"/v1/graphs/{ours.graph}/schema")["edges"])


def measure(texts, turns, limit):
    """The best CPU seconds of each system, and what failed. `texts` maps Hedgerow and LadybugDB to their query."""
    ours, peer = texts
    times, answers, notes = {ours: [], peer: []}, {}, {}
    for run, turn in zip(range(RUNS), turns):
        if run == 2:
            ours.settle()
        for system, text in texts.items():
            if system in notes or sum(times[system]) > limit / 2:
                continue
            try:
                spent, rows = system.run(text, rows_for(text, turn), limit)
                times[system].append(spent)
                answers.setdefault(system, canonical(rows))
            except (RuntimeError, TimeoutError) as problem:
                notes[system] = f"{type(system).__name__}: {' '.join(str(problem).split())[:100]}"
    if not notes and answers[ours] != answers[peer]:
        notes[ours] = "the answers differ"
    return [limit if system in notes else min(times[system]) for system in texts], "; ".join(notes.values())


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("suite", choices=["everyday", "lsqb"])
    parser.add_argument("--pid", type=int, required=True, help="the process of the server")
    parser.add_argument("--only", default="", help="a regular expression for the names of queries")
    parser.add_argument("--lsqb", help="the directory with the official texts")
    args = parser.parse_args()
    if args.suite == "everyday":
        queries, load, limit = read_queries("everyday.tsv"), load_everyday, 5
    else:
        queries, load, limit = lsqb_queries(args.lsqb), load_lsqb, 20
    queries = sorted((q for q in queries if re.search(args.only, q[0])), key=lambda q: q[1].startswith("write"))
    if not queries:
        return
    ours = Hedgerow(os.environ["HEDGEROW_URL"], os.environ["HEDGEROW_TOKEN"], args.suite, args.pid)
    peer = Ladybug(os.path.join(HERE, args.suite + ".ladybug"))
    load(ours, peer)
    turns = itertools.count(1)
    for name, _, query, other in queries:
        (a, b), note = measure({ours: query, peer: other}, turns, limit)
        print(f"{name}\t{a * 1000:.2f}\t{b * 1000:.2f}\t{note}", flush=True)


if __name__ == "__main__":
    main()
