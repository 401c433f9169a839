"""Thirty scripts log while the master is killed. `--running` tests a cluster in the same way."""

import json
import os
import signal
import threading
import time
import uuid
from concurrent.futures import ThreadPoolExecutor

import httpx
import scripts
from scripts import logged, until

from trainyard import local

SCRIPTS, RATE, SECONDS = 30, 100, 12
TAG = uuid.uuid4().hex
SOURCE = f"""
    import multiprocessing, time

    def train(number):
        with trainyard.init(f"{TAG}-{{number}}", tags=["{TAG}"], patience=180) as run:
            sys.stdin = open(0, closefd=False)
            sys.stdin.read()
            start = time.monotonic()
            for step in range({RATE * SECONDS}):
                time.sleep(max(0, start + step / {RATE} - time.monotonic()))
                run.log({{"loss": number + step / 4096}}, step)

    # Forking saves starting Python and importing the client for each script.
    for number in range({SCRIPTS}):
        multiprocessing.get_context("fork").Process(target=train, args=[number]).start()
    """


def follow(run_id, steps, stop):
    """Adds the steps of the run's event stream, and resumes it as a browser does."""
    address, token = local.find()
    headers = {"Authorization": f"Bearer {token.read_text().strip()}"}
    with httpx.Client(base_url=address, trust_env=False, verify=False, timeout=60) as client:
        while not stop.is_set():
            try:
                with client.stream("GET", f"/logs/stream?run={run_id}", headers=headers) as answer:
                    for event in events(answer.iter_lines()):
                        if event.get("event") == "end":
                            return
                        if event.get("event") == "metric":
                            points = json.loads(event["data"])["script"]["points"]
                            steps += [point["step"] for point in points]
                        if "id" in event:
                            headers["Last-Event-ID"] = event["id"]
            except httpx.TransportError:
                pass
            time.sleep(0.5)


def events(lines):
    event = {}
    for line in lines:
        if line:
            field, _, value = line.partition(":")
            event[field] = value.strip()
        else:
            yield event
            event = {}


def test_no_point_is_lost_or_doubled(cluster, command, tmp_path):
    services = json.loads(command("status", "--json"))["services"]
    master = next(service["pid"] for service in services if service["name"] == "master-1")
    stop = threading.Event()
    with scripts.start(tmp_path, SOURCE) as process, ThreadPoolExecutor(SCRIPTS) as pool:
        try:
            until(lambda: len(cluster.runs(tag=TAG)) == SCRIPTS)
            streamed = {run_id: [] for run_id in cluster.runs(tag=TAG).run_id}
            streams = [pool.submit(follow, *stream, stop) for stream in streamed.items()]
            process.stdin.close()
            until(lambda: min(map(len, streamed.values())) > 2 * RATE)

            os.kill(master, signal.SIGKILL)

            said = process.stderr.read()
            for stream in streams:
                stream.result(60)
        finally:
            stop.set()

    assert "sent later" in said
    steps = list(range(RATE * SECONDS))
    for number in range(SCRIPTS):
        run = cluster.run(f"{TAG}-{number}")
        assert run.details()["state"] == "SUCCEEDED", said
        assert logged(run) == [(step, number + step / 4096) for step in steps]
        assert streamed[run.id] == steps
