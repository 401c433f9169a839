package io.trainyard.localcluster.install;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NativeLibrariesFolderTest {
  @TempDir Path folder;

  @Test
  void usesTheUsersFolderUnlessTheInstallationHasTheLibrary() throws IOException {
    Installation installation = installation("maths-1.jar");
    Path own = folder.resolve("own");
    assertThat(new NativeLibrariesFolder(installation, own).folder()).isEqualTo(own);

    Files.createDirectories(folder.resolve("unpacked/maths-1.jar"));
    NativeLibrariesFolder.moveIntoInstallation(installation, folder.resolve("unpacked"));

    assertThat(new NativeLibrariesFolder(installation, own).folder())
        .isEqualTo(folder.resolve("lib/natives"));
    assertThat(folder.resolve("unpacked")).doesNotExist();
    Files.createDirectories(folder.resolve("lib/natives/tokenizers"));
    assertThat(NativeLibrariesFolder.isPackagedIn(installation)).isTrue();
  }

  @Test
  void replacesTheLibraryOfAnotherVersion() throws IOException {
    Installation installation = installation("maths-2.jar");
    Path own = folder.resolve("own");
    Files.createDirectories(folder.resolve("lib/natives/maths-1.jar"));
    assertThat(new NativeLibrariesFolder(installation, own).folder()).isEqualTo(own);

    Files.createDirectories(folder.resolve("unpacked/maths-2.jar"));
    NativeLibrariesFolder.moveIntoInstallation(installation, folder.resolve("unpacked"));

    assertThat(folder.resolve("lib/natives/maths-1.jar")).doesNotExist();
    assertThat(new NativeLibrariesFolder(installation, own).folder())
        .isEqualTo(folder.resolve("lib/natives"));
  }

  private Installation installation(String jar) throws IOException {
    Path jars = Files.createDirectories(folder.resolve("lib/node"));
    Files.writeString(jars.resolve(jar), "jar");
    return new Installation.Distribution(folder.resolve("lib"));
  }
}
