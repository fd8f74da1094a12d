"""The Spark job of `hedgerow graph analyze --spark`. Its argument is a file that SparkEngine writes.

It reads an export, and writes a JSON line [type, key, value] for each node on the driver.
GraphFrames' own PageRank has no weights, and its label propagation breaks ties arbitrarily.
So these two are written on its triplets, with the definitions of the node's procedures.
"""

import json
import sys
from functools import reduce
from pathlib import Path

from graphframes import GraphFrame
from pyspark.sql import DataFrame, SparkSession, Window
from pyspark.sql import functions as F

TOLERANCE = 1e-9
WEIGHT_MAX = 1e100


def column(name):
    """A column whose name can have any character."""
    return F.col("`" + name.replace("`", "``") + "`")


def text(rows, name):
    """A column of keys as the server prints them."""
    if dict(rows.dtypes)[name] != "timestamp":
        return column(name).cast("string")
    iso = F.date_format(column(name), "yyyy-MM-dd'T'HH:mm:ss.SSSSSS'Z'")
    return F.regexp_replace(iso, r"(\.000)?000Z", "Z")


def element_id(type_name, key):
    """The order of these ids numbers the groups and breaks ties."""
    special = r"([\\\],])" if len(key) > 1 else r"([\\\]])"
    parts = [F.regexp_replace(part, special, r"\\$1") for part in key]
    return F.concat(F.lit(type_name + "["), F.concat_ws(", ", *parts), F.lit("]"))


def read_nodes(spark, job, table):
    """The chosen nodes of one type."""
    rows = spark.read.parquet(f"file:{job['export']}/{table['folder']}")
    if job["open"] and "labels" in job["options"]:
        rows = rows.where(F.arrays_overlap("labels", F.lit(job["options"]["labels"])))
    key = [text(rows, name) for name in job["keys"][table["type"]] or table["ids"]]
    return rows.select(
        F.lit(table["type"]).alias("type"),
        text(rows, table["ids"][0]).alias("name"),
        F.array(*key).alias("key"),
        element_id(table["type"], key).alias("element"),
    )


def weight(job, rows):
    """Null where the property is missing or not a number."""
    name = job["options"].get("weight")
    if name is None:
        return F.lit(1.0)
    if job["open"]:
        value = F.from_json("properties", "map<string, variant>")[name]
        return F.to_json(value).try_cast("double")
    numbers = ("int", "bigint", "float", "double", "decimal")
    is_number = dict(rows.dtypes).get(name, "").startswith(numbers)
    return (column(name) if is_number else F.lit(None)).cast("double")


def read_edges(spark, job, table, nodes):
    """The chosen edges of one type, with the ids that their nodes have in this job."""
    rows = spark.read.parquet(f"file:{job['export']}/{table['folder']}")
    if job["open"] and "types" in job["options"]:
        rows = rows.where(F.col("type").isin(job["options"]["types"]))
    edges = rows.select(
        text(rows, table["ids"][0]).alias("src_name"),
        text(rows, table["ids"][1]).alias("dst_name"),
        weight(job, rows).alias("weight"),
    )
    for end, type_name in zip(("src", "dst"), table["ends"], strict=True):
        ids = nodes.where(F.col("type") == type_name).select("id", "name")
        edges = edges.join(ids.toDF(end, f"{end}_name"), f"{end}_name")
    return edges.select("src", "dst", "weight")


def materialized(frame):
    """Cuts the lineage. The cache resets the size estimate, which each round's joins multiply."""
    frame.persist().count()
    cut = frame.select("*").localCheckpoint()
    frame.unpersist()
    return cut


