#!/bin/bash
# Builds the package for Windows on Debian, installs it under Wine and uses it like a new user. Exits with 0 only if
# everything worked. Needs a JDK 25 and micromamba, and root if Wine or another program is missing.
set -euo pipefail

usage() {
  cat <<END
Usage: installer/try-windows.sh [core | build] [PACKAGE.exe]
  (nothing)    build, install, train all kinds of data, kill the worker, open the window, upgrade and remove
  core         build, install, train a table, kill the worker and remove
  build        only build the package
  PACKAGE.exe  try this package instead of building one
Logs and the screenshot are in installer/target/tried-windows.
END
}

scope=all package=''
for word; do
  case $word in
    core | build) scope=$word ;;
    *.exe) package=$(realpath -e "$word") ;;
    --help) usage; exit 0 ;;
    *) usage >&2; exit 2 ;;
  esac
done

cd "$(dirname "$0")/.."
sources=$PWD
results=$sources/installer/target/tried-windows
cache=${XDG_CACHE_HOME:-$HOME/.cache}/trainyard
jdk=$cache/windows-jdk-25/Library/lib/jvm
work=$(mktemp -d /var/tmp/trainyard-wine.XXXXXX)
screen=
mkdir -p "$results"

unset "${!TRAINYARD_@}" DISPLAY
export WINEPREFIX=$work/prefix WINEDEBUG=-all LC_ALL=C.UTF-8 TRAINYARD_PORTS=any
# No downloads of Mono and Gecko, and no menu entries on Linux. Wine's own Visual C++ libraries are off,
# because they would hide that the package lacks one.
export WINEDLLOVERRIDES='mscoree,mshtml=;winemenubuilder.exe=d;msvcp140,msvcp140_1,msvcp140_2,vcruntime140,vcruntime140_1,vcomp140,concrt140=n'
# Wine's code page is 1252, which lacks the letters of the first name.
user='Мария Müller'
profile=$WINEPREFIX/drive_c/users/$user
installed=$profile/AppData/Local/Programs/Trainyard
bin="C:\\users\\$user\\AppData\\Local\\Programs\\Trainyard\\app\\bin"
shortcut="$profile/AppData/Roaming/Microsoft/Windows/Start Menu/Programs/Trainyard.lnk"

say() { printf '\n== %s (after %d s)\n' "$*" $SECONDS; }
fail() { echo "FAILED: $*" >&2; exit 1; }
windows() { timeout 900 wine "$@" </dev/null; }

await() { # await WHAT COMMAND...
  local what=$1 until=$((SECONDS + 300))
  shift
  until "$@"; do
    [ $SECONDS -lt $until ] || fail "waited in vain for $what"
    sleep 1
  done
}

clean_up() {
  code=$?
  set +e
  if [ -d "$profile/.trainyard" ]; then find "$profile/.trainyard" -name '*.log' -exec cp -t "$results" {} +; fi
  # This ends only the processes of WINEPREFIX.
  if [ -d "$WINEPREFIX" ]; then wineserver -k; wineserver -w; fi
  [ -z "$screen" ] || kill "$screen"
  rm -rf "$work"
  exit $code
}
trap clean_up EXIT

