# shellcheck shell=sh
# A part of ./mvnw: chooses the JDK, and passes the proxy and the certificate authorities of this computer to Maven.
. "$scriptDir/.mvn/jdk.sh"
JAVA_HOME=$(find_jdk)
export JAVA_HOME

network=${MAVEN_USER_HOME:-$HOME/.m2}/trainyard
"$JAVA_HOME/bin/java" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC "$scriptDir/.mvn/CompanyNetwork.java" "$network"
if [ -n "${https_proxy:-}${HTTPS_PROXY:-}${http_proxy:-}${HTTP_PROXY:-}" ]; then
  set -- --global-settings "$network/settings.xml" "$@"
fi
if ! { echo "${MAVEN_OPTS:-} ${MAVEN_ARGS:-} ${JAVA_TOOL_OPTIONS:-} $*"; cat "$HOME/.mavenrc" /etc/mavenrc 2>/dev/null || :; } | grep -q trustStore; then
  set -- "-Djavax.net.ssl.trustStore=$network/authorities.jks" "$@"
fi

# The wrapper downloads Maven with wget, which knows only the variables in lower case, and not SSL_CERT_FILE.
if command -v wget >/dev/null; then
  wget() {
    https_proxy=${https_proxy:-${HTTPS_PROXY:-}} no_proxy=${no_proxy:-${NO_PROXY:-}} \
      command wget ${SSL_CERT_FILE:+"--ca-certificate=$SSL_CERT_FILE"} "$@"
  }
fi
