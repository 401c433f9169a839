"""The gateway of a shared cluster, which is known by the fingerprint of its certificate."""

import base64
import hashlib
import re
import socket
import ssl
from collections.abc import Sequence

from .errors import AccessError, TrainyardError

_HOST = r"(?:[\w.-]+|\[[0-9a-fA-F:.]+])"
_INVITATION = re.compile(
    rf"(?:.*?trainyard\s+join\s+)?({_HOST}(?:\+{_HOST})*)(?::(\d{{1,5}}))?\s+([\w\s-]+)", re.DOTALL
)
_TOKEN = re.compile(r"(tyu_[\w-]{43})([\w-]{22})")
_LENDING_TOKEN = re.compile(r"(?!tyu_)[\w-]{44}")
_DEFAULT_PORT = 7443
_FINGERPRINT_BYTES = 16
_CONNECT_SECONDS = 3
# OpenSSL's X509_V_FLAG_NO_CHECK_TIME: this computer's clock may be behind that of the host.
_ANY_TIME = 0x200000


class Gateway:
    """`trust` accepts no certificate until `locate` has found the one of the invitation."""

    def __init__(self, hosts: Sequence[str], port: int, fingerprint: str, token: str) -> None:
        self._hosts = hosts
        self._port = port
        self.fingerprint = fingerprint
        self._token = token
        self._address: str | None = None
        self.trust = _context()
        self.trust.verify_flags = ssl.VerifyFlags(ssl.VERIFY_X509_PARTIAL_CHAIN | _ANY_TIME)

    @classmethod
    def of_invitation(cls, text: str) -> Gateway:
        """Accepts the line breaks and quotes that a chat or a mail can add."""
        parts = _INVITATION.fullmatch(text.strip().strip("`\"'”"))
        whole = "".join(parts[3].split()) if parts else ""
        if _LENDING_TOKEN.fullmatch(whole):
            raise ValueError(
                "This invitation is for a computer that lends its cores."
                " Type it in a terminal, and then call connect() without it."
            )
        token = _TOKEN.fullmatch(whole)
        if not parts or not token:
            raise ValueError("The invitation is not complete; copy all of it.")
        return cls(parts[1].split("+"), int(parts[2] or _DEFAULT_PORT), token[2], token[1])

    def locate(self) -> tuple[str, str]:
        self._address = self._address or self._search()
        return self._address, self._token

    def forget_address(self) -> None:
        self._address = None

    def _search(self) -> str:
        strangers: list[str] = []
        failure: OSError | None = None
        for host in self._hosts:
            try:
                certificate = _certificate(host.strip("[]"), self._port)
            except OSError as error:
                failure = error
                continue
            if _fingerprint(certificate) == self.fingerprint:
                self.trust.load_verify_locations(cadata=certificate)
                return f"https://{host}:{self._port}"
            strangers.append(host)
        if strangers:
            raise AccessError(
                "UNAUTHORIZED",
                f"The cluster at {strangers[0]}:{self._port} has another certificate than your"
                " invitation names, so nothing was sent to it. The host may have replaced the"
                " certificate; ask for a new invitation.",
            )
        raise TrainyardError(
            "MASTER_UNAVAILABLE",
            f"The shared cluster at {self._hosts[0]}:{self._port} does not answer. The host's"
            " computer may be off or in another network, or Trainyard is not running or no longer"
            " shared there.",
        ) from failure


def _context() -> ssl.SSLContext:
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname = False
    return context


def _certificate(host: str, port: int) -> bytes:
    """Only looks at the certificate; nothing is sent over this connection."""
    context = _context()
    context.verify_mode = ssl.CERT_NONE
    with (
        socket.create_connection((host, port), _CONNECT_SECONDS) as plain,
        context.wrap_socket(plain) as secure,
    ):
        return secure.getpeercert(binary_form=True) or b""


def _fingerprint(certificate: bytes) -> str:
    start = hashlib.sha256(certificate).digest()[:_FINGERPRINT_BYTES]
    return base64.urlsafe_b64encode(start).decode().rstrip("=")
