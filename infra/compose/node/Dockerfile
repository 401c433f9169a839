# The image of master, workers and gateway, built from the sources. Works with the classic builder and with BuildKit.
ARG JDK_IMAGE=eclipse-temurin:25-jdk-noble
ARG JRE_IMAGE=eclipse-temurin:25-jre-noble
ARG CASSANDRA_IMAGE=cassandra:5.0.9

# Only the poms, so that the layer with the downloads below stays valid until a pom changes.
FROM ${JDK_IMAGE} AS poms
WORKDIR /poms
COPY . .
RUN find . -type f ! -name pom.xml ! -path './.mvn/*' ! -name mvnw -delete && find . -type d -empty -delete

FROM ${CASSANDRA_IMAGE} AS cassandra

FROM ${JDK_IMAGE} AS build
WORKDIR /src
ENV MAVEN="./mvnw -q -B --no-transfer-progress -Dmaven.test.skip=true -Dunrehearsed=true -Ddownload.plugin.skip=true -pl worker-node/node -am"
COPY --from=poms /poms .
RUN $MAVEN package && find . -name target -type d -prune -exec rm -rf {} +
COPY . .
RUN $MAVEN package && mkdir -p /app/lib && \
    cp worker-node/node/target/lib/*.jar worker-node/*/target/*.jar /app/lib/
# The Cassandra nodes get this jar, which checks passwords. Their image has Java 17 and the libraries that it needs; Maven would
# download them all again.
COPY --from=cassandra /opt/cassandra/lib /cassandra
RUN javac --release 17 -proc:none -d /login -cp '/cassandra/*:/app/lib/*' infra/services/cassandra/src/main/java/io/trainyard/cassandra/*.java && \
    jar --create --file /app/lib/cassandra-login.jar -C /login .
# The gateway, with the classes that it uses. For its whole module, Maven would download the services of a local cluster.
RUN gateway=infra/local-cluster/src/main && \
    javac -proc:none -encoding UTF-8 -d /gateway -cp '/app/lib/*' -sourcepath $gateway/java $gateway/java/io/trainyard/localcluster/sharing/GatewayMain.java && \
    jar --create --file /app/lib/gateway.jar -C /gateway . -C $gateway/resources supervisor-logback.xml

FROM ${JRE_IMAGE}
# ND4J needs the OpenMP runtime; heif-convert reads HEIC and AVIF pictures, and FFmpeg M4A and Opus.
RUN apt-get update && apt-get install -y --no-install-recommends libgomp1 libheif-examples libheif-plugin-libde265 libheif-plugin-dav1d ffmpeg && rm -rf /var/lib/apt/lists/* && \
    groupadd --gid 10001 trainyard && \
    useradd --uid 10001 --gid 10001 --no-create-home --home-dir /var/lib/trainyard --shell /usr/sbin/nologin trainyard && \
    mkdir -p /var/lib/trainyard /var/lib/trainyard-threads /opt/trainyard/natives /run/trainyard && \
    chown 10001:10001 /var/lib/trainyard /var/lib/trainyard-threads /opt/trainyard/natives /run/trainyard
COPY --from=build /app/lib /opt/trainyard/lib/
COPY infra/compose/node/*.sh /opt/trainyard/bin/
RUN chmod 0755 /opt/trainyard/bin/*.sh
USER 10001:10001
# Unpacks and tests the native libraries now, so that containers start faster.
RUN /opt/trainyard/bin/node.sh --warm-up
WORKDIR /var/lib/trainyard
VOLUME /var/lib/trainyard
HEALTHCHECK --interval=10s --timeout=5s --start-period=240s --retries=3 CMD ["/opt/trainyard/bin/health.sh"]
ENTRYPOINT ["/opt/trainyard/bin/node.sh"]
CMD ["--role", "worker"]
