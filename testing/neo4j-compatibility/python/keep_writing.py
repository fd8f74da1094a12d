"""Writes to the members in the arguments until stdin closes, and prints the number of writes."""

import sys
from concurrent.futures import ThreadPoolExecutor

import hedgerow

CREATE = "CREATE (:Python)"


def write(first: int) -> int:
    urls = sys.argv[1:]
    writes = 0
    with hedgerow.connect(urls[first:] + urls[:first]) as db:
        graph = db.graph("g")
        while not stop.done():
            graph.query(CREATE)
            with graph.transaction() as tx:
                tx.query(CREATE)
            writes += 2
    return writes


with ThreadPoolExecutor(len(sys.argv)) as threads:
    stop = threads.submit(sys.stdin.read)
    print(sum(threads.map(write, range(len(sys.argv) - 1))))
