"""Requests to the master."""

import hashlib
import time
import uuid
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any
from urllib.parse import quote

import httpx

from . import version
from .errors import AccessError, TrainyardError
from .gateway import Gateway

Json = dict[str, Any]

_POLL_SECONDS = 0.25
# Storing a large upload takes minutes, in which the master sends nothing.
_TIMEOUT = httpx.Timeout(1800, connect=5)
_POLL_TIMEOUT = httpx.Timeout(30, connect=5)
_PASSING = {"BUSY", "NOT_READY", "OUTCOME_UNKNOWN", "MASTER_UNAVAILABLE"}
_PASSING |= {"KAFKA_UNAVAILABLE", "CASSANDRA_UNAVAILABLE", "REDIS_UNAVAILABLE"}
_NO_ANSWER = "it gets no answer from the master. Check that Trainyard runs behind it"
_PROXY_REASONS = {
    413: "it refuses the size of the request. Raise its limit (client_max_body_size in nginx)",
    502: _NO_ANSWER,
    503: _NO_ANSWER,
    504: "it has stopped waiting for the master, which may still carry out the request."
    " Raise its time limit (proxy_read_timeout in nginx)",
}


def path(*parts: str) -> str:
    """The route below /api/v1; a name stays one part even if it has a slash."""
    return "/api/v1/" + "/".join(quote(part, safe="") for part in parts)


def camel_case(name: str) -> str:
    first, *others = name.split("_")
    return first + "".join(word.capitalize() for word in others)


def is_passing(error: TrainyardError) -> bool:
    """Whether the same request may succeed later."""
    return error.code in _PASSING or error.status == 429 or error.status >= 500


class Rest:
    """`locate` gives the address and the token. Both can change between two requests.

    `check` is given the address before each new connection, and may refuse it.
    """

    def __init__(
        self,
        locate: Callable[[], tuple[str, str]],
        patience: float,
        gateway: Gateway | None = None,
        check: Callable[[str], None] | None = None,
    ) -> None:
        self._confirmed: str | None = None
        self._check = check
        self._gateway = gateway
        self._locate = locate
        self._patience = patience
        self._client: httpx.Client | None = None

    def is_shared(self) -> bool:
        return self._gateway is not None

    def token(self) -> str:
        return self._locate()[1]

    def close(self) -> None:
        if self._client:
            self._client.close()
        self._client = None

    def send(
        self, method: str, route: str, *, patience: float | None = None, **request: Any
    ) -> httpx.Response:
        """Repeats the request while the cluster is away or busy, for `patience` seconds."""
        end = time.monotonic() + (self._patience if patience is None else patience)
        pause = _POLL_SECONDS
        while True:
            try:
                return self._send_once(method, route, request)
            except TrainyardError as error:
                if error.code not in _PASSING or time.monotonic() + pause > end:
                    raise
            time.sleep(pause)
            pause = min(2 * pause, 2)

    def get(self, route: str, **query: Any) -> Json:
        given = {name: value for name, value in query.items() if value is not None}
        answer: Json = self.send("GET", route, params=given, timeout=_POLL_TIMEOUT).json()
        return answer

    def create(self, route: str, body: Json) -> Json:
        """Submits a run or a search; the key keeps a repeated request from creating a second."""
        key = {"Idempotency-Key": str(uuid.uuid4())}
        answer: Json = self.send("POST", route, json=body, headers=key).json()
        return answer

    def save(self, route: str, file: str | Path) -> Path:
        target = Path(file)
        target.write_bytes(self.send("GET", route).content)
        return target

    def download(self, route: str, target: Path, sha256: str, **query: Any) -> None:
        """Holds little of it in memory, and creates or replaces the target only if it is whole."""
        part = target.with_name(f".{uuid.uuid4().hex}.part")
        try:
            self.send("GET", route, params=query, into=part)
            digest = hashlib.sha256()
            with part.open("rb") as content:
                while chunk := content.read(1 << 20):
                    digest.update(chunk)
            if digest.hexdigest() != sha256:
                sentence = f"The run has replaced {target.name} meanwhile; please try again."
                raise TrainyardError("INTERNAL", sentence)
            part.replace(target)
        finally:
            part.unlink(missing_ok=True)

    def watch(self, route: str) -> Iterator[Json]:
        """Yields the state of a run or a search until it has ended."""
        while "endedAt" not in (view := self.get(route)):
            yield view
            time.sleep(_POLL_SECONDS)
        yield view

    def _send_once(self, method: str, route: str, request: Json) -> httpx.Response:
        address, token = self._locate()
        client = self._client = self._client or _open(address, self._gateway)
        own = {"Authorization": f"Bearer {token}", version.HEADER: version.VERSION}
        headers = own | request.get("headers", {})

        def trace(event: str, _details: object) -> None:
            if self._check and event == "connection.connect_tcp.started":
                self._check(address)

        traced = {"extensions": {"trace": trace}}
        request = request | {"headers": headers} | traced
        try:
            if method not in ("GET", "HEAD") and self._confirmed != address:
                # Releases up to 0.7.0 would carry out the request of any version.
                probe: Json = {"headers": own, "timeout": _POLL_TIMEOUT} | traced
                self._check_version(address, client.head(address + "/health", **probe))
            answer = _request(client, method, address + route, **request)
        except httpx.TransportError as error:
            if self._gateway:
                self._gateway.forget_address()
            sentence = f"The master at {address} does not answer: {error}."
            raise TrainyardError("MASTER_UNAVAILABLE", sentence) from error
        self._check_version(address, answer)
        if not answer.is_success:
            refusal = _refusal(answer)
            refusal.status = answer.status_code
            raise refusal
        return answer

    def _check_version(self, address: str, answer: httpx.Response) -> None:
        if version.is_confirmed_by(answer):
            self._confirmed = address


def _request(
    client: httpx.Client, method: str, url: str, into: Path | None = None, **request: Any
) -> httpx.Response:
    with client.stream(method, url, **request) as answer:
        if into and answer.is_success:
            with into.open("wb") as out:
                out.writelines(answer.iter_bytes())
        else:
            answer.read()
        return answer


def _open(address: str, gateway: Gateway | None) -> httpx.Client:
    if gateway:
        return httpx.Client(timeout=_TIMEOUT, verify=gateway.trust, trust_env=False)
    # A proxy cannot reach this computer's own addresses, and must not see the token.
    is_local = httpx.URL(address).host in ("127.0.0.1", "localhost", "::1")
    return httpx.Client(timeout=_TIMEOUT, trust_env=not is_local)


def _refusal(answer: httpx.Response) -> TrainyardError:
    if answer.headers.get("Content-Type", "").startswith("application/problem+json"):
        problem = answer.json()
        kind = AccessError if problem["code"] in ("FORBIDDEN", "UNAUTHORIZED") else TrainyardError
        refusal = kind(problem["code"], problem["detail"], problem.get("field"))
        refusal.reason = problem.get("codedReason", {}).get("code")
        return refusal
    code = "MASTER_UNAVAILABLE" if answer.is_server_error else "INVALID_REQUEST"
    status = answer.status_code
    if status in _PROXY_REASONS:
        proxy = answer.url.join("/")
        sentence = f"The proxy at {proxy} answers {status}: {_PROXY_REASONS[status]}."
        return TrainyardError("BODY_TOO_LARGE" if status == 413 else code, sentence)
    return TrainyardError(code, f"{answer.url} answers {status}, and is no master.")
