"""This package works only with a cluster of the same version."""

import re

import httpx

from .errors import TrainyardError

VERSION = "0.8.0"
HEADER = "Trainyard-Version"


def is_confirmed_by(answer: httpx.Response) -> bool:
    """Raises if another version has answered. False for the error page of a proxy or gateway."""
    stated = answer.headers.get(HEADER, "")
    if stated == VERSION:
        return True
    is_json = answer.headers.get("Content-Type", "").startswith("application/json")
    if not (stated or answer.is_success or is_json):
        return False
    cluster = stated if re.fullmatch(r"\d+\.\d+\.\d+", stated) else "0.7.0 or earlier"
    remedy = (
        f"update the package to {cluster}"
        if _numbers(VERSION) < _numbers(cluster)
        else f"update the cluster to {VERSION} and restart it"
    )
    sentence = f"The Python package is Trainyard {VERSION}, but the cluster has {cluster}"
    raise TrainyardError("UPGRADE_NEEDED", f"{sentence}; {remedy}.")


def _numbers(version: str) -> list[int]:
    return [int(number) for number in re.findall(r"\d+", version)]
