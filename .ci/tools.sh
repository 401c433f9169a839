# shellcheck shell=bash
# A part of .ci/run: the programs that it needs besides a JDK.

# Installs the programs without which tests would be skipped, each given as program:package.
install_test_tools() {
  local tool missing=()
  for tool in prometheus:prometheus promtool:prometheus docker-compose:docker-compose curl:curl python3:python3 node:nodejs npm:npm \
    ip:iproute2 mkfs.ext4:e2fsprogs setpriv:util-linux setsid:util-linux heif-enc:libheif-examples mogrify:imagemagick ffmpeg:ffmpeg \
    faketime:faketime fakeroot:fakeroot objcopy:binutils zstd:zstd debootstrap:debootstrap bwrap:bubblewrap "$@"; do
    command -v "${tool%:*}" >/dev/null || missing+=("${tool#*:}")
  done
  # Cassandra runs on it, and the package contains it.
  compgen -G '/usr/lib/jvm/java-17-openjdk-*/bin/jlink' >/dev/null || missing+=(openjdk-17-jdk-headless)
  if [ ${#missing[@]} = 0 ]; then return; fi
  if ! command -v apt-get >/dev/null || [ "$(id -u)" != 0 ]; then
    echo "Only root on Debian can install what the tests need: ${missing[*]}" >&2
    exit 1
  fi
  # Debian starts the service of a new package unless this file forbids it. The tests start their own Prometheus.
  if [ ! -e /usr/sbin/policy-rc.d ]; then
    policy=/usr/sbin/policy-rc.d
    printf '#!/bin/sh\nexit 101\n' >"$policy"
    chmod +x "$policy"
  fi
  local had_prometheus
  had_prometheus=$(command -v prometheus || true)
  apt-get update -qq
  DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends "${missing[@]}"
  # It would also start with the next boot.
  if [ -z "$had_prometheus" ]; then rm -f /etc/systemd/system/multi-user.target.wants/prometheus.service; fi
}

check_workflows() {
  if command -v actionlint >/dev/null; then
    actionlint
  elif command -v micromamba >/dev/null; then
    micromamba create -q -y -p "$scratch/actionlint" -c conda-forge actionlint
    "$scratch/actionlint/bin/actionlint"
  else
    echo "The workflows are not checked: neither actionlint nor micromamba is on the PATH." >&2
  fi
}

# What the programs beside ONNX exports import, in the versions that they name.
tested_versions=worker-node/engine/src/main/resources/io/trainyard/engine/onnx/tested

install_export_python() {
  local venv=$cache/onnx-python
  [ -x "$venv/bin/pip" ] || python3 -m venv "$venv"
  "$venv/bin/pip" install --quiet --no-compile -r $tested_versions/pip.txt
}

# Their install scripts would only fetch libraries for GPUs.
install_node_packages() {
  command -v npm >/dev/null || { echo "The tests of ONNX exports need Node.js with npm." >&2; exit 1; }
  xargs npm install --silent --no-audit --no-fund --ignore-scripts --prefix "$cache/onnx-node" <$tested_versions/npm.txt
}
