#!/bin/bash
# Starts a node with the same JVM flags as in a local cluster; a test compares them. TRAINYARD_* variables hold the
# settings, and NODE_JAVA_OPTS more JVM flags.
set -efuo pipefail

role=worker
previous=
for word in "$@"; do
  [ "$previous" != --role ] || role=$word
  previous=$word
done

# Native libraries read these variables when the process starts. They start no threads of their own,
# because a node divides the work among its threads itself.
export OMP_NUM_THREADS=1 OPENBLAS_NUM_THREADS=1
vectors=()
if cpu=$(grep -m 1 '^flags' /proc/cpuinfo); then
  case "$cpu " in
    *" avx512f "*)
      all=yes
      for flag in avx512bw avx512dq avx512cd avx512vl; do
        case "$cpu " in *" $flag "*) ;; *) all=no ;; esac
      done
      if [ "$all" = yes ]; then
        export OPENBLAS_CORETYPE=SkylakeX
        vectors=(-XX:UseAVX=3)
      fi
      ;;
  esac
fi
# With ARM's SVE, Java 17 compiled no comparisons and blends of vectors. With NEON, it did. Java 25 was not measured.
if [ "$(uname -m)" = aarch64 ] && grep -q '^Features.*\bsve\b' /proc/cpuinfo; then
  vectors=(-XX:UseSVE=0)
fi

# Scaled workers have no configured name. The container's name stays the same after a restart.
if [ -z "${TRAINYARD_NODE_ID:-}" ] && [ "$role" = worker ]; then
  TRAINYARD_NODE_ID=worker-$(hostname)
  export TRAINYARD_NODE_ID
fi
# Prometheus finds scaled workers by address, so they must accept it as a host name.
if [ "${TRAINYARD_HTTP_EXPOSURE:-}" = container ]; then
  own="$(hostname),$(hostname -i | tr ' ' ',')"
  export TRAINYARD_HTTP_ALLOWED_HOSTS="${TRAINYARD_HTTP_ALLOWED_HOSTS:+$TRAINYARD_HTTP_ALLOWED_HOSTS,}$own"
  # Without a published port only containers can reach them. From the host, 0.0.0.0 would be another worker.
  export TRAINYARD_HTTP_ADVERTISED_URL="${TRAINYARD_HTTP_ADVERTISED_URL:-http://$(hostname):${TRAINYARD_HTTP_PORT:?}}"
fi

# The login for Cassandra and Redis. On the command line of a container, all users of the host could read it.
if [ -r /run/trainyard/service-password ]; then
  password=$(cat /run/trainyard/service-password)
  export TRAINYARD_CASSANDRA_USERNAME="${TRAINYARD_CASSANDRA_USERNAME:-trainyard}"
  export TRAINYARD_CASSANDRA_PASSWORD="${TRAINYARD_CASSANDRA_PASSWORD:-$password}"
  case "${TRAINYARD_REDIS_URI:=redis://127.0.0.1:6379}" in
    *@*) ;;
    *) export TRAINYARD_REDIS_URI="${TRAINYARD_REDIS_URI%%://*}://trainyard:$password@${TRAINYARD_REDIS_URI#*://}" ;;
  esac
fi

natives=/opt/trainyard/natives
flags=(
  -XX:+UseSerialGC -XX:-UsePerfData -XX:+ExitOnOutOfMemoryError
  --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow -Dstdout.encoding=UTF-8 -Dstderr.encoding=UTF-8
  -XX:MetaspaceSize=96m -XX:MaxDirectMemorySize=256m
  -Dorg.bytedeco.javacpp.maxphysicalbytes=0
  -Dorg.bytedeco.javacpp.cachedir="$natives"
  -XX:Tier4InvocationThreshold=1000000 -XX:Tier4CompileThreshold=2000000 -XX:Tier4BackEdgeThreshold=10000000
  -XX:Tier3InvokeNotifyFreqLog=13 -XX:Tier3BackedgeNotifyFreqLog=19
  -XX:ProfileMaturityPercentage=0 -XX:CompileCommand=quiet
  -XX:CompileCommand=CompileThresholdScaling,io.trainyard.engine.*::*,0.1 -XX:CompileCommand=CompileThresholdScaling,io.trainyard.data.item.*::*,0.1
  -XX:CompileCommand=CompileThresholdScaling,io.trainyard.data.picture.*::*,0.1
  -XX:CompileCommand=CompileThresholdScaling,sun.security.provider.*::*,0.02 -XX:CompileCommand=CompileThresholdScaling,com.sun.crypto.provider.*::*,0.002
  -XX:CompileCommand=CompileThresholdScaling,io.trainyard.simd.*::*,0.001
  -XX:CompileCommand=BackgroundCompilation,io.trainyard.simd.*::*,false
  -XX:CompileCommand=dontinline,io.trainyard.data.threads.ComputeThreads::* -Djdk.incubator.vector.VECTOR_ACCESS_OOB_CHECK=0
  -XX:CompileCommand=dontinline,io.trainyard.simd.*::* --add-modules=jdk.incubator.vector "${vectors[@]}"
)
if [ "$role" = master ]; then
  flags+=(-Djava.awt.headless=true -Xms96m -Xmx384m -Dorg.bytedeco.javacpp.maxbytes=512m)
else
  # The limit of the heap grows with the threads, up to the 16 for which the container has memory.
  threads=${TRAINYARD_THREADS:-$(nproc --all)}
  [[ $threads =~ ^[1-9][0-9]{0,3}$ ]] || threads=2 # the node refuses it with a message
  heap=$((640 + 28 * ((threads < 2 ? 2 : threads > 16 ? 16 : threads) - 2)))
  # What a worker holds must not grow with it: a streamed dataset is shuffled differently, so threads would change a model.
  if [[ ${NODE_JAVA_OPTS:-} != *-Xmx* ]]; then
    export TRAINYARD_WORKER_HELD_BYTES=${TRAINYARD_WORKER_HELD_BYTES:-259496344}
  fi
  flags+=(-XX:PretenureSizeThreshold=4500k -XX:NewSize=43m -Xms256m "-Xmx${heap}m" -Dorg.bytedeco.javacpp.maxbytes=1536m)
fi

# shellcheck disable=SC2086 # may hold several flags
exec java "${flags[@]}" ${NODE_JAVA_OPTS:-} -cp '/opt/trainyard/lib/*' io.trainyard.node.Main "$@"
