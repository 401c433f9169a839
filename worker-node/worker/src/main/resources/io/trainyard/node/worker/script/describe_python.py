"""Prints where this Python lies and how its pip is configured. It also runs on old versions."""

import configparser
import json
import os
import site
import sys

PIP_FILES = [
    "/etc/xdg/pip/pip.conf",
    "/etc/pip.conf",
    "/Library/Application Support/pip/pip.conf",
    "$ALLUSERSPROFILE/pip/pip.ini",
    "~/.pip/pip.conf",
    "~/pip/pip.ini",
    os.environ.get("XDG_CONFIG_HOME", "~/.config") + "/pip/pip.conf",
    "~/Library/Application Support/pip/pip.conf",
    "$APPDATA/pip/pip.ini",
    sys.prefix + "/pip.conf",
    sys.prefix + "/pip.ini",
    os.environ.get("PIP_CONFIG_FILE", ""),
]

pip = configparser.RawConfigParser(strict=False)
if PIP_FILES[-1] != os.devnull:
    pip.read(os.path.expanduser(os.path.expandvars(name)) for name in PIP_FILES)
variables = {
    "PIP_" + key.upper().replace("-", "_"): os.path.expanduser(" ".join(value.split()))
    for section in ("global", "install")
    if pip.has_section(section)
    for key, value in pip.items(section)
}
packages = [folder for folder in sys.path if folder.endswith(("site-packages", "dist-packages"))]
if site.getusersitepackages() in packages:
    variables["PYTHONUSERBASE"] = site.getuserbase()
    packages.append(site.getuserbase() + "/bin")
description = {
    "executable": sys.executable,
    "version": sys.version,
    "runsClient": sys.version_info >= (3, 14),
    "prefixes": [sys.prefix, sys.base_prefix],
    "packages": packages,
    "variables": variables,
}
print(json.dumps(description))
