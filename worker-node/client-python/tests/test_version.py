"""The package and a cluster of another version."""

import os
import subprocess
import sys
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import pytest

import trainyard
from trainyard.version import HEADER, VERSION


class Master(BaseHTTPRequestHandler):
    """Accepts everything, as releases up to 0.7.0 do whatever the client's version."""

    def do_HEAD(self):
        self.server.requests.add((self.command, self.headers[HEADER]))
        self.send_response(200)
        self.send_header("Content-Type", "application/json")
        if self.server.version:
            self.send_header(HEADER, self.server.version)
        self.end_headers()

    def do_POST(self):
        self.do_HEAD()

    def log_message(self, *_):
        pass


@pytest.fixture(
    params=[
        (None, f"has 0.7.0 or earlier; update the cluster to {VERSION}"),
        ("99.0.0", "has 99.0.0; update the package to 99.0.0."),
    ]
)
def master(request):
    with ThreadingHTTPServer(("127.0.0.1", 0), Master) as server:
        server.version, server.sentence = request.param
        server.requests = set()
        server.address = f"127.0.0.1:{server.server_port}"
        threading.Thread(target=server.serve_forever, args=[0.01]).start()
        yield server
        server.shutdown()


def test_connect_says_what_to_update(master):
    with pytest.raises(trainyard.TrainyardError) as refusal:
        trainyard.connect(master.address, "token")

    assert refusal.value.code == "UPGRADE_NEEDED"
    assert master.sentence in refusal.value.detail


def test_a_script_is_warned_and_keeps_its_points(master, tmp_path):
    script = f"""
import trainyard
with trainyard.init(address="{master.address}", token="token") as run:
    run.log({{"kept": 0.25}})
print("went on")
"""
    ended = subprocess.run(
        [sys.executable, "-c", script],
        env=os.environ | {"TRAINYARD_HOME": str(tmp_path)},
        capture_output=True,
        text=True,
        check=True,
        timeout=120,
    )

    assert ended.stdout == "went on\n"
    assert ended.stderr.count(master.sentence) == 1
    assert any("kept" in file.read_text() for file in tmp_path.glob("spool/*/*/*.batches"))
    assert master.requests == {("HEAD", VERSION)}
