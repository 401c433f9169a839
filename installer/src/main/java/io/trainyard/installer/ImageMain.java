package io.trainyard.installer;

import java.nio.file.Path;
import java.time.Instant;

/**
 * Fills an application image. Arguments: the root of the source tree, the image's app folder, the
 * version, the modification time for all files, whether to skip the rehearsal, the JDK of the
 * package, and that for Cassandra. Without the rehearsal, the first start takes longer.
 */
public final class ImageMain {
  private ImageMain() {}

  public static void main(String[] args) throws Exception {
    PackagedJdk jdk = PackagedJdk.in(Path.of(args[5]));
    String runtimes = jdk.description();
    if (jdk.platform().system() != NativePlatform.Os.WINDOWS) {
      runtimes += ", and for Cassandra " + PackagedJdk.in(Path.of(args[6])).description();
    }
    ApplicationImage image =
        new ApplicationImage(
            Path.of(args[0]), Path.of(args[1]), args[2], Instant.parse(args[3]), jdk);
    image.fill(runtimes);
    if (image.isForWindows()) {
      return;
    }
    image.addCompletion();
    if (!Boolean.parseBoolean(args[4])) {
      image.rehearse();
    }
  }
}
