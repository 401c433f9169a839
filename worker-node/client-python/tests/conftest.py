"""The embedded mode of the built program, in a folder of its own."""

import subprocess
from pathlib import Path

import pytest
from samples import houses

import trainyard

PROGRAM = Path(__file__).parents[3] / "infra/distribution/target/trainyard/bin/trainyard"
# Files with long stretches without a training. The first two begin with work for the worker.
LATE = [
    "test_script_search",
    "test_connection",
    "test_follow",
    "test_spool",
    "test_version",
    "test_scripts",
    "test_script_endings",
    "test_torch_scripts",
    "test_many_scripts",
]


def pytest_addoption(parser):
    parser.addoption("--running", action="store_true", help="use the cluster of TRAINYARD_HOME")


def pytest_collection_modifyitems(items):
    """Keeps the trainings together: an idle worker ends after a minute, and is slow to start."""
    items.sort(key=lambda item: LATE.index(item.path.stem) if item.path.stem in LATE else -1)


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
