"""What the client raises and warns about."""


class TrainyardError(Exception):
    """A refusal, with the stable `code` and the sentence of the REST API."""

    status = 0
    """That of the HTTP answer, if there was one."""

    reason: str | None = None
    """The code that says more exactly why, if the answer has one."""

    def __init__(self, code: str, detail: str, field: str | None = None) -> None:
        super().__init__(code, detail, field)
        self.code = code
        self.detail = detail
        self.field = field

    def __str__(self) -> str:
        return f"{self.detail} ({self.code})"


class AccessError(TrainyardError):
    """Your role forbids it (`FORBIDDEN`), or your token does not work (`UNAUTHORIZED`)."""


class RunFailedError(TrainyardError):
    """A run or a search has ended without a model."""


class DataWarning(UserWarning):
    """The master has found something in the data that can spoil a model or its estimate."""
