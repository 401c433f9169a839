package io.trainyard.tools.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.install.ClassPath;
import io.trainyard.localcluster.install.Installation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PeerProgramTest {
  @TempDir Path clone;
  private Path target;
  private Installation installation;

  @BeforeEach
  void buildClone() throws IOException {
    Path lib = clone.resolve("infra/distribution/target/trainyard/lib");
    Files.createDirectories(lib.resolve("node"));
    Files.createDirectories(lib.resolve("child"));
    installation = new Installation.Distribution(lib);
    target = clone.resolve("infra/peer/target");
  }

  @Test
  void findsTheProgramThatTheCloneHasBuilt() throws IOException {
    Files.createDirectories(target.resolve("classes"));
    Files.createDirectories(target.resolve("lib"));

    assertThat(PeerProgram.find(installation, "Linux", "amd64").target()).isEqualTo(target);
  }

  @Test
  void saysThatAnInstallationHasNoPyTorch() {
    assertThatThrownBy(() -> PeerProgram.find(installation, "Linux", "amd64"))
        .isInstanceOf(LocalClusterException.class)
        .hasMessageContaining("run `./trainyard bench --peer` in a clone");
  }

  @Test
  void saysThatOtherSystemsAreNotSupported() {
    assertThatThrownBy(() -> PeerProgram.find(installation, "Mac OS X", "aarch64"))
        .isInstanceOf(LocalClusterException.class)
        .hasMessageContaining("needs Linux on x86-64, and this is Mac OS X on aarch64");
  }

  @Test
  void saysWhyTheProgramFailed() throws IOException {
    Files.createDirectories(target);
    PeerProgram broken = new PeerProgram(target, new ClassPath(clone, List.of()));

    assertThatThrownBy(
            () -> broken.train(clone, ModelType.MLP, Hyperparameters.defaultsOf(ModelType.MLP), 1))
        .isInstanceOf(LocalClusterException.class)
        .hasMessageContaining("ChildMain")
        .hasMessageContaining("peer.log");
  }
}
