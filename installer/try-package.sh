#!/bin/bash
# Tests the Debian package: installs it into a clean Debian without Java, disconnects the network and uses it like a
# new user. Needs root, debootstrap, iproute2, xvfb, xdotool and imagemagick. Exits with 0 only if everything worked.
set -euo pipefail

usage() {
  cat <<END
Usage: installer/try-package.sh [OPTION]... PACKAGE.deb
  --mirror URL     the Debian mirror (default: the one of this computer's apt)
  --suite NAME     the Debian release (default: the one of this computer)
  --base FOLDER    a clean system from debootstrap, which is created there if it is missing
  --older DEB      an older package to upgrade from (default: this one with an older version number)
  --mnist FOLDER   the four MNIST files (default: TRAINYARD_MNIST_DIR; without them this test is skipped)
  --results FOLDER the folder for screenshots and logs (default: installer/target/tried)
  --core           only install, train in the embedded mode, and remove
  --keep           keep the test system afterwards
END
}

here=$(cd "$(dirname "$0")" && pwd)
mirror='' suite='' base='' older='' mnist=${TRAINYARD_MNIST_DIR:-} results=$here/target/tried keep='' core='' package=''
while [ $# -gt 0 ]; do
  case $1 in
    --mirror) mirror=$2; shift ;;
    --suite) suite=$2; shift ;;
    --base) base=$2; shift ;;
    --older) older=$2; shift ;;
    --mnist) mnist=$2; shift ;;
    --results) results=$2; shift ;;
    --core) core=yes ;;
    --keep) keep=yes ;;
    --help) usage; exit 0 ;;
    -*) usage >&2; exit 2 ;;
    *) package=$1 ;;
  esac
  shift
done
if [ -z "$package" ] || [ ! -f "$package" ]; then usage >&2; exit 2; fi
if [ "$(id -u)" != 0 ]; then echo "This test creates a separate system and must run as root." >&2; exit 2; fi

user=tester
net=trainyard-try-$$
display=
work=$(mktemp -d /var/tmp/trainyard-try.XXXXXX)
root=$work/root
screen=
mkdir -p "$results" "$root"

say() { printf '\n== %s\n' "$*"; }
fail() { echo "FAILED: $*" >&2; exit 1; }

# Prints the pids of all processes in the test system.
inside() {
  for process in /proc/[0-9]*; do
    if [ "$(readlink "$process/root" 2>/dev/null)" = "$root" ]; then echo "${process#/proc/}"; fi
  done
}

clean_up() {
  code=$?
  [ -z "$screen" ] || kill "$screen" 2>/dev/null || true
  for pid in $(inside); do kill -KILL "$pid" 2>/dev/null || true; done
  for pid in $(inside); do timeout 10 tail --pid="$pid" -f /dev/null || true; done
  ip netns delete "$net" 2>/dev/null || true
  for mount in tmp/.X11-unix mnist dev/shm dev sys proc .; do
    if mountpoint -q "$root/$mount"; then umount -l "$root/$mount"; fi
  done
  if [ -n "$keep" ]; then echo "The test system is kept in $root"; else rm -rf --one-file-system "$work"; fi
  exit $code
}
trap clean_up EXIT

as_root() { chroot "$root" /usr/bin/env -i PATH=/usr/sbin:/usr/bin:/sbin:/bin HOME=/root LC_ALL=C.UTF-8 DEBIAN_FRONTEND=noninteractive "$@"; }
# Runs a command as an ordinary user, with no network but loopback.
offline() {
  # `ip netns exec` would make new mounts, which hide the processes from the package's scripts.
  nsenter --net="/run/netns/$net" chroot --userspec="$user:$user" --groups= "$root" \
    /usr/bin/env -i PATH=/usr/bin:/bin HOME=/home/$user USER=$user LC_ALL=C.UTF-8 "$@"
}
seconds() { date +%s.%N; }
since() { awk -v now="$(seconds)" -v then="$1" 'BEGIN { printf "%.1f", now - then }'; }