install_tools() {
  local tool missing=()
  for tool in wine:wine wineserver:wine64 makensis:nsis x86_64-w64-mingw32-ld:binutils-mingw-w64-x86-64 python3:python3 \
    Xvfb:xvfb xdotool:xdotool import:imagemagick; do
    command -v "${tool%:*}" >/dev/null || missing+=("${tool#*:}")
  done
  if [ ${#missing[@]} != 0 ]; then
    [ "$(id -u)" = 0 ] || fail "install these first: ${missing[*]}"
    apt-get update -qq
    DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends "${missing[@]}" >"$results/apt.log"
  fi
}

start_wine() {
  mkfifo "$work/screen"
  # Xvfb writes the display number once it is ready.
  Xvfb -displayfd 3 -screen 0 1400x900x24 -nolisten tcp 3>"$work/screen" 2>"$results/xvfb.log" &
  screen=$!
  read -r DISPLAY <"$work/screen"
  export DISPLAY=:$DISPLAY USER=$user
  mkdir "$WINEPREFIX"
  # The server stays, so that a command does not wait for Wine's services. A new prefix would be Windows 7.
  wineserver -p
  windows winecfg -v win10 >"$results/wine.log" 2>&1
  # The tokenizers need ProcessPrng, which Windows 10 has and Wine 8 lacks.
  printf 'EXPORTS\nProcessPrng = advapi32.SystemFunction036\n' >"$work/prng.def"
  x86_64-w64-mingw32-ld --shared -e 0 -o "$WINEPREFIX/drive_c/windows/system32/bcryptprimitives.dll" "$work/prng.def"
}

build() {
  local tool
  if [ ! -x "$jdk/bin/jpackage" ]; then
    command -v micromamba >/dev/null || fail "install micromamba first; it brings the JDK for Windows"
    rm -rf "$cache/windows-jdk-25"
    micromamba create -qy -p "$cache/windows-jdk-25" --platform win-64 -c conda-forge --no-deps openjdk=25
    # The build calls these tools without ".exe". The JDK of conda-forge has no Visual C++ libraries, so they take Wine's.
    for tool in jlink jpackage; do
      # shellcheck disable=SC2016
      printf '#!/bin/sh\nWINEDLLOVERRIDES= exec wine "$0.exe" "$@"\n' >"$jdk/bin/$tool"
      chmod +x "$jdk/bin/$tool"
    done
  fi
  ./mvnw -B -ntp -Pinstaller,windows -Djdk="$jdk" -Dmaven.test.skip=true package \
    >"$results/build.log" 2>&1 </dev/null || { tail -n 40 "$results/build.log" >&2; fail "the build"; }
  package=$(echo "$sources"/installer/target/packages/*.exe)
  echo "MEASURED: $(($(stat -c %s "$package") / 1000000)) MB: $package"
  [ "$(stat -c %s "$package")" -le 300000000 ] || fail "the package has more than 300 MB"
}

user_path() {
  windows reg export 'HKCU\Environment' 'C:\environment.reg' /y >/dev/null
  iconv -f utf-16 -t utf-8 "$WINEPREFIX/drive_c/environment.reg" | sed -n 's/^"Path"="\(.*\)"\r$/\1/p' | sed 's/\\\\/\\/g'
}

set_user_path() { windows reg add 'HKCU\Environment' /v Path /d "$1" /f >/dev/null; }

install_package() { # install_package PATH_BEFORE
  set_user_path "$1"
  windows "$package" /S || fail "the installer ended with $?"
  [ "$(user_path)" = "$long_path;$bin" ] || fail "the PATH is $(user_path)"
  [ -f "$shortcut" ] || fail "the Start menu has no entry"
  # The cmd of Wine finds no command at the end of so long a PATH.
  set_user_path "$bin"
}

# Finds the command on the PATH. It works on C:, because on Z:, Java would find the /proc of Linux.
use() {
  mkdir -p "$profile/OneDrive - Uni"
  (cd "$profile/OneDrive - Uni" &&
    python3 "$sources/installer/try-program.py" --steps "$1" --kill 'wine taskkill /f /pid' -- wine cmd /c trainyard)
}

is_running() {
  # The tasklist of Wine 8 prints nothing. This list is in UTF-16.
  windows wmic process get name | tr -d '\0' >"$work/processes" || fail "wmic"
  grep -aqi 'java\|trainyard' "$work/processes"
}

has_content() { [ "$(import -window root png:- | identify -format %k -)" -gt 500 ]; }

open_window() {
  # Wine writes the target of a shortcut in its code page, so it cannot open that of this user.
  (cd "$profile" && exec wine "$installed/Trainyard.exe") </dev/null >"$results/window.log" 2>&1 &
  await "the content of the window" has_content
  xdotool search --onlyvisible --name Trainyard >/dev/null || fail "no window is called Trainyard"
  import -window root "$results/window.png"
  echo "Screenshot: $results/window.png"
}

upgrade() {
  touch "$installed/app/lib/node/gone-since.jar"
  is_running || fail "Trainyard should run before the upgrade"
  install_package "$long_path;$bin"
  [ ! -e "$installed/app/lib/node/gone-since.jar" ] || fail "the upgrade left a jar of the older version"
  if is_running; then fail "the older version still runs"; fi
  (cd "$profile" && windows cmd /c trainyard runs >"$results/runs.txt")
  grep -q SUCCEEDED "$results/runs.txt" || fail "the runs are gone after the upgrade"
}

remove_package() {
  is_running || fail "Trainyard should run before the removal"
  set_user_path "$long_path;$bin"
  # It returns at once, and a copy of it does the work.
  windows "$installed/Uninstall Trainyard.exe" /S
  await "the removal of $installed" test ! -e "$installed"
  if is_running; then fail "processes still run after the removal"; fi
  [ "$(user_path)" = "$long_path" ] || fail "the removal left the PATH $(user_path)"
  [ ! -e "$shortcut" ] || fail "the removal left the entry in the Start menu"
  if windows reg query 'HKCU\Software\Microsoft\Windows\CurrentVersion\Uninstall\Trainyard' >/dev/null 2>&1; then
    fail "Trainyard is still in the list of programs"
  fi
  [ -n "$(find "$profile/.trainyard" -name '*.db')" ] || fail "the removal deleted the user's data"
}

say "Wine"
install_tools
start_wine
if [ -z "$package" ]; then say "The build"; build; fi
if [ "$scope" = build ]; then exit; fi

say "Installation, with a PATH that is longer than the variables of the installer"
long_path=$(printf 'C:\\Program Files\\another tool %s\\bin;' $(seq 60))'C:\last'
install_package "$long_path"

# Weights that are not in the cache are downloaded.
if [ -d "$cache/weights" ]; then export TRAINYARD_WEIGHTS_DIR=Z:$cache/weights; fi
if [ -n "${SSL_CERT_FILE:-}" ]; then export SSL_CERT_FILE=Z:$SSL_CERT_FILE; fi
if [ "$scope" = core ]; then
  use table,kill
else
  use doctor,table,kill,photos,forecast,texts,sounds
  say "The window"
  open_window
  say "Upgrade while the window is open"
  upgrade
fi

say "Removal while Trainyard runs"
remove_package
say "Everything worked."
