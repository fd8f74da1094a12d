"""Draws the nodes and relationships of a result as SVG, which notebooks show without scripts.

A node is a box with its caption. A stress layout proposes positions, and each box then takes the
nearest free one, so no caption covers another. Points are complex numbers, in pixels.
"""

from __future__ import annotations

import cmath
import heapq
import itertools
import math
import random
import unicodedata
from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from html import escape
from typing import Any

from ._display import cut, plain
from ._networkx import ends, entities, identity
from .values import Node, Relationship, short_name

_ROWS_MAX = 1_000
_NODES_MAX = 200
_EDGES_MAX = 600
_LABELLED_MAX = 30
_CAPTION_MAX = 22
_WIDTH, _LINE, _GAP = 920, 18, 8
# The area of the picture, divided by that of the boxes with their gaps.
_SPACE, _LABELLED_SPACE = 2.2, 7
_ITERATIONS = 20
# More parallel edges move closer together.
_BENDS_MAX = 4


@dataclass(frozen=True)
class _Box:
    at: complex
    width: float

    def covers(self, at: complex, width: float = 0, gap: float = 0) -> bool:
        offset = at - self.at
        reach = (_LINE if width else _LINE / 2) + gap
        return abs(offset.imag) < reach and abs(offset.real) < (self.width + width) / 2 + gap


def svg(rows: Sequence[Any]) -> str:
    """Empty unless an edge connects nodes of the rows. A note if there are too many to read."""
    found = list(entities(rows[:_ROWS_MAX]))
    by_identity = {identity(each): each for each in found if isinstance(each, Node)}
    number = {each: i for i, each in enumerate(by_identity)}
    edges = {
        e.id: e for e in found if isinstance(e, Relationship) and all(n in number for n in ends(e))
    }
    if not edges:
        return ""
    if len(rows) > _ROWS_MAX or len(number) > _NODES_MAX or len(edges) > _EDGES_MAX:
        limits = f"{_NODES_MAX} nodes, {_EDGES_MAX} relationships and {_ROWS_MAX:,} rows"
        return f"<div><small>A drawing has at most {limits}: add a LIMIT.</small></div>"
    nodes = list(by_identity.values())
    pairs = [(number[source], number[target]) for source, target in map(ends, edges.values())]
    captions = [cut(plain(short_name(each)), _CAPTION_MAX) for each in nodes]
    boxes = _placed(_layout(len(nodes), pairs), [_width(each) for each in captions], pairs)
    fills = {name: f"hsl({hue} 70% 86%)" for name, hue in _hues(nodes, 215)}
    strokes = {name: f"hsl({hue} 30% 55%)" for name, hue in _hues(edges.values(), 225)}
    shapes = _arrows(list(edges.values()), pairs, boxes, strokes)
    for node, caption, box in zip(nodes, captions, boxes, strict=True):
        shapes.append(
            f'<g><title>{escape(str(node))}</title><rect x="{box.at.real - box.width / 2:.0f}"'
            f' y="{box.at.imag - _LINE / 2:.0f}" width="{box.width:.0f}" height="{_LINE}" rx="9"'
            f' fill="{fills[node.type]}" stroke="#8888"/>{_text(box.at, caption, "#111")}</g>'
        )
    # for loops and curves
    margin = 60 if len(set(pairs)) < len(pairs) else 45 if len(boxes) <= _LABELLED_MAX else 30
    left = min(each.at.real - each.width / 2 for each in boxes) - margin
    top = min(each.at.imag for each in boxes) - margin
    width = max(each.at.real + each.width / 2 for each in boxes) + margin - left
    height = max(each.at.imag for each in boxes) + margin - top
    legend = [(f"background: {fill}; color: #111", name) for name, fill in fills.items()]
    legend += [(f"color: {stroke}", f"→ {name}") for name, stroke in strokes.items()]
    spans = " ".join(
        f'<span style="{style}; padding: 1px 8px; border-radius: 9px">{escape(plain(text))}</span>'
        for style, text in legend
    )
    return (
        f'<div><svg viewBox="{left:.0f} {top:.0f} {width:.0f} {height:.0f}" width="{width:.0f}"'
        ' style="max-width: 100%; height: auto" role="img" font-family="sans-serif" font-size="11"'
        f' text-anchor="middle" aria-label="{len(nodes)} nodes, {len(edges)} relationships">'
        f"{''.join(shapes)}</svg><div><small>{spans}</small></div></div>"
    )


def _width(text: str) -> float:
    """An estimate, because only the browser has the font."""

    def of(letter: str) -> float:
        if unicodedata.east_asian_width(letter) in "WF" or letter in "MWmw@…":
            return 11
        return 4 if letter in " .,:'()fijlrtI" else 8 if letter.isupper() else 7

    return 12 + sum(map(of, text))


def _hues(typed: Iterable[Node | Relationship], first: int) -> list[tuple[str, int]]:
    """Steps by the golden angle, which keeps any number of hues apart."""
    names = sorted({each.type for each in typed})
    return [(name, (first + 137 * i) % 360) for i, name in enumerate(names)]


def _distances(count: int, pairs: Sequence[tuple[int, int]]) -> list[dict[int, float]]:
    """Dijkstra from each node. The edges of a hub are longer, so its neighbours have room."""
    neighbours: list[set[int]] = [set() for _ in range(count)]
    for source, target in pairs:
        neighbours[source].add(target)
        neighbours[target].add(source)
    distances = []
    for start in range(count):
        known: dict[int, float] = {}
        queue = [(0.0, start)]
        while queue:
            distance, node = heapq.heappop(queue)
            if node not in known:
                known[node] = distance
                for other in neighbours[node] - known.keys():
                    length = math.sqrt(len(neighbours[node] ^ neighbours[other]) + 1)
                    heapq.heappush(queue, (distance + length, other))
        distances.append(known)
    return distances


