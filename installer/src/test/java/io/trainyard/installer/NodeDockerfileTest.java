package io.trainyard.installer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class NodeDockerfileTest {
  @Test
  void usesThePackagedJarsAndHasNoBuildStage() throws IOException {
    String ofJars =
        NodeDockerfile.ofJars(Files.readString(Path.of("../infra/compose/node/Dockerfile")));

    assertThat(ofJars)
        .contains("ARG JRE_IMAGE=", "--warm-up", "ENTRYPOINT")
        .contains(
            "COPY lib/node lib/cassandra/cassandra-[0-9]*.jar lib/cli/local-cluster-*.jar /opt/trainyard/lib/\n")
        .doesNotContain("--from", "JDK_IMAGE", "MAVEN", "CASSANDRA_IMAGE");
    assertThat(ofJars.lines().filter(line -> line.startsWith("FROM"))).hasSize(1);
  }
}
