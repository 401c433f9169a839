"""Finds the cluster that gets the requests."""

from . import local
from .gateway import Gateway
from .rest import Rest


def destination(address: str | None, token: str | None, patience: float) -> tuple[Rest, str]:
    """The way to the cluster that `connect` means, and a lasting name for it. Sends nothing."""
    if not token and (gateway := _gateway(address)):
        return Rest(gateway.locate, patience, gateway), gateway.fingerprint

    def locate() -> tuple[str, str]:
        if address and token:
            return (address if "://" in address else f"http://{address}").rstrip("/"), token
        found, token_file = local.find()
        return found, token or token_file.read_text(encoding="ascii").strip()

    def check(found: str) -> None:
        # It takes about 10 ms, which is too much for each report of a script.
        if not (address and token):
            local.check_owner(found, local.find()[1])

    return Rest(locate, patience, check=check), address or local.name()


def _gateway(address: str | None) -> Gateway | None:
    if address and len(address.split()) < 2:
        raise ValueError("An address needs a token: `trainyard token` prints it.")
    return Gateway.of_invitation(address) if address else local.remote()
