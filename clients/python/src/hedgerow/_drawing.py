"""Draws the nodes and edges of a result as SVG, which notebooks show without scripts."""

from __future__ import annotations

import cmath
import zlib
from collections.abc import Hashable, Sequence
from html import escape
from typing import Any

from ._networkx import ends, entities, identity
from .values import Edge, Node

_ROWS_MAX = 1_000
_NODES_MAX = 100
_EDGES_MAX = 300
_LABELLED_MAX = 30
_WIDTH, _HEIGHT, _MARGIN, _RADIUS = 720, 420, 80, 9


def svg(rows: Sequence[Any]) -> str:
    """Empty unless an edge connects nodes of the rows, or if there are too many to be legible."""
    found = list(entities(rows)) if len(rows) <= _ROWS_MAX else []
    nodes = {identity(each): each for each in found if isinstance(each, Node)}
    edges = {e.id: e for e in found if isinstance(e, Edge) and all(n in nodes for n in ends(e))}
    if not 0 < len(edges) <= _EDGES_MAX or len(nodes) > _NODES_MAX:
        return ""
    at = _layout(list(nodes), [ends(each) for each in edges.values()])
    shapes = [_arrow(each, *(at[end] for end in ends(each))) for each in edges.values()]
    for edge in edges.values() if len(edges) <= _LABELLED_MAX else ():
        middle = sum(at[end] for end in ends(edge)) / 2
        place = f'x="{middle.real:.0f}" y="{middle.imag - 3:.0f}"'
        shapes.append(f'<text {place} fill="#888" font-size="9">{escape(edge.type[:24])}</text>')
    shapes += [_circle(node, at[name]) for name, node in nodes.items()]
    return (
        f'<svg viewBox="0 0 {_WIDTH} {_HEIGHT}" width="{_WIDTH}" style="max-width: 100%" role="img"'
        f' font-size="11" text-anchor="middle" aria-label="{len(nodes)} nodes, {len(edges)} edges">'
        f"{''.join(shapes)}</svg>"
    )


def _layout(
    nodes: list[Hashable], edges: list[tuple[Hashable, Hashable]]
) -> dict[Hashable, complex]:
    """Fruchterman and Reingold (1991) from a spiral, with gravity, scaled to the picture."""
    at = {node: cmath.rect((i + 1) ** 0.5, 2.4 * i) for i, node in enumerate(nodes)}
    for step in range(60, 0, -1):
        force = {
            node: sum(1 / (own - other).conjugate() for other in at.values() if other != own)
            - 0.3 * own
            for node, own in at.items()
        }
        for source, target in edges:
            pull = (at[target] - at[source]) * abs(at[target] - at[source])
            force[source] += pull
            force[target] -= pull
        for node, each in force.items():
            at[node] += each * min(0.3, step / 60 / (abs(each) or 1))

    def scaled(values: list[float], size: int) -> list[float]:
        low, span = min(values), max(values) - min(values)
        return [
            _MARGIN + (size - 2 * _MARGIN) * ((v - low) / span if span else 0.5) for v in values
        ]

    xs = scaled([each.real for each in at.values()], _WIDTH)
    ys = scaled([each.imag for each in at.values()], _HEIGHT)
    return dict(zip(at, map(complex, xs, ys), strict=True))


def _arrow(edge: Edge, begin: complex, end: complex) -> str:
    def point(at: complex) -> str:
        return f"{at.real:.0f},{at.imag:.0f}"

    if begin == end:
        path = f"M{point(end)} c-35,-40 35,-40 0,0"
    else:
        unit = (end - begin) / abs(end - begin)
        tip = end - _RADIUS * unit
        left, right = (point(tip - unit * complex(8, side)) for side in (3, -3))
        path = f"M{point(begin)} L{point(tip)} M{left} L{point(tip)} L{right}"
    return f'<path d="{path}" fill="none" stroke="#999"><title>{escape(edge.type)}</title></path>'


def _circle(node: Node, at: complex) -> str:
    hue = zlib.crc32(node.type.encode()) % 360
    name = str(node.key) if node.caption is None else node.caption
    shown = name if len(name) <= 24 else name[:23] + "…"
    return (
        f'<g transform="translate({at.real:.0f} {at.imag:.0f})"><title>{escape(node.type)}</title>'
        f'<circle r="{_RADIUS}" fill="hsl({hue} 55% 55%)"/>'
        f'<text y="22" fill="currentColor">{escape(shown)}</text></g>'
    )
