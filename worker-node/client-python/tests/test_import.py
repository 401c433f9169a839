import subprocess
import sys

import trainyard


def test_a_script_that_only_logs_does_not_wait_for_pandas():
    script = "import sys; from trainyard import init; print('pandas' in sys.modules)"

    assert subprocess.check_output([sys.executable, "-c", script], text=True) == "False\n"


def test_each_public_name_is_listed_and_can_be_used():
    assert set(trainyard.__all__) <= set(dir(trainyard))
    assert [getattr(trainyard, name).__name__ for name in trainyard.__all__] == trainyard.__all__
