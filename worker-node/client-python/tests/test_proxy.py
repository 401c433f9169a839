import threading
from http.server import BaseHTTPRequestHandler, HTTPServer

import pytest

import trainyard


@pytest.fixture
def proxy(status):
    """Answers every request with a page of its own, as nginx does."""

    class Refusal(BaseHTTPRequestHandler):
        def do_HEAD(self):
            self.send_error(status)

    with HTTPServer(("127.0.0.1", 0), Refusal) as server:
        threading.Thread(target=server.serve_forever).start()
        yield f"http://127.0.0.1:{server.server_port}/"
        server.shutdown()


@pytest.mark.parametrize(
    ("status", "code", "words"),
    [
        (413, "BODY_TOO_LARGE", "the size of the request. Raise its limit (client_max_body_size"),
        (502, "MASTER_UNAVAILABLE", "gets no answer from the master"),
        (503, "MASTER_UNAVAILABLE", "gets no answer from the master"),
        (504, "MASTER_UNAVAILABLE", "Raise its time limit (proxy_read_timeout"),
    ],
)
def test_the_error_has_the_reason_of_the_proxy(proxy, status, code, words):
    with pytest.raises(trainyard.TrainyardError) as refusal:
        trainyard.connect(proxy + "trainyard/", "token", patience=0)

    assert refusal.value.code == code
    assert refusal.value.detail.startswith(f"The proxy at {proxy} answers {status}")
    assert words in refusal.value.detail
