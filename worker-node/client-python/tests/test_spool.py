"""The way from `log` to the master, against one that misbehaves."""

import json
import random
import sys
import tempfile
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from types import SimpleNamespace

import pytest
import scripts

import trainyard
from trainyard import version
from trainyard.rest import Rest
from trainyard.tracking import recorder, start, values
from trainyard.tracking.spool import Spool


class Master(BaseHTTPRequestHandler):
    """Stores batches as the master does. `server.faults` are the statuses of the next reports."""

    def do_POST(self):
        server = self.server
        body = self.rfile.read(int(self.headers["Content-Length"]))
        server.largest = max(server.largest, len(body))
        server.routes.add(self.path)
        request = json.loads(body, parse_constant=pytest.fail)
        status = server.faults.pop(0) if server.faults and request.get("batches") else 200
        # A 502 loses the answer, and a 206 stands for the rate limit.
        for batch in request.get("batches", [])[: {200: None, 502: None, 206: 1}.get(status, 0)]:
            server.batches.setdefault(batch["sequence"], batch)
        receipt = {"runId": "r", "sequence": max(server.batches, default=0)} | server.extra
        self.send_response(status)
        self.end_headers()
        self.wfile.write(json.dumps(receipt).encode())

    def do_HEAD(self):
        self.send_response(200)
        self.end_headers()

    def end_headers(self):
        self.send_header(version.HEADER, version.VERSION)
        super().end_headers()

    def log_message(self, *_):
        pass


@pytest.fixture
def master(monkeypatch, tmp_path):
    monkeypatch.setattr("trainyard.tracking.delivery._PAUSE_SECONDS", 0.005)
    monkeypatch.setattr(recorder, "_INTERVAL_SECONDS", 0.005)
    with ThreadingHTTPServer(("127.0.0.1", 0), Master) as server:
        vars(server).update(faults=[], batches={}, routes=set(), largest=0, extra={})
        located = (f"http://127.0.0.1:{server.server_port}", "token")
        monkeypatch.setattr(start, "destination", lambda *_: (Rest(lambda: located, 0), "cluster"))
        monkeypatch.setenv("TRAINYARD_HOME", str(tmp_path / "home"))
        threading.Thread(target=server.serve_forever, args=[0.01]).start()
        yield server
        server.shutdown()


def plant(run, segment):
    part = run._outlet._spool.folder / "planted"
    part.write_bytes(segment)
    part.replace(part.with_name(f"{1:012}.batches"))


def steps(master):
    return [point["step"] for batch in master.batches.values() for point in batch.get("points", ())]


@pytest.mark.parametrize("seed", range(3))
def test_each_point_arrives_once_and_in_order(master, seed):
    noise = random.Random(seed)
    master.faults += noise.choices([200, 206, 206, 429, 502, 503], k=8)

    with trainyard.init() as run:
        for _ in range(3000):
            run.log({"é" * noise.randrange(1, 250): noise.random()})

    assert steps(master) == list(range(3000))
    assert master.largest <= 1_000_000
    assert max(len(json.dumps(b, separators=",:")) for b in master.batches.values()) <= 400_000
    assert master.routes == {f"/api/v1/{r}" for r in ("scripts", "runs/r/batches", "runs/r/end")}


def test_only_the_refused_batch_of_a_report_is_lost(master, capsys):
    master.faults += [400, 200, 400]

    with trainyard.init() as run:
        plant(
            run, b"".join(b'{"sequence":%d,"points":[{"step":%d}]}\n' % (n, n) for n in (1, 2, 3))
        )

    assert steps(master) == [1, 3]
    assert "A report is left out" in capsys.readouterr().err


def test_findings_are_said_once_and_probes_have_batches_of_their_own(master, capsys, monkeypatch):
    def watcher(_model, _optimizer, report, _earlier):
        return SimpleNamespace(close=lambda: report({"gradient": float("nan")}, {"a": 1}))

    monkeypatch.setitem(sys.modules, "trainyard.watch", SimpleNamespace(Watcher=watcher))
    monkeypatch.setitem(sys.modules, "torch.nn", SimpleNamespace(Module=object))
    master.extra = {"findings": [{"code": "DEAD_UNITS", "text": "Units are dead."}]}

    with trainyard.init() as run:
        run.watch(object())
        run.log({"loss": 1})

    assert master.batches[2] == {"sequence": 2, "network": {"gradient": "NaN"}, "probe": {"a": 1}}
    assert capsys.readouterr().err.count("Units are dead.") == 1


def test_a_full_disk_keeps_a_bounded_number_of_points(master, capsys, monkeypatch):
    def full(_spool, _fields):
        raise OSError("No space left on device")

    monkeypatch.setattr(recorder, "_MOST_WAITING", 5)
    with trainyard.init() as run, monkeypatch.context() as disk:
        disk.setattr(Spool, "append", full)
        run.log({"loss": 1})
        scripts.until(lambda: run._recorder._failing)
        for _ in range(20):
            run.log({"loss": 1})

    assert steps(master) == list(range(6))
    assert "some are left out" in capsys.readouterr().err


def test_a_flood_of_points_waits_for_the_writing(master, monkeypatch):
    monkeypatch.setattr(recorder, "_MOST_WAITING", 50)

    with trainyard.init() as run:
        for _ in range(2000):
            run.log({"loss": 1})

    assert steps(master) == list(range(2000))


