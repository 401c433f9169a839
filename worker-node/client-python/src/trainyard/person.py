"""A person who uses a shared cluster."""

from dataclasses import dataclass

from .rest import Rest, path

_TOKEN_PREFIX = "tyu_"


@dataclass(frozen=True)
class Person:
    """`role` is "viewer", "member" or "admin". The cluster's own token has the name "host"."""

    name: str
    role: str
    max_bytes: int | None = None


def caller(rest: Rest) -> Person:
    """Only the token of a person needs a request."""
    if not rest.token().startswith(_TOKEN_PREFIX):
        return Person("host", "admin")
    found = rest.get(path("me"))
    return Person(found["name"], found["role"].lower(), found.get("maxBytes"))


def submitter(rest: Rest) -> str | None:
    """What the things of the caller have as `submittedBy`."""
    name = caller(rest).name
    return None if name == "host" else name
