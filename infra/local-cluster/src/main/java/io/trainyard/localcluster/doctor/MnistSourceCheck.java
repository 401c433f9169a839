package io.trainyard.localcluster.doctor;

import io.trainyard.contract.dataset.MnistFileName;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;

/**
 * Checks where MNIST comes from when the first run needs it.
 *
 * @param named the folder that TRAINYARD_MNIST_DIR names; may be blank
 */
record MnistSourceCheck(String named, Path cache) {
  static final String NAME = "MNIST";
  static final String VARIABLE = "TRAINYARD_MNIST_DIR";

  DoctorFinding examine() {
    if (!named.isBlank()) {
      return missingIn(Path.of(named))
          .map(file -> incomplete(named, file))
          .orElse(DoctorFinding.ok(NAME, "MNIST is in the folder " + named));
    }
    return DoctorFinding.ok(
        NAME,
        missingIn(cache).isEmpty()
            ? "MNIST is in the cache " + cache
            : "MNIST is downloaded when it is first used; offline, `trainyard train` uses synthetic"
                + " digits instead");
  }

  private static DoctorFinding incomplete(String folder, MnistFileName file) {
    return DoctorFinding.warning(
        NAME,
        VARIABLE + " names the folder " + folder + ", which lacks " + file.packed(),
        Shell.HERE.set(VARIABLE, "/folder/with/its/four/files"));
  }

  private static Optional<MnistFileName> missingIn(Path folder) {
    return Arrays.stream(MnistFileName.values())
        .filter(file -> file.in(folder).isEmpty())
        .findFirst();
  }
}
