package io.trainyard.localcluster.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.dataset.MnistFileName;
import io.trainyard.localcluster.home.TrainyardHome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FolderChecksTest {
  @TempDir Path folder;

  @Test
  void warnsIfOtherUsersCanReadTheToken() throws IOException {
    TrainyardHome home = TrainyardHome.open(folder);
    assertThat(new HomeFolderCheck(home).examine().status()).isEqualTo(CheckStatus.OK);

    Files.setPosixFilePermissions(home.tokenFile(), PosixFilePermissions.fromString("rw-r-----"));

    assertThat(new HomeFolderCheck(home).examine())
        .extracting(DoctorFinding::status, DoctorFinding::remedy)
        .containsExactly(CheckStatus.WARNING, "chmod 600 " + home.tokenFile());
    assertThat(folder.toFile().list()).containsOnly("token", "auth-header");
  }

  @Test
  void findsMnistInTheSamePlacesAsTheMaster() throws IOException {
    Path named = Files.createDirectory(folder.resolve("named"));
    Path cache = Files.createDirectory(folder.resolve("cache"));
    assertThat(new MnistSourceCheck("", cache).examine().found()).contains("synthetic digits");
    assertThat(new MnistSourceCheck(named.toString(), cache).examine())
        .extracting(DoctorFinding::status, DoctorFinding::found)
        .containsExactly(
            CheckStatus.WARNING,
            "TRAINYARD_MNIST_DIR names the folder "
                + named
                + ", which lacks train-images-idx3-ubyte.gz");

    for (MnistFileName file : MnistFileName.values()) {
      Files.createFile(named.resolve(file.packed()));
      Files.createFile(cache.resolve(file.packed().replace("-idx", ".idx")));
    }

    assertThat(new MnistSourceCheck(named.toString(), cache).examine().status())
        .isEqualTo(CheckStatus.OK);
    assertThat(new MnistSourceCheck("", cache).examine().found())
        .isEqualTo("MNIST is in the cache " + cache);
  }
}
