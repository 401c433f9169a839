import itertools
import os
import select
import socket
import socketserver
import threading
from urllib.parse import urlsplit

import pytest
from conftest import PROGRAM
from samples import two_kinds

import trainyard
from trainyard import local


@pytest.fixture
def unreliable_address(cluster):
    """Passes requests on to the master, but loses every second answer to a run's requests."""
    master = urlsplit(local.find()[0])
    losses = itertools.cycle([True, False])

    class Relay(socketserver.BaseRequestHandler):
        def handle(self):
            with socket.create_connection((master.hostname, master.port)) as upstream:
                lose = False
                while True:
                    source = select.select([self.request, upstream], [], [])[0][0]
                    data = source.recv(65536)
                    if not data or (source is upstream and lose):
                        return
                    if data.startswith((b"POST /send_task", b"GET /api/v1/runs")):
                        lose = next(losses)
                    own = f"127.0.0.1:{server.server_address[1]}".encode()
                    target = self.request if source is upstream else upstream
                    target.sendall(data.replace(own, master.netloc.encode()))

    with socketserver.ThreadingTCPServer(("127.0.0.1", 0), Relay) as server:
        threading.Thread(target=server.serve_forever).start()
        yield f"127.0.0.1:{server.server_address[1]}"
        server.shutdown()


@pytest.mark.filterwarnings("ignore::trainyard.DataWarning")
def test_training_survives_broken_connections(cluster, unreliable_address):
    with trainyard.connect(unreliable_address, local.find()[1].read_text().strip()) as remote:
        model = remote.train(two_kinds("a", "b"), label="kind", name="unreliable", folds=1)

    assert list(cluster.runs(q="unreliable").run_id) == [model.name]


def test_a_wrong_token_is_refused(cluster):
    with pytest.raises(trainyard.TrainyardError) as refusal:
        trainyard.connect(local.find()[0], "wrong").runs()

    assert refusal.value.code == "UNAUTHORIZED"


def test_a_proxy_does_not_get_requests_for_this_computer(cluster, monkeypatch):
    with socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))
        monkeypatch.setenv("http_proxy", f"http://127.0.0.1:{closed.getsockname()[1]}")
        monkeypatch.setenv("no_proxy", "")

        assert trainyard.connect().runs(q="no such run").empty


def test_without_the_command_it_says_how_to_start(monkeypatch, tmp_path):
    monkeypatch.setenv("TRAINYARD_HOME", str(tmp_path))
    monkeypatch.setenv("PATH", str(tmp_path))
    monkeypatch.setattr(local, "__file__", str(tmp_path / "local.py"))

    with pytest.raises(trainyard.TrainyardError, match="start it with `trainyard start`"):
        trainyard.connect()


def test_windows_finds_the_script_on_the_path_or_in_the_package(monkeypatch, tmp_path):
    monkeypatch.setattr(local, "_is_windows", lambda: True)
    monkeypatch.setenv("PATH", str(tmp_path / "bin"))
    monkeypatch.setenv("LOCALAPPDATA", str(tmp_path))
    for folder in (tmp_path / "Programs/Trainyard/app/bin", tmp_path / "bin"):
        folder.mkdir(parents=True)
        (folder / "trainyard").touch(0o755)
        (folder / "trainyard.cmd").touch()

        assert local._command() == str(folder / "trainyard.cmd")


def test_a_new_home_starts_the_embedded_mode(command, monkeypatch, tmp_path):
    monkeypatch.setenv("TRAINYARD_HOME", str(tmp_path))
    monkeypatch.setenv("TRAINYARD_PORTS", "any")
    monkeypatch.setenv("PATH", f"{PROGRAM.parent}{os.pathsep}{os.environ['PATH']}")
    monkeypatch.delenv("TRAINYARD_CLUSTER", raising=False)
    try:
        with trainyard.connect() as started:
            assert started.runs().empty
        assert "The embedded mode is running" in command("status")
        monkeypatch.setenv("TRAINYARD_CLUSTER", "embedded")
        assert not local.runs_other_mode()
        monkeypatch.setenv("TRAINYARD_CLUSTER", "box")
        assert local.runs_other_mode()
    finally:
        command("down")


def test_a_failed_start_says_why(monkeypatch, tmp_path):
    monkeypatch.setenv("TRAINYARD_HOME", str(tmp_path))
    monkeypatch.setenv("TRAINYARD_PORTS", "master")
    monkeypatch.setenv("PATH", f"{PROGRAM.parent}{os.pathsep}{os.environ['PATH']}")

    with pytest.raises(trainyard.TrainyardError, match="NAME=PORT"):
        trainyard.connect()


def test_the_cluster_in_containers_is_found(monkeypatch, tmp_path):
    (tmp_path / "secrets").mkdir()
    (tmp_path / "secrets/cluster.json").write_text('{"master": "http://127.0.0.1:5001"}')
    monkeypatch.setenv("TRAINYARD_CLUSTER", "compose")
    monkeypatch.setenv("TRAINYARD_COMPOSE_DIR", str(tmp_path))

    assert local.find() == ("http://127.0.0.1:5001", tmp_path / "secrets/token")


def test_a_joined_computer_uses_the_cluster_that_it_has_joined(monkeypatch, tmp_path):
    (tmp_path / "joined/box-joined").mkdir(parents=True)
    (tmp_path / "joined/box-joined/joined.json").touch()
    (tmp_path / "joined/cluster.json").write_text('{"master": "http://127.0.0.1:5002"}')
    monkeypatch.setenv("TRAINYARD_HOME", str(tmp_path))

    assert local.find() == ("http://127.0.0.1:5002", tmp_path / "joined/token")


def test_the_owner_of_the_port_is_checked_before_each_connection(cluster, monkeypatch):
    def refuse(*_):
        raise trainyard.TrainyardError("FORBIDDEN_PORT", "another user")

    with trainyard.connect() as connected:
        monkeypatch.setattr(local, "check_owner", refuse)
        assert connected.runs(q="no such run").empty

    with pytest.raises(trainyard.TrainyardError, match="another user"):
        connected.runs()


def test_another_users_port_does_not_get_the_token(tmp_path):
    row = "0: 0100007F:{:04X} 00000000:0000 0A 00000000:00000000 00:00000000 00000000 {} 0 1\n"
    rows = row.format(5000, os.getuid()) + row.format(5001, os.getuid() + 1)
    (tmp_path / "tcp").write_text("header\n" + rows)

    local.check_owner("http://127.0.0.1:5000", tmp_path, tmp_path)
    with pytest.raises(trainyard.TrainyardError, match="another user"):
        local.check_owner("http://127.0.0.1:5001", tmp_path, tmp_path)