def page_rank(ids, edges, options):
    """Power iteration. The rank of nodes without outgoing weight is spread evenly."""
    damping, count = options.get("damping", 0.85), ids.count()
    share = F.col("weight") / F.sum("weight").over(Window.partitionBy("src"))
    edges = materialized(edges.where("weight > 0").withColumn("weight", share))
    senders = edges.select(F.col("src").alias("id"), F.lit(True).alias("sends")).distinct()
    ranks = materialized(
        ids.join(senders, "id", "left").withColumns({"value": F.lit(1 / count), "old": F.lit(0.0)})
    )
    for _ in range(options.get("iterations", 200)):
        change, dangling = ranks.selectExpr(
            "sum(abs(value - old))", "sum(if(sends, 0, value))"
        ).first()
        if change < TOLERANCE:
            break
        messages = GraphFrame(ranks, edges).triplets.groupBy(F.col("dst.id").alias("id"))
        received = messages.agg(F.expr("sum(src.value * edge.weight) AS received"))
        rank = (1 - damping) / count + damping * (F.zeroifnull("received") + dangling / count)
        ranks = materialized(
            ranks.join(received, "id", "left").select(
                "id", "sends", rank.alias("value"), F.col("value").alias("old")
            )
        )
    return ranks.select("id", "value")


def components(ids, edges, _options):
    """Weakly connected components."""
    found = GraphFrame(ids, edges).connectedComponents(use_local_checkpoints=True)
    return found.selectExpr("id", "component AS value")


def label_propagation(ids, edges, options):
    """CDLP of LDBC Graphalytics with weights: a tie goes to the smallest label."""
    edges = edges.where("src != dst AND weight > 0")
    edges = materialized(edges.union(edges.select("dst", "src", "weight")))
    labels = ids.withColumn("value", F.col("id"))
    for _ in range(options.get("iterations", 10)):
        best = (
            GraphFrame(labels, edges)
            .triplets.groupBy(F.col("dst.id").alias("id"), F.col("src.value").alias("label"))
            .agg(F.sum("edge.weight").alias("votes"))
            .groupBy("id")
            .agg(F.expr("min_by(label, struct(-votes, label)) AS best"))
        )
        labels = materialized(
            labels.join(best, "id", "left").selectExpr("id", "nvl(best, value) AS value")
        )
    return labels


def results(spark, job):
    """Yields type, key and value of each node."""
    nodes = reduce(DataFrame.union, (read_nodes(spark, job, each) for each in job["nodes"]))
    # Java compares strings by their UTF-16 units
    ordered = nodes.orderBy(F.encode("element", "UTF-16BE"))
    nodes = materialized(ordered.withColumn("id", F.monotonically_increasing_id()))
    if nodes.isEmpty():
        return
    none = spark.range(0).selectExpr("id AS src", "id AS dst", "1D AS weight")
    parts = (read_edges(spark, job, each, nodes) for each in job["edges"])
    edges = materialized(reduce(DataFrame.union, parts, none))
    invalid = edges.where(f"(weight BETWEEN 0 AND {WEIGHT_MAX}) IS NOT TRUE").count()
    if invalid:
        name = job["options"]["weight"]
        sys.exit(f"The weight '{name}' of {invalid} relationships is not a number from 0 to 1e100")
    algorithm = ALGORITHMS[job["algorithm"]]
    rows = algorithm(nodes.select("id"), edges, job["options"]).join(nodes, "id")
    if algorithm is page_rank:
        yield from rows.select("type", "key", "value").toLocalIterator()
        return
    firsts = rows.groupBy("value").agg(F.min("id").alias("first"))
    groups = rows.join(firsts, "value").select("type", "key", "first").orderBy("first")
    number, last = -1, None
    for type_name, key, first in groups.toLocalIterator():
        number, last = number + (first != last), first
        yield type_name, key, number


ALGORITHMS = {
    "PAGE_RANK": page_rank,
    "COMPONENTS": components,
    "LABEL_PROPAGATION": label_propagation,
}


def main():
    """Runs the job."""
    job = json.loads(Path(sys.argv[1]).read_text(encoding="utf-8"))
    with SparkSession.builder.getOrCreate() as spark, open(job["results"], "w") as output:
        spark.conf.set("spark.sql.session.timeZone", "UTC")
        spark.conf.set("spark.sql.caseSensitive", "true")
        output.writelines(json.dumps(row) + "\n" for row in results(spark, job))


if __name__ == "__main__":
    main()