make_root() {
  . /etc/os-release
  : "${suite:=$VERSION_CODENAME}"
  if [ -z "$mirror" ]; then
    mirror=$(apt-get indextargets --format '$(RELEASE) $(COMPONENT) $(REPO_URI)' 'Created-By: Packages' |
      awk -v suite="$suite" '$1 == suite && $2 == "main" { print $3; exit }')
  fi
  say "A clean $suite from $mirror"
  : "${base:=$work/base}"
  if [ ! -x "$base/usr/bin/apt-get" ]; then
    # debootstrap cannot complete an interrupted system, so only a whole one gets its name.
    debootstrap --variant=minbase "$suite" "$work/new" "$mirror" >"$results/debootstrap.log"
    mkdir -p "$(dirname "$base")"
    mv -T "$work/new" "$base"
  fi
  # Cassandra checks the free space of its disk and needs a mount point for that.
  mount --bind "$root" "$root"
  cp -a "$base/." "$root/"
  cp /etc/resolv.conf "$root/etc/resolv.conf"
  mount -t proc proc "$root/proc"
  mount --rbind /sys "$root/sys" && mount --make-rslave "$root/sys"
  mount --bind /dev "$root/dev"
  mount -t tmpfs tmpfs "$root/dev/shm"
  # The system is thrown away, so dpkg need not wait for the disk.
  echo force-unsafe-io >"$root/etc/dpkg/dpkg.cfg.d/throwaway"
  as_root apt-get update >"$results/apt.log"
  as_root useradd --create-home --shell /bin/bash $user
}

# Creates the same package with an older version number and one more file.
make_older() {
  older=$work/older.deb
  mkdir "$work/older"
  dpkg-deb --raw-extract "$package" "$work/older"
  sed -i 's/^Version: .*/Version: 0.0.1-1/' "$work/older/DEBIAN/control"
  touch "$work/older/opt/trainyard/lib/app/lib/node/gone-since.jar"
  dpkg-deb --root-owner-group -Znone --build "$work/older" "$older" >/dev/null
  rm -rf "$work/older"
}

install_deb() {
  cp "$1" "$root/var/cache/trainyard.deb"
  as_root apt-get install -y --no-install-recommends --allow-downgrades /var/cache/trainyard.deb >>"$results/apt.log" 2>&1 ||
    { tail -n 20 "$results/apt.log" >&2; fail "apt-get install $1"; }
  rm "$root/var/cache/trainyard.deb"
}

cut_network() {
  ip netns add "$net"
  ip netns exec "$net" ip link set lo up
  if ip netns exec "$net" getent ahostsv4 deb.debian.org >/dev/null; then fail "the network is still connected"; fi
}

newest() { offline trainyard runs --limit 1 --json | grep -o '"runId" *: *"[^"]*"' | head -n 1; }

train() { # train NAME COMMAND...
  local what=$1 from
  shift
  from=$(seconds)
  offline "$@" >"$results/train-$what.log" 2>&1 || { tail -n 30 "$results/train-$what.log" >&2; fail "$*"; }
  tail -n 5 "$results/train-$what.log"
  echo "MEASURED: $what: $(since "$from") s from the command to the trained model"
}

on_screen() { DISPLAY=$display timeout 60 "$@"; }
# Takes a screenshot once two in a row are the same, or after ten seconds if the window keeps changing.
look() {
  local until=$((SECONDS + 10))
  on_screen import -window root "$results/$1.png"
  until on_screen import -window root "$work/next.png" && cmp -s "$results/$1.png" "$work/next.png" || [ $SECONDS -gt $until ]; do
    mv "$work/next.png" "$results/$1.png"
  done
  echo "Screenshot: $results/$1.png"
}

open_screen() {
  mkfifo "$work/screen"
  # Xvfb writes the display number once it is ready.
  Xvfb -displayfd 3 -screen 0 1280x800x24 -nolisten tcp 3>"$work/screen" 2>"$results/xvfb.log" &
  screen=$!
  read -r display <"$work/screen"
  display=:$display
  mkdir -p "$root/tmp/.X11-unix"
  mount --bind /tmp/.X11-unix "$root/tmp/.X11-unix"
}