def test_a_disk_that_gets_room_at_the_end_loses_nothing(master, capsys, monkeypatch):
    append, refusals = Spool.append, [OSError("No space left on device")] * 5

    def crowded(spool, fields):
        if refusals:
            raise refusals.pop()
        append(spool, fields)

    monkeypatch.setattr(Spool, "append", crowded)
    with trainyard.init() as run:
        run.log({"loss": 1})

    assert steps(master) == [0]
    assert "lacks" not in capsys.readouterr().err


def test_only_the_temporary_spools_of_dead_scripts_are_removed(master, tmp_path, monkeypatch):
    monkeypatch.setattr(tempfile, "tempdir", str(tmp_path))
    monkeypatch.setenv("TMPDIR", str(tmp_path))
    other = tmp_path / "trainyard-notes"
    other.mkdir()
    for name in ("lock", "begin.json"):
        (other / name).touch()
    source = "print(trainyard.init()._outlet._spool.folder, flush=True); input()"
    # A script that cannot write into Trainyard's folder uses the temporary one.
    with scripts.start(tmp_path, source, TRAINYARD_HOME=str(other / "lock")) as script:
        spool = tmp_path / script.stdout.readline().strip()
        trainyard.init().finish()
        assert spool.exists()
        script.kill()

    trainyard.init().finish()

    assert list(tmp_path.glob("trainyard-*")) == [other]


def test_watch_never_raises(master, capsys, monkeypatch):
    monkeypatch.setitem(sys.modules, "torch.nn", SimpleNamespace(Module=dict))
    monkeypatch.setitem(sys.modules, "trainyard.watch", None)

    with trainyard.init() as run:
        run.watch({})
        run.watch([])

    said = capsys.readouterr().err
    assert (said.count("The model is not watched"), said.count("not list")) == (2, 1)


class Unprintable:
    def __str__(self):
        raise RuntimeError("no text")


class Defaults:
    lr = 0.1

    def describe(self):
        pass


class Chosen(Defaults):
    def __init__(self):
        self.depth, self._cache = 2, {}


CIRCLE = {"lr": 1}
CIRCLE["self"] = CIRCLE


@pytest.mark.parametrize(
    ("config", "kept", "notice"),
    [
        ({"a.b": 1, "a": {"b": 2}}, {"a.b": "1", "duplicate.a.b": "2"}, 'the name "a.b"'),
        ({1: "x", "1": "y"}, {"1": "x", "duplicate.1": "y"}, 'the name "1"'),
        (CIRCLE, {"lr": "1"}, '"self" is left out'),
        ({"odd": Unprintable(), "lr": 1}, {"lr": "1"}, '"odd" is left out'),
        (SimpleNamespace(net=SimpleNamespace(depth=2)), {"net.depth": "2"}, None),
        (Defaults, {"lr": "0.1"}, None),
        (Chosen(), {"lr": "0.1", "depth": "2"}, None),
        ("config.yaml", {}, "config needs a dict"),
    ],
)
def test_a_setting_is_kept_or_named(master, capsys, config, kept, notice):
    with trainyard.init(config=config, tags=7) as run:
        run.log({"loss": 1})

    said = capsys.readouterr().err
    assert (master.batches[1].get("config", {}), steps(master)) == (kept, [0])
    assert notice in said if notice else said == "Trainyard: This is run r.\n"


def test_a_script_goes_on_if_init_fails(capsys):
    with trainyard.init(address="no-token") as run:
        run.log({"loss": 1})

    assert capsys.readouterr().err.splitlines() == [
        "Trainyard: This script goes on without a run:"
        " An address needs a token: `trainyard token` prints it."
    ]


def test_the_last_notice_says_that_there_are_more(master, capsys):
    with trainyard.init() as run:
        run.log({f"list {number}": [1] for number in range(200)})

    assert "further notices" in capsys.readouterr().err.splitlines()[-1]


def test_a_batch_that_was_cut_off_is_not_sent(master):
    with trainyard.init() as run:
        plant(run, b'{"sequence":1,"points":[{"step":4}]}\n{"sequence":2,"poi')

    assert steps(master) == [4]


def test_log_leaves_waiting_for_a_gpu_to_another_thread(monkeypatch):
    calls = []
    event = SimpleNamespace(synchronize=lambda: calls.append("wait"))
    stream = SimpleNamespace(record_event=lambda: event)
    cuda = SimpleNamespace(Event=object, current_stream=lambda _device: stream)
    monkeypatch.setitem(sys.modules, "torch", SimpleNamespace(cuda=cuda))

    def copy(device, non_blocking):
        calls.append((device, non_blocking))
        return SimpleNamespace(item=lambda: 2)

    tensor = SimpleNamespace(is_cpu=False, numel=lambda: 1, device=SimpleNamespace(type="cuda"))
    tensor.detach = lambda: SimpleNamespace(to=copy)

    taken = values.snapshot(tensor)

    assert calls == [("cpu", True)]
    assert (float(taken), calls[1:]) == (2, ["wait"])


def test_a_download_cannot_leave_its_folder(tmp_path):
    master = SimpleNamespace(get=lambda _route: {"script": {"files": [{"name": "../x"}]}})

    with pytest.raises(trainyard.TrainyardError, match="leaves the folder"):
        trainyard.Run(master, "r").download(folder=tmp_path)
