from pathlib import Path

import pytest

import verdict


def test_reports_medians_without_the_warm_up(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    own = iter([99.0, 30.0, 4.0, 10.0, 6.0, 12.0, 20.0])
    peer = iter([99.0, 4.0, 1.0, 3.0, 9.0, 8.0, 3.0])
    monkeypatch.setattr(verdict, "trainyard", lambda *_: "")
    monkeypatch.setattr(verdict, "trainyard_seconds", lambda _: next(own))
    monkeypatch.setattr(verdict, "peer_seconds", lambda _: next(peer))

    assert verdict.measure(tmp_path) == {
        "stopped to the verdict: s": 12,
        "stopped: CatBoost's process: s": 4,
        "stopped: time / CatBoost's": 3,
        "running to the verdict: s": 6,
        "running: CatBoost's process: s": 3,
        "running: time / CatBoost's": 2,
    }


def test_the_peer_fits_the_same_tables_while_trainyard_is_stopped(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    calls: list[tuple[str, object]] = []
    for name in ("trainyard", "trainyard_seconds", "peer_seconds"):
        monkeypatch.setattr(verdict, name, lambda what, name=name: calls.append((name, what)))

    verdict.take_turn(tmp_path)

    first, second = calls[1][1], calls[2][1]
    assert first != second
    assert calls == [
        ("trainyard", "down"),
        ("peer_seconds", first),
        ("peer_seconds", second),
        ("trainyard_seconds", first),
        ("trainyard_seconds", second),
    ]
