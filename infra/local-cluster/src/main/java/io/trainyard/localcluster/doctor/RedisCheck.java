package io.trainyard.localcluster.doctor;

import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.localcluster.install.Installation;
import io.trainyard.localcluster.install.RedisBinary;
import java.util.Locale;

/** Checks that Redis starts: the installed one, or else the one that Trainyard contains. */
final class RedisCheck {
  static final String NAME = "Redis";

  private final RedisBinary binary;

  RedisCheck(TrainyardHome home, Installation installation, String searchPath) {
    binary = new RedisBinary(searchPath, installation, home.folder().resolve("bin"));
  }

  DoctorFinding examine() {
    try {
      RedisBinary.Found found = binary.find();
      return DoctorFinding.ok(NAME, found.program() + " starts, version " + found.version());
    } catch (LocalClusterException e) {
      return missing(String.valueOf(e.getMessage()), System.getProperty("os.name"));
    }
  }

  static DoctorFinding missing(String why, String system) {
    boolean mac = system.toLowerCase(Locale.ROOT).startsWith("mac");
    String sentence = why.replaceFirst(";.*", "").replaceFirst("\\.$", "");
    return DoctorFinding.fails(
        NAME, sentence, mac ? "brew install redis" : "sudo apt-get install redis-server");
  }
}
