package io.trainyard.guard;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.codec.DataFormat;
import java.io.IOException;
import java.lang.module.ModuleDescriptor.Version;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** No two releases have the same version, and all parts of one release do. */
class VersionTest {
  private static final Path ROOT = RepositoryTest.root();

  @Test
  void theProgramIsNewerThanEveryRelease() throws IOException {
    Version own = Version.parse(version());

    assertThat(version()).matches("\\d+\\.\\d+\\.\\d+");
    try (Stream<Path> releases =
        Files.list(ROOT.resolve("infra/distribution/src/test/resources/released"))) {
      assertThat(releases.map(folder -> Version.parse(folder.getFileName().toString())))
          .isNotEmpty()
          .allSatisfy(release -> assertThat(release).isLessThan(own));
    }
  }

  @Test
  void everyReleaseRefusesTheDataOfThisVersion() throws IOException {
    try (Stream<Path> releases =
        Files.list(ROOT.resolve("infra/distribution/src/test/resources/released"))) {
      assertThat(releases).hasSize(DataFormat.CURRENT - 1);
    }
  }

  @Test
  void otherFilesNameTheSameVersion() throws IOException {
    String version = version();

    assertThat(io.trainyard.contract.api.Version.CURRENT.text()).isEqualTo(version);
    assertThat(read("worker-node/client-python/src/trainyard/version.py"))
        .contains("VERSION = \"" + version + "\"");
    assertThat(read("worker-node/client-python/pyproject.toml"))
        .contains("version = \"" + version + "\"");
    assertThat(read("infra/kubernetes/nodes/kustomization.yml")).contains("newTag: " + version);
    assertThat(read("infra/kubernetes/README.md")).contains("trainyard/node:" + version);
    assertThat(read("CHANGELOG.md")).contains("## Unreleased (" + version + ")");
  }

  private static String version() throws IOException {
    return Pattern.compile("<version>(.+?)</version>")
        .matcher(read("pom.xml"))
        .results()
        .findFirst()
        .orElseThrow()
        .group(1);
  }

  private static String read(String file) throws IOException {
    return Files.readString(ROOT.resolve(file));
  }
}
