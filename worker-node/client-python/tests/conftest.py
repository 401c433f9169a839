"""The embedded mode of the built program, in a folder of its own."""

import subprocess
from pathlib import Path

import pytest
from samples import houses

import trainyard

PROGRAM = Path(__file__).parents[3] / "infra/distribution/target/trainyard/bin/trainyard"


def pytest_addoption(parser):
    parser.addoption("--running", action="store_true", help="use the cluster of TRAINYARD_HOME")


@pytest.fixture(scope="session")
def command():
    def run(*arguments):
        ended = subprocess.run([PROGRAM, *arguments], capture_output=True, text=True, timeout=600)
        assert ended.returncode == 0, ended.stdout + ended.stderr
        return ended.stdout

    return run


@pytest.fixture(scope="session")
def cluster(request, command, tmp_path_factory):
    with pytest.MonkeyPatch.context() as patch:
        own = not request.config.getoption("--running")
        if own:
            patch.setenv("TRAINYARD_HOME", str(tmp_path_factory.mktemp("home")))
            patch.setenv("TRAINYARD_PORTS", "any")
            patch.delenv("TRAINYARD_CLUSTER", raising=False)
        # A node refuses variables that it does not know.
        patch.delenv("TRAINYARD_TEST_PYTHON", raising=False)
        try:
            if own:
                command("start")
            with trainyard.connect() as connected:
                yield connected
        finally:
            if own:
                command("down")


@pytest.fixture(scope="session")
def prices(cluster):
    return cluster.train(houses(), label="price", dataset="python-houses", name="prices", epochs=32)
