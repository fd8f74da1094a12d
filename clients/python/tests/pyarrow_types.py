"""Loads a value of each type of Parquet, Arrow and pandas into each type of property.

The oracle is the value that pyarrow reads. The argument is the data directory of a running node.
"""

import base64
import io
import sys
from collections.abc import Callable
from datetime import UTC, date, datetime, time, timedelta
from decimal import Decimal
from pathlib import Path
from typing import Any
from uuid import UUID

import numpy
import pandas
import pyarrow as pa
import pyarrow.parquet

import hedgerow
from hedgerow._tables import write_load
from hedgerow._transport import Call

#: "=" is kept exactly, "." is refused, and a letter is one of CONVERSIONS. The sources are Parquet,
#: Arrow and the frame that pandas makes of it.
TABLE = """
value          in  String Bool I32 I64 U32 U64 F32 F64 Dec Date DateTime Uuid Json Blob enum list Vector open
bool           PAp .      =    .   .   .   .   .   .   .   .    .        .    =    .    .    .    .      =
int8           PAp .      .    =   =   .   .   =   =   =   e    e        .    =    .    .    .    .      =
int16          PAp .      .    =   =   .   .   =   =   =   e    e        .    =    .    .    .    .      =
int32          PAp .      .    =   =   =   =   .   =   =   .    e        .    =    .    .    .    .      =
int64          PAp .      .    .   =   .   =   .   .   =   .    .        .    =    .    .    .    .      =
uint8          PAp .      .    =   =   =   =   =   =   =   e    e        .    =    .    .    .    .      =
uint16         PAp .      .    =   =   =   =   =   =   =   e    e        .    =    .    .    .    .      =
uint32         PAp .      .    .   =   =   =   .   =   =   .    e        .    =    .    .    .    .      =
uint64         PAp .      .    .   .   .   =   .   .   =   .    .        .    =    .    .    .    .      .
float16        P   .      .    .   .   .   .   f   f   f   .    .        .    f    .    .    .    .      f
float16        Ap  .      .    .   .   .   .   f   =   .   .    .        .    =    .    .    .    .      =
float32        P   .      .    .   .   .   .   f   f   f   .    .        .    f    .    .    .    .      f
float32        Ap  .      .    .   .   .   .   f   =   .   .    .        .    =    .    .    .    .      =
float64        PAp .      .    .   .   .   .   f   =   .   .    .        .    =    .    .    .    .      =
float64_whole  PAp .      .    .   f   .   f   f   =   f   .    .        .    =    .    .    .    .      =
infinity       PAp .      .    .   .   .   .   .   .   .   .    .        .    .    .    .    .    .      =
decimal_key    P   .      .    .   =   .   =   .   .   =   .    .        .    =    .    .    .    .      =
decimal_key    Ap  t      .    .   =   .   =   .   .   =   .    .        .    t    p    .    .    .      =
decimal_huge   P   .      .    .   .   .   .   .   .   .   .    .        .    =    .    .    .    .      .
decimal_huge   Ap  t      .    .   .   .   .   .   .   .   .    .        .    t    .    .    .    .      .
decimal_price  P   .      .    .   .   .   .   f   f   =   .    .        .    f    .    .    .    .      f
decimal_price  Ap  t      .    .   .   .   .   f   f   =   .    .        .    t    .    .    .    .      f
decimal_long   P   .      .    .   .   .   .   f   f   =   .    .        .    f    .    .    .    .      .
decimal_long   Ap  t      .    .   .   .   .   f   f   =   .    .        .    t    .    .    .    .      .
string         PAp =      .    .   .   .   .   .   .   .   .    .        .    =    .    .    .    .      =
large_string   PAp =      .    p   p   p   p   p   p   p   .    .        .    =    p    .    .    .      =
dictionary     PAp =      .    .   .   .   .   .   .   .   .    .        .    =    p    =    .    .      =
binary         PAp .      .    .   .   .   .   .   .   .   .    .        .    j    =    .    .    .      =
fixed_binary   PAp .      .    .   .   .   .   .   .   .   .    .        .    j    =    .    .    .      =
uuid           PAp t      .    .   .   .   .   .   .   .   .    .        t    t    .    .    .    .      t
date32         PAp t      .    .   .   .   .   .   .   .   =    .        .    t    .    .    .    .      =
date64         PAp t      .    .   .   .   .   .   .   .   =    .        .    t    .    .    .    .      =
time           PAp t      .    .   .   .   .   .   .   .   .    .        .    t    .    .    .    .      =
time_ns        P   =      .    .   .   .   .   .   .   .   .    .        .    =    .    .    .    .      =
time_ns        Ap  .      .    .   .   .   .   .   .   .   .    .        .    .    .    .    .    .      .
local          PAp t      .    .   .   .   .   .   .   .   .    .        .    t    .    .    .    .      =
zoned_ms       PAp t      .    .   .   .   .   .   .   .   .    =        .    t    .    .    .    .      =
zoned_us       PAp t      .    .   .   .   .   .   .   .   .    =        .    t    .    .    .    .      =
zoned_ns       PAp t      .    .   .   .   .   .   .   .   .    .        .    t    .    .    .    .      =
duration       P   .      .    .   =   .   =   .   =   =   .    e        .    =    .    .    .    .      =
duration       Ap  t      .    .   .   .   .   .   .   .   .    .        .    t    .    .    .    .      =
duration_ns    P   .      .    =   =   =   =   .   =   =   .    e        .    =    .    .    .    .      =
duration_ns    Ap  t      .    .   .   .   .   .   .   .   .    .        .    t    .    .    .    .      =
integers       PAp .      .    .   .   .   .   .   .   .   .    .        .    =    .    .    =    f      =
floats         PAp .      .    .   .   .   .   .   .   .   .    .        .    =    .    .    .    =      =
list_with_null PAp .      .    .   .   .   .   .   .   .   .    .        .    =    .    .    .    .      .
struct         PAp .      .    .   .   .   .   .   .   .   .    .        .    =    .    .    .    .      .
map            PAp .      .    .   .   .   .   .   .   .   .    .        .    j    .    .    .    .      .
null           PAp =      =    =   =   =   =   =   =   =   =    =        =    =    =    =    =    =      =
"""  # noqa: E501
PROPERTIES = {
    **{name: name for name in ("String", "Bool", "I32", "I64", "U32", "U64", "F32", "F64")},
    "Dec": "Decimal(38,10)",
    **{name: name for name in ("Date", "DateTime", "Uuid", "Json", "Blob")},
    "enum": "enum(tea, cup)",
    "list": "[I64]",
    "Vector": "Vector(2)",
}
NOON = datetime(2026, 7, 1, 12, 0, 0, 123456)
NANOS = 1_782_907_200_123_456_789
VALUES: dict[str, tuple[Any, Any]] = {
    "bool": (pa.bool_(), True),
    "int8": (pa.int8(), -128),
    "int16": (pa.int16(), -(2**15)),
    "int32": (pa.int32(), 2**31 - 1),
    "int64": (pa.int64(), 2**63 - 1),
    "uint8": (pa.uint8(), 2**8 - 1),
    "uint16": (pa.uint16(), 2**16 - 1),
    "uint32": (pa.uint32(), 2**32 - 1),
    "uint64": (pa.uint64(), 2**64 - 1),
    "float16": (pa.float16(), numpy.float16(0.1)),
    "float32": (pa.float32(), 0.1),
    "float64": (pa.float64(), 0.1 + 0.2),
    "float64_whole": (pa.float64(), 2.0**62),
    "infinity": (pa.float64(), float("inf")),
    "decimal_key": (pa.decimal128(38, 0), Decimal(1_800_000_000_000_000_001)),
    "decimal_huge": (pa.decimal256(50, 0), Decimal(10**40 + 1)),
    "decimal_price": (pa.decimal128(9, 2), Decimal("19.99")),
    "decimal_long": (pa.decimal128(38, 10), Decimal("1234567890.0123456789")),
    "string": (pa.string(), " é "),
    "large_string": (pa.large_string(), "1234"),
    "dictionary": (pa.dictionary(pa.int8(), pa.string()), "tea"),
    "binary": (pa.binary(), b"\0\xff"),
    "fixed_binary": (pa.binary(3), b"\xd7m\xf8"),
    "uuid": (pa.uuid(), UUID(int=2**127 + 5).bytes),
    "date32": (pa.date32(), NOON.date()),
    "date64": (pa.date64(), NOON.date()),
    "time": (pa.time64("us"), NOON.time()),
    "time_ns": (pa.time64("ns"), 1_000_000_001),
    "local": (pa.timestamp("us"), NOON),
    "zoned_ms": (pa.timestamp("ms", "UTC"), NANOS // 10**6),
    "zoned_us": (pa.timestamp("us", "Europe/Berlin"), NANOS // 10**3),
    "zoned_ns": (pa.timestamp("ns", "UTC"), NANOS),
    "duration": (pa.duration("us"), timedelta(1, 2, 3)),
    "duration_ns": (pa.duration("ns"), 1_000_000_001),
    "integers": (pa.list_(pa.int64()), [1, 2**63 - 1]),
    "floats": (pa.list_(pa.float64(), 2), [0.1, 0.5]),
    "list_with_null": (pa.list_(pa.int64()), [2**63 - 1, None]),
    "struct": (pa.struct({"a": pa.int64()}), {"a": 2**63 - 1}),
    "map": (pa.map_(pa.string(), pa.int64()), [("a", 1)]),
    "null": (pa.null(), None),
}
EPOCH = datetime(1970, 1, 1, tzinfo=UTC)


def is_equal(given: Any, found: Any) -> bool:
    return bool(given == found) and isinstance(given, bool) == isinstance(found, bool)


def is_text(given: Any, found: Any) -> bool:
    readers: dict[type, Callable[[str], Any]] = {
        Decimal: Decimal,
        UUID: UUID,
        datetime: pandas.Timestamp,
        date: date.fromisoformat,
        time: time.fromisoformat,
        timedelta: pandas.Timedelta,
    }
    read = next((read for kind, read in readers.items() if isinstance(given, kind)), None)
    return read is not None and isinstance(found, str) and bool(read(found) == given)


def is_parsed(given: Any, found: Any) -> bool:
    if isinstance(found, bytes):
        return isinstance(given, (str, Decimal)) and found == base64.b64decode(f"{given}==")
    is_number = isinstance(found, (int, float, Decimal))
    return isinstance(given, str) and is_number and Decimal(given) == found


def is_since_1970(given: Any, found: Any) -> bool:
    if isinstance(found, datetime):
        return isinstance(given, int) and found == EPOCH + timedelta(milliseconds=given)
    return isinstance(given, int) and found == EPOCH.date() + timedelta(min(given, 10**6))


def is_nearest(given: Any, found: Any) -> bool:
    has_float = any(isinstance(each, (float, list)) for each in (given, found))
    if not (has_float and is_numeric(given) and is_numeric(found)):
        return False
    return bool(numpy.array_equal(numpy.float64(given), numpy.float64(found)))


def is_numeric(value: Any) -> bool:
    elements = value if isinstance(value, list) else [value]
    return all(isinstance(each, (int, float, Decimal)) for each in elements)


def is_json(given: Any, found: Any) -> bool:
    if isinstance(given, bytes):
        return bool(found == {"$bytes": base64.b64encode(given).decode()})
    is_map = isinstance(given, list) and isinstance(given[0], tuple)
    return is_map and found in (dict(given), list(map(list, given)))


#: By their letters, with their names in the guide.
CONVERSIONS: dict[str, tuple[str, Callable[[Any, Any], bool]]] = {
    "t": ("to text", is_text),
    "p": ("from text", is_parsed),
    "e": ("since 1970", is_since_1970),
    "f": ("nearest float", is_nearest),
    "j": ("to JSON", is_json),
}


def verdict(name: str, source: str, found: Any, type: str = "") -> str:
    given = oracle(name, source)
    if is_equal(given, found):
        return "="
    if type in ("F32", "Vector") or name in ("float16", "float32"):
        given, found = (
            numpy.float32(each).tolist() if is_numeric(each) else each for each in (given, found)
        )
    for letter, (_, is_it) in CONVERSIONS.items():
        if is_it(given, found):
            return letter
    print(f"{name} of {source}: {given!r} has become {found!r}")
    return "?"


def oracle(name: str, source: str) -> Any:
    column = array(name)
    if source == "P" and pa.types.is_duration(column.type):
        column = column.cast(pa.int64())  # Parquet has no durations
    if name == "time_ns":
        column = column.cast(pa.string())  # the times of Python would hide a loss
    return column[0].as_py()


def frame(table: Any, source: str) -> Any:
    return table if source == "A" else table.to_pandas(integer_object_nulls=True)


def is_sent(name: str, source: str) -> bool:
    """The client refuses some values itself, and pandas cannot have one."""
    try:
        if source != "P":
            write_load("type", "T", frame(pa.table({"v": array(name)}), source), io.BytesIO())
    except (hedgerow.InvalidRequestError, pa.ArrowInvalid):
        return False
    return True


def array(name: str) -> Any:
    kind, value = VALUES[name]
    return pa.array([value], kind)


def load(graph: hedgerow.Graph, source: str, tables: dict[str, dict[str, Any]]) -> None:
    arrow = {name: pa.table({"id": [1], **columns}) for name, columns in tables.items()}
    if source != "P":
        graph.load({name: frame(each, source) for name, each in arrow.items()})
        return
    files: list[Any] = [(f"{name}.parquet", io.BytesIO()) for name in arrow]
    for table, (_, file) in zip(arrow.values(), files, strict=True):
        pyarrow.parquet.write_table(table, file)
    fields = {"node": [f"{name}={name}.parquet" for name in arrow]}
    graph._transport.json(Call("POST", f"/v1/graphs/{graph.name}/load", fields=fields, files=files))


def typed(db: hedgerow.Client, source: str) -> dict[str, list[str]]:
    """One load is refused with all its problems, and the next one has the other values."""
    sent = [name for name in VALUES if is_sent(name, source)]
    columns = {f"T_{name}": {f"{name}_{each}": array(name) for each in PROPERTIES} for name in sent}
    schema = "\n".join(
        f"node T_{name} {{ id: I64 @key "
        + " ".join(f"{name}_{each}: {type}?" for each, type in PROPERTIES.items())
        + " }"
        for name in VALUES
    )
    graph = db.create_graph(f"types-{'PAp'.index(source)}", schema)
    refused = {f"{name}_{each}" for name in VALUES if name not in sent for each in PROPERTIES}
    try:
        load(graph, source, columns)
    except hedgerow.InvalidDataError as error:
        refused |= {each.problem.partition(":")[0] for each in error.violations}
    for own in columns.values():
        for column in refused & set(own):
            del own[column]
    load(graph, source, columns)
    found = {
        name: value
        for each in graph.query("MATCH (n) RETURN properties(n) AS p").column("p")
        for name, value in each.items()
    }
    return {
        name: [
            "."
            if f"{name}_{each}" in refused
            else verdict(name, source, found.get(f"{name}_{each}"), each)
            for each in PROPERTIES
        ]
        for name in VALUES
    }


def untyped(db: hedgerow.Client, source: str) -> dict[str, str]:
    """The values that the table calls refused are loaded one by one, and the others together."""
    graph = db.create_graph(f"types-open-{'PAp'.index(source)}")
    lines = [line.split() for line in TABLE.strip().splitlines()]
    alone = [line[0] for line in lines if source in line[1] and line[-1] == "."]
    verdicts = {}
    for number, names in enumerate([[n for n in VALUES if n not in alone], *([n] for n in alone)]):
        try:
            load(graph, source, {f"T{number}": {name: array(name) for name in names}})
        except (hedgerow.InvalidDataError, hedgerow.InvalidRequestError, pa.ArrowInvalid):
            verdicts |= dict.fromkeys(names, ".")
            continue
        for name in names:
            # A column of a result has nanoseconds, unlike the times of Python.
            result = graph.query(f"MATCH (n:T{number}) RETURN n.`{name}` AS v")
            found = result.scalar()
            if isinstance(found, datetime):
                found = result.to_arrow()["v"][0].as_py()
            elif name == "time_ns":
                found = graph.query(f"MATCH (n:T{number}) RETURN toString(n.time_ns)").scalar()
            elif isinstance(found, hedgerow.Duration):
                found = pandas.Timedelta(str(found))
            verdicts[name] = verdict(name, source, found)
    return verdicts


def main(data: str) -> None:
    with hedgerow.connect(data=data) as db:
        cells = {source: typed(db, source) for source in "PAp"}
        open_cells = {source: untyped(db, source) for source in "PAp"}
    titles = [*PROPERTIES, "open"]
    lines = [f"{'value':15}in  " + " ".join(titles)]
    for name in VALUES:
        sources: dict[tuple[str, ...], str] = {}
        for source in "PAp":
            row = (*cells[source][name], open_cells[source][name])
            sources[row] = sources.get(row, "") + source
        for row, these in sources.items():
            marks = (f"{mark:{len(title)}}" for mark, title in zip(row, titles, strict=True))
            lines.append(f"{name:15}{these:4}{' '.join(marks)}".rstrip())
    assert lines == TABLE.strip().splitlines(), "the table is now\n" + "\n".join(lines)
    guide = (Path(__file__).parents[3] / "docs/reference/imports.md").read_text()
    for title, _ in CONVERSIONS.values():
        assert f"| {title} |" in guide, f"the guide does not name the conversion '{title}'"


main(sys.argv[1])
