package io.trainyard.localcluster.install;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** An installed Java: its {@code java} executable and its version, such as {@code 17.0.12+7}. */
public record JavaInstallation(Path executable, String version) {
  private static final Pattern RUNTIME_VERSION =
      Pattern.compile("^JAVA_RUNTIME_VERSION=\"([^\"]+)\"", Pattern.MULTILINE);
  private static final Pattern VERSION =
      Pattern.compile("^JAVA_VERSION=\"([^\"]+)\"", Pattern.MULTILINE);

  public static JavaInstallation ofThisProcess() {
    return new JavaInstallation(CurrentJava.path(), Runtime.version().toString());
  }

  /** The Java in a folder such as {@code JAVA_HOME}; empty if there is none. */
  static Optional<JavaInstallation> in(Path home) {
    Path executable = CurrentJava.in(home.resolve("bin"));
    Path release = home.resolve("release");
    if (!Files.isExecutable(executable) || !Files.isReadable(release)) {
      return Optional.empty();
    }
    try {
      String text = Files.readString(release);
      return group(RUNTIME_VERSION, text)
          .or(() -> group(VERSION, text))
          .map(version -> new JavaInstallation(executable, version));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  private static Optional<String> group(Pattern pattern, String text) {
    Matcher matcher = pattern.matcher(text);
    return matcher.find() ? Optional.of(matcher.group(1)) : Optional.empty();
  }

  /** Some builds lack the archive of Java's own classes, and do not start if told to add to it. */
  public boolean canWriteClassArchives() {
    return Stream.of("../lib/server/classes.jsa", "server/classes.jsa")
        .anyMatch(archive -> Files.exists(executable.resolveSibling(archive)));
  }

  /** The first number of the version, such as 17. */
  public int feature() {
    Matcher number = Pattern.compile("\\d+").matcher(version);
    return number.find() ? Integer.parseInt(number.group()) : 0;
  }
}
