# shellcheck shell=sh
# Finds a JDK, for ./trainyard and ./mvnw.

# Whether a folder has a JDK 25 or later. /usr has none, although macOS has the stub /usr/bin/javac:
# with JAVA_HOME=/usr, that stub would start itself for ever.
is_jdk() {
  [ -x "$1/bin/javac" ] && grep -Eqs '^JAVA_VERSION="(2[5-9]|[3-9][0-9])' "$1/release"
}

# Prints the folder of the JDK in use, or of one in a folder where systems and tools install them.
find_jdk() (
  set +ef
  accept() { if is_jdk "$1"; then echo "$1"; exit; fi; }
  accept "${JAVA_HOME:-}"
  unset JAVA_HOME
  javac=$(command -v javac)
  accept "$(dirname "$(dirname "$(readlink -f "$javac" 2>/dev/null)")")"
  if [ "$(uname)" = Darwin ]; then
    accept "$(PATH=$PATH:/usr/libexec && java_home -v 25+ 2>/dev/null)"
  fi
  # Version managers put scripts on the PATH. The stub of macOS would open a dialog.
  if [ -n "$javac" ] && [ "$(uname):$javac" != Darwin:/usr/bin/javac ]; then
    accept "$("$javac" -J-XshowSettings:properties -version 2>&1 | sed -n 's/^ *java\.home = //p')"
  fi
  for folder in /usr/lib/jvm/* /usr/lib64/jvm/* /usr/java/* /opt/java/* "${HOME:-}"/.sdkman/candidates/java/* "${HOME:-}"/.jdks/* \
    /opt/homebrew/opt/openjdk*/libexec/openjdk.jdk/Contents/Home /usr/local/opt/openjdk*/libexec/openjdk.jdk/Contents/Home; do
    accept "$folder"
  done
  echo "Trainyard needs a JDK 25 for its build: install one with your system's packages (Debian 13: openjdk-25-jdk) or from https://adoptium.net." >&2
  exit 1
)
