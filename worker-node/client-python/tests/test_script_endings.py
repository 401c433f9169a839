"""How the end of a script becomes the end of its run."""

import json
import textwrap

import pytest
import scripts
from scripts import logged

TERMINATE = "signal.raise_signal(signal.SIGTERM)"
OWN_HANDLER = f"signal.signal(signal.SIGTERM, lambda *_: sys.exit(0)); {TERMINATE}"
ENDINGS = [
    ("pass", 0, "SUCCEEDED", ""),
    ("with run: raise KeyboardInterrupt", -2, "CANCELLED", "Ctrl+C"),
    ("with run: raise SystemExit(3)", 3, "FAILED", "3"),
    ("raise ValueError('two\\nlines')", 1, "FAILED", "ValueError: two lines"),
    ("sys.exit('no data')", 1, "FAILED", "no data"),
    ("raise SystemExit(3)", 3, "FAILED", "3"),
    ("exit(4)", 4, "FAILED", "4"),
    ("raise SystemExit(0)", 0, "SUCCEEDED", ""),
    ("try: raise SystemExit(2)\nexcept SystemExit as e: e.code", 0, "SUCCEEDED", ""),
    ("with run: pass\nsys.exit(1)", 1, "SUCCEEDED", ""),
    ("try: raise KeyboardInterrupt\nexcept BaseException: sys.exit(1)", 1, "CANCELLED", "Ctrl"),
    (
        "class SIGTERMException(SystemExit): pass\nraise SIGTERMException",
        0,
        "FAILED",
        "SIGTERM",
    ),
    ("try: sys.exit(2)\nexcept SystemExit: pass", 0, "SUCCEEDED", ""),
    ("try: 1 / 0\nfinally: run.finish()", 1, "FAILED", "ZeroDivisionError"),
    (TERMINATE, -15, "FAILED", "SIGTERM"),
    (OWN_HANDLER, 0, "SUCCEEDED", ""),
    (
        "if not os.fork():\n with run: run.log({'loss': 9}); sys.exit(4)\nos.wait()",
        0,
        "SUCCEEDED",
        "",
    ),
]
RETURNS = [(0, "SUCCEEDED"), (5, "FAILED")]

FORK = """
import json

def is_child(name):
    if not (child := os.fork()):
        return True
    print(json.dumps([name, os.waitstatus_to_exitcode(os.waitpid(child, 0)[1])]), flush=True)
    return False

"""


def name_of(case):
    return f"ending-{[*ENDINGS, *RETURNS].index(case):02}"


@pytest.fixture(scope="module")
def ended(cluster, tmp_path_factory):
    """The exit codes by the names of the runs, and the errors of all scripts.

    Forking saves starting Python for each case. A case stays at the top level of its process,
    because the client looks at the frames to tell whether Python exits.
    """
    sources = {}
    for case in ENDINGS:
        name = name_of(case)
        sources[name] = f"run = trainyard.init({name!r})\nrun.log({{'loss': 1}})\n{case[0]}"
    for case in RETURNS:
        name = name_of(case)
        sources[name] = (
            f"def main():\n trainyard.init({name!r})\n return {case[0]}\nsys.exit(main())"
        )
    branches = (
        f"if is_child({name!r}):\n{textwrap.indent(source, '    ')}\n"
        for name, source in sources.items()
    )

    parent = scripts.run(tmp_path_factory.mktemp("endings"), FORK + "el".join(branches))

    assert parent.returncode == 0, parent.stderr
    return dict(map(json.loads, parent.stdout.splitlines())), parent.stderr


@pytest.mark.parametrize("case", ENDINGS, ids=lambda case: case[0])
def test_the_run_ends_as_the_script_does(cluster, ended, case):
    _, code, state, reason = case
    codes, errors = ended

    stored = cluster.run(name_of(case))

    assert (codes[name_of(case)], stored.details()["state"]) == (code, state), errors
    assert reason in stored.details()["reason"]
    assert logged(stored) == [(0, 1)]


@pytest.mark.parametrize(("code", "state"), RETURNS)
def test_the_code_of_an_exit_around_init_is_kept(cluster, ended, code, state):
    name = name_of((code, state))
    codes, errors = ended

    details = cluster.run(name).details()

    assert codes[name] == code, errors
    assert (details["state"], details["script"]["exitCode"]) == (state, code)