def _layout(count: int, pairs: Sequence[tuple[int, int]]) -> list[complex]:
    """Zheng, Pawar and Goodman, "Graph Drawing by Stochastic Gradient Descent" (2018).

    Components only repel each other. The longer axis of the result is horizontal.
    """
    distances = _distances(count, pairs)
    longest = max(1.0, *(max(each.values()) for each in distances))
    chance = random.Random(0)
    at = [cmath.rect(math.sqrt(i + 1), 2.4 * i) for i in range(count)]
    terms = [(i, j, distances[i].get(j)) for i, j in itertools.combinations(range(count), 2)]
    chance.shuffle(terms)
    for iteration in range(_ITERATIONS):
        rate = longest**2 * (0.1 / longest**2) ** (iteration / (_ITERATIONS - 1))
        for i, j, distance in terms:
            offset = at[i] - at[j] or 1e-6
            wanted = distance or max(abs(offset), longest / 3 + 1)
            move = min(1, rate / wanted**2) * (1 - wanted / abs(offset)) / 2 * offset
            at[i] -= move
            at[j] += move
    centre = sum(at) / count
    turn = cmath.rect(1, -cmath.phase(sum((each - centre) ** 2 for each in at)) / 2)
    return [(each - centre) * turn for each in at]


def _placed(
    layout: Sequence[complex], widths: Sequence[float], pairs: Sequence[tuple[int, int]]
) -> list[_Box]:
    """Scales the layout, and gives each box the nearest free position, hubs first."""
    space = _LABELLED_SPACE if len(pairs) <= _LABELLED_MAX else _SPACE
    area = sum(each + _GAP for each in widths) * (_LINE + _GAP) * space
    width = min(_WIDTH, 2 * math.sqrt(area) + 100)
    height = area / width
    if height > width:
        layout = [each * 1j for each in layout]
    xs, ys = _spread([each.real for each in layout]), _spread([each.imag for each in layout])
    degrees = Counter(itertools.chain(*pairs))
    boxes: dict[int, _Box] = {}
    for i in sorted(range(len(layout)), key=lambda each: -degrees[each]):
        half = widths[i] / 2
        wanted = complex(half + xs[i] * (width - 2 * half), ys[i] * height)
        spiral = (wanted + cmath.rect(7 * math.sqrt(k), 2.4 * k) for k in itertools.count())
        free = (
            at
            for at in spiral
            if half - 1 <= at.real <= width - half + 1
            and not any(box.covers(at, widths[i], _GAP) for box in boxes.values())
        )
        boxes[i] = _Box(next(free), widths[i])
    return [boxes[i] for i in range(len(layout))]


def _spread(values: Sequence[float]) -> list[float]:
    """From 0 to 1, halfway between a value and its rank, which gives room to crowded parts."""
    low, span = min(values), max(values) - min(values)
    if span < 1e-6:
        return [0.5] * len(values)
    ranks = {value: i / (len(values) - 1) for i, value in enumerate(sorted(values))}
    return [((each - low) / span + ranks[each]) / 2 for each in values]


def _arrows(
    edges: Sequence[Relationship],
    pairs: Sequence[tuple[int, int]],
    boxes: Sequence[_Box],
    strokes: dict[str, str],
) -> list[str]:
    """Curves, so that parallel and opposite edges stay apart, and their types where they fit."""
    shapes, taken = [], list(boxes)
    seen: Counter[tuple[int, int]] = Counter()
    parallel = Counter(pairs)
    for edge, pair in zip(edges, pairs, strict=True):
        seen[pair] += 1
        source, target = (boxes[each] for each in pair)
        bend = 1 + (seen[pair] - 1) * min(1, _BENDS_MAX / parallel[pair])
        if source is target:
            begin, end = source.at - 5 - 4 * bend, source.at + 5 + 4 * bend
            control = source.at - 1j * (34 + 16 * bend)
        else:
            begin, end = source.at, target.at
            control = (begin + end) / 2 + 1j * (end - begin) / abs(end - begin) * (22 * bend - 6)
        curve = [
            (1 - t) ** 2 * begin + 2 * t * (1 - t) * control + t * t * end
            for t in (step / 200 for step in range(201))
        ]
        last = next((i for i in range(200, 0, -1) if not target.covers(curve[i], gap=1)), 200)
        tip, back = curve[last], curve[last - 1] - curve[last]
        left, right = (tip + back / (abs(back) or 1) * complex(7, side) for side in (3, -3))
        stroke = strokes[edge.type]
        shapes.append(
            f'<path d="M{_point(begin)} Q{_point(control)} {_point(end)} M{_point(left)}'
            f' L{_point(tip)} L{_point(right)}" fill="none" stroke="{stroke}" opacity="0.8">'
            f"<title>{escape(str(edge))}</title></path>"
        )
        name = cut(plain(edge.caption or edge.type), _CAPTION_MAX)
        for step in (100, 65, 135) if len(edges) <= _LABELLED_MAX else ():
            label = _Box(curve[step] - 7j, _width(name) * 9 / 11)
            if not any(box.covers(label.at, label.width) for box in taken):
                taken.append(label)
                shapes.append(f'<g font-size="9">{_text(label.at, name, stroke)}</g>')
                break
    return shapes


def _point(at: complex) -> str:
    return f"{at.real:.1f},{at.imag:.1f}"


def _text(at: complex, text: str, fill: str) -> str:
    return f'<text x="{at.real:.0f}" y="{at.imag + 4:.0f}" fill="{fill}">{escape(text)}</text>'
