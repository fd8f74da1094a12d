"""Cells, tiers and tenants."""

from __future__ import annotations

import subprocess
from collections.abc import Callable
from pathlib import Path

import pytest
from conftest import DISTRIBUTION, Server

import hedgerow

pytestmark = pytest.mark.long


def test_operator_adds_fills_drains_and_removes_a_cell(tmp_path: Path) -> None:
    for name in ("control", "east"):
        (tmp_path / name).mkdir()
    servers = [Server(tmp_path / "control")]
    try:
        with servers[0].connect() as db:
            fleet = db.fleet
            assert fleet.set_tier("small", slots=5) in fleet.tiers()
            token = str(fleet.create_cell("east").token)
            servers.append(Server(tmp_path / "east", "--cell-token", token, "--zone", "eu"))
            assert fleet.explain("shop", zone="eu").chosen == "east"
            shop = db.create_graph("shop", "node Item { id: I64 @key }", zone="eu")
            assert fleet.graphs_in("east") == [fleet.placement("shop")]
            assert db.import_frames("shop", {"items": [{"id": 1}]}).review

            assert fleet.maintain("east", 60).maintained_until is not None
            assert fleet.maintain("east", 0).maintained_until is None
            assert fleet.set_tier("gold", tenants=["default"]).tenants == ("default",)
            assert fleet.cordon("control").state == "cordoned"
            with pytest.raises(hedgerow.HedgerowError, match="cannot be drained"):
                fleet.drain("east", dry_run=True)
            fleet.uncordon("control")
            assert [each.graphs for each in fleet.drain("east", dry_run=True)] == [1]
            fleet.drain("east").wait()
            fleet.rebalance().wait()
            fleet.reconcile(dry_run=True).wait()
            assert fleet.remove_cell("east").state == "removed"
            assert [each.graphs for each in fleet.cells()] == [1]
            assert shop.info().name == "shop"

            assert fleet.create_tenant("acme").token != fleet.tenant_token("acme")
            assert [each.name for each in fleet.tenants()] == ["acme", "default"]
    finally:
        for each in servers:
            each.kill()


def test_requests_for_volumes_are_understood_and_need_a_provider(db: hedgerow.Client) -> None:
    fleet = db.fleet
    instance, volume = "in_" + "0" * 26, "vo_" + "0" * 26
    assert fleet.provider().name == "none"
    requests: list[Callable[[], object]] = [
        lambda: fleet.replace_instance(instance, spare=instance),
        lambda: fleet.create_volume(instance, 1),
        lambda: fleet.grow_volume(volume, 2),
        lambda: fleet.snapshot_volume(volume, "a"),
        lambda: fleet.delete_snapshot(volume, "a"),
    ]
    for request in requests:
        with pytest.raises(hedgerow.HedgerowError, match="no volume provider"):
            request()


def test_operator_upgrades_a_cluster_and_rotates_a_key(tmp_path: Path) -> None:
    flags = ["--data", str(tmp_path / "data"), "--cluster-address", "127.0.0.1:0"]
    subprocess.run([str(DISTRIBUTION / "bin/hedgerow"), "cluster", "init", *flags], check=True)
    server = Server(tmp_path)
    try:
        with server.connect() as db:
            cluster = db.fleet.cluster()
            (member,) = cluster.members
            assert db.fleet.upgrade_cluster().format == cluster.format
            first = db.fleet.rotate_key(member.id)
            assert db.fleet.rotate_key(member.id) == first + 1
    finally:
        server.kill()
