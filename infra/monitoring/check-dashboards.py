#!/usr/bin/env python3
"""Sends every query of the Grafana dashboards to the Prometheus of the cluster in containers.

Run it after a training, or during one. It prints the queries that return no number, and exits
with 1 if there are any. PROMETHEUS_PORT and SECRETS_DIR are those of docker-compose.
"""

import base64
import json
import math
import os
import sys
import time
import urllib.error
import urllib.parse
import urllib.request
from collections.abc import Iterator
from pathlib import Path
from typing import Any

MONITORING = Path(__file__).resolve().parent
# What Grafana uses for the dashboards' 30 minutes: the scrape interval as the step, and four of
# them for rates.
SECONDS_SHOWN = 1800
STEP = "15s"
RATE_INTERVAL = "1m"


def queries() -> Iterator[tuple[str, dict[str, Any]]]:
    for file in sorted((MONITORING / "grafana/dashboards").glob("*.json")):
        dashboard = json.loads(file.read_text(encoding="utf-8"))
        for panel in dashboard["panels"]:
            for target in panel["targets"]:
                yield f"{dashboard['title']} / {panel['title']}", target


def ask(path: str, parameters: dict[str, object]) -> Any:
    secrets = Path(os.environ.get("SECRETS_DIR") or MONITORING.parent / "compose/secrets")
    login = b"trainyard:" + (secrets / "service-password").read_bytes().strip()
    request = urllib.request.Request(
        f"http://127.0.0.1:{os.environ.get('PROMETHEUS_PORT') or 9090}/api/v1/{path}",
        urllib.parse.urlencode(parameters).encode(),
        {"Authorization": "Basic " + base64.b64encode(login).decode()},
    )
    # A proxy from the environment must not receive the password.
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    with opener.open(request, timeout=30) as answer:
        return json.load(answer)["data"]["result"]


def samples(target: dict[str, Any]) -> list[tuple[float, str]]:
    query = (
        target["expr"]
        .replace("$__rate_interval", RATE_INTERVAL)
        .replace("$__range", f"{SECONDS_SHOWN}s")
    )
    if target.get("instant"):
        return [series["value"] for series in ask("query", {"query": query})]
    now = time.time()
    result = ask(
        "query_range", {"query": query, "start": now - SECONDS_SHOWN, "end": now, "step": STEP}
    )
    return [sample for series in result for sample in series["values"]]


def problem(target: dict[str, Any]) -> str | None:
    try:
        values = [float(value) for _, value in samples(target)]
    except urllib.error.HTTPError as refusal:
        if refusal.code not in (400, 422):
            raise
        return str(json.load(refusal)["error"])
    if not values:
        return "no data"
    return None if any(map(math.isfinite, values)) else "no finite value"


def main() -> int:
    results = [(where, target["expr"], problem(target)) for where, target in queries()]
    failed = [result for result in results if result[2]]
    for where, query, reason in failed:
        print(f"{where}: {reason}\n  {query}")
    print(f"{len(results) - len(failed)} of {len(results)} queries return data.")
    return 1 if failed else 0


if __name__ == "__main__":
    try:
        sys.exit(main())
    except OSError as error:
        print(f"Cannot query Prometheus: {error}. Do the containers run?", file=sys.stderr)
        sys.exit(2)
