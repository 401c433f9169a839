package io.trainyard.localcluster.doctor;

import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.localcluster.install.Installation;
import io.trainyard.localcluster.install.RedisBinary;

/** Checks that Redis starts: the installed one, or else the one that Trainyard contains. */
final class RedisCheck {
  static final String NAME = "Redis";

  private final RedisBinary binary;

  RedisCheck(TrainyardHome home, Installation installation, String searchPath) {
    binary = new RedisBinary(searchPath, installation, home.folder().resolve("bin"));
  }

  DoctorFinding examine(boolean embedded) {
    try {
      RedisBinary.Found found = binary.find();
      return DoctorFinding.ok(NAME, found.program() + " starts, version " + found.version());
    } catch (LocalClusterException e) {
      String sentence = String.valueOf(e.getMessage()).replaceFirst(";.*|\\.$", "");
      return embedded
          ? DoctorFinding.ok(
              NAME,
              "The embedded mode needs none; a local cluster needs `"
                  + binary.installCommand()
                  + "`")
          : DoctorFinding.fails(NAME, sentence, binary.installCommand());
    }
  }
}
