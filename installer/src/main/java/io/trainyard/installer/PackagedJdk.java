package io.trainyard.installer;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;

/**
 * The JDK whose runtime a package contains. It decides which platform the package is for: under
 * Wine, that is not the one that builds.
 *
 * @param description the vendor and the exact version
 */
record PackagedJdk(NativePlatform platform, String description) {
  static PackagedJdk in(Path home) throws IOException {
    Properties release = new Properties();
    try (Reader text = Files.newBufferedReader(home.resolve("release"))) {
      release.load(text);
    }
    return new PackagedJdk(
        NativePlatform.of(value(release, "OS_NAME"), value(release, "OS_ARCH")),
        value(release, "IMPLEMENTOR")
            + " "
            + value(release, "JAVA_RUNTIME_VERSION", "JAVA_VERSION"));
  }

  private static String value(Properties release, String... keys) throws IOException {
    for (String key : keys) {
      if (release.containsKey(key)) {
        return release.getProperty(key).replace("\"", "").strip();
      }
    }
    throw new IOException("The file \"release\" of the JDK lacks " + keys[0]);
  }
}
