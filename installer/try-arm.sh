#!/bin/bash
# Shows under QEMU that ARM trains the same weights as this x86-64 computer from the same start, and that the native libraries load there.
# Needs Debian, a build (./mvnw package), and root if QEMU is missing. Keeps its downloads in ~/.cache/trainyard/arm.
set -euo pipefail

root=$(cd "$(dirname "$0")/.." && pwd)
jars=$root/infra/distribution/target/trainyard/lib/node
cache=${XDG_CACHE_HOME:-$HOME/.cache}/trainyard/arm
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
fail() { echo "$*" >&2; exit 1; }

# Unpacks the Java of Debian 13 for arm64 into the cache. The packages of this computer stay as they are.
get_java() {
  mkdir -p "$work"/apt/{lists,archives}/partial "$work/system"
  echo 'deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] http://deb.debian.org/debian trixie main' >"$work/apt/sources.list"
  local apt=(apt-get -qq -o APT::Architecture=arm64 -o APT::Architectures=arm64 -o Debug::NoLocking=true -o APT::Sandbox::User="$(id -un)"
    -o Dir::Etc::SourceList="$work/apt/sources.list" -o Dir::Etc::SourceParts=-
    -o Dir::State::Lists="$work/apt/lists" -o Dir::State::Status=/dev/null -o Dir::Cache="$work/apt")
  "${apt[@]}" update
  (cd "$work/apt" && "${apt[@]}" download openjdk-25-jre-headless libc6 libgcc-s1 libstdc++6 libgomp1 zlib1g)
  for package in "$work"/apt/*.deb; do dpkg-deb --extract "$package" "$work/system"; done
  # Java's settings are links into /etc.
  for link in $(find "$work/system" -lname '/*'); do ln -sfnr "$work/system$(readlink "$link")" "$link"; done
  ln -s usr/lib "$work/system/lib"
  mv "$work/system" "$cache/java-25"
}

# The class path of the build, with the arm64 version of each jar that is for x86-64.
arm_class_path() {
  local jar name group
  for jar in "$jars"/*.jar; do
    if [[ ${jar##*/} =~ ^([a-z4-]+)-([0-9].*)-linux-x86_64 ]]; then
      name=${BASH_REMATCH[1]}
      jar=$cache/$name-${BASH_REMATCH[2]}-linux-arm64.jar
      case $name in nd4j*) group=org.nd4j ;; *) group=org.bytedeco ;; esac
      [ -f "$jar" ] || (cd "$root" && ./mvnw -q -B -N dependency:copy -DoutputDirectory="$cache" \
        -Dartifact="$group:$name:${BASH_REMATCH[2]}:jar:linux-arm64" >&2)
    fi
    printf '%s:' "$jar"
  done
}

# NAME CLASS_PATH JAVA...: the flags compile the layers early, so that most steps run as vector instructions.
train() {
  OMP_NUM_THREADS=1 "${@:3}" -XX:+UseSerialGC --enable-native-access=ALL-UNNAMED --add-modules=jdk.incubator.vector -Djdk.incubator.vector.VECTOR_ACCESS_OOB_CHECK=0 -Djava.io.tmpdir="$work" \
    -XX:Tier4InvocationThreshold=100000 -XX:Tier4CompileThreshold=200000 -XX:ProfileMaturityPercentage=0 -XX:CompileCommand=quiet \
    '-XX:CompileCommand=CompileThresholdScaling,io.trainyard.simd.*::*,0.01' '-XX:CompileCommand=dontinline,io.trainyard.simd.*::*' \
    '-XX:CompileCommand=BackgroundCompilation,io.trainyard.simd.*::*,false' -XX:+PrintCompilation \
    -Dorg.bytedeco.javacpp.cachedir="$work/natives-$1" -cp "$2:$work" TrainedWeights >"$work/$1.log" 2>"$work/$1.errors" ||
    fail "The training on $1 failed: $(cat "$work/$1.errors")"
  grep '^weights of' "$work/$1.errors" >"$work/$1.weights"
}

[ -d "$jars" ] || fail "Build Trainyard first: ./mvnw -DskipTests package"
command -v qemu-aarch64-static >/dev/null || { apt-get update -qq && apt-get install -qqy --no-install-recommends qemu-user-static >/dev/null; }
mkdir -p "$cache"
[ -d "$cache/java-25" ] || get_java
arm_jars=$(set -e; arm_class_path)
javac -proc:none -nowarn -cp "$jars/*" -d "$work" "$root/installer/arm/TrainedWeights.java"

train x86-64 "$jars/*" java &
# Like Apple's processors, Neoverse N1 has NEON and no SVE.
train arm64 "$arm_jars" qemu-aarch64-static -cpu neoverse-n1 -L "$cache/java-25" "$cache/java-25/usr/lib/jvm/java-25-openjdk-arm64/bin/java"
wait $!

grep -aq ' 4  *io.trainyard.simd.tile.WideTileProduct::compute' "$work/arm64.log" || fail "The wide tile was not compiled for NEON."
diff "$work/x86-64.weights" "$work/arm64.weights" || fail "ARM trains other weights than x86-64."
cat "$work/arm64.weights"
echo "ARM trains the same weights as x86-64 ($SECONDS s)."