# Opens the control center like the menu does and starts a training with mouse and keyboard.
use_window() {
  local from window before command until
  before=$(newest)
  from=$(seconds)
  read -r -a command < <(sed -n 's/^Exec=//p' "$root/usr/share/applications/trainyard.desktop")
  offline DISPLAY="$display" "${command[@]}" >"$results/window.log" 2>&1 &
  until=$((SECONDS + 60))
  until [ "$(on_screen import -window root png:- | identify -format %k -)" -gt 100 ]; do
    [ $SECONDS -lt $until ] || fail "the window stays empty"
  done
  echo "MEASURED: desktop: $(since "$from") s from the click until the window shows its content"
  window=$(on_screen xdotool search --sync --onlyvisible --name '^Trainyard$' | head -n 1)
  on_screen xdotool windowmove "$window" 0 0 windowsize "$window" 1280 800 windowfocus "$window"
  look home
  on_screen xdotool key --clearmodifiers ctrl+n
  look form
  # The middle card is the MLP. Enter starts the training.
  on_screen xdotool mousemove 740 160 click 1
  on_screen xdotool key Return
  until=$((SECONDS + 60))
  until [ "$(newest)" != "$before" ]; do
    [ $SECONDS -lt $until ] || { look begun; fail "no training started; see $results/begun.png"; }
  done
  look begun
  timeout 300 bash -c "$(declare -f offline); net=$net root=$root user=$user; offline trainyard logs last --follow" >"$results/window-run.log"
  offline trainyard show last | grep -q SUCCEEDED || fail "the training from the window did not succeed"
  look ended
}

check_removal() {
  local left
  as_root apt-get purge -y trainyard >>"$results/apt.log" 2>&1
  left=$(cd "$root" && find . -xdev \( -path ./home -o -path ./var/lib/dpkg -o -path ./var/cache -o -path ./var/log -o -path ./proc \) -prune \
    -o -iname '*trainyard*' -print)
  [ -z "$left" ] || fail "the removal left $left"
  [ -z "$(inside)" ] || fail "processes still run after the removal"
  [ -f "$root/home/$user/.trainyard/token" ] || fail "the removal deleted the user's data"
  echo "Kept: /home/$user/.trainyard, $(du -sh "$root/home/$user/.trainyard" | cut -f 1)"
}

make_root
if as_root sh -c 'command -v java'; then fail "the clean system has a Java"; fi

if [ -n "$core" ]; then
  say "Installing, training offline, and removing"
  install_deb "$package"
  cut_network
  train synthetic trainyard train mlp --epochs 1
  check_removal
  say "Everything worked."
  exit
fi

say "Installing an older version and starting a cluster"
[ -n "$older" ] || make_older
install_deb "$older"
cut_network
offline trainyard --version
offline trainyard up --detach >"$results/up.log" || { cat "$results/up.log"; fail "trainyard up"; }

say "Upgrade"
from=$(seconds)
install_deb "$package"
echo "MEASURED: upgrade: $(since "$from") s"
[ -z "$(find "$root/opt/trainyard" -name 'gone-since*')" ] || fail "the upgrade left a file of the older version"
if offline trainyard status >/dev/null; then fail "the older version's cluster still runs"; fi
if as_root sh -c 'command -v java'; then fail "the package installed a Java for the whole system"; fi
rm -rf "$root/home/$user/.trainyard"

say "Offline: the doctor"
open_screen
offline DISPLAY="$display" trainyard doctor | tee "$results/doctor.txt" || fail "the doctor reports an error"
# The package only recommends the converters of photos and sounds, so this system lacks them.
warnings=$(awk '$1 == "!" || $1 == "✗" { print $2 }' "$results/doctor.txt" | paste -sd ' ')
[ "$warnings" = 'Photos Sounds' ] || fail "the doctor warns of: $warnings"

say "Offline: the first training, on synthetic digits"
train synthetic trainyard train mlp

if [ -n "$mnist" ]; then
  say "Offline: MNIST from a folder"
  mkdir -p "$root/mnist"
  mount --bind "$mnist" "$root/mnist"
  offline trainyard down
  train mnist env TRAINYARD_MNIST_DIR=/mnist trainyard train mlp
else
  say "SKIPPED: MNIST from a folder (no --mnist)"
fi

say "Offline: the control center"
use_window

say "Offline: the move into the cluster, and a training there"
offline trainyard up --detach >"$results/move.log" || { cat "$results/move.log"; fail "trainyard up"; }
train cluster trainyard train mlp

say "Removal while Trainyard runs"
check_removal

say "Everything worked."
