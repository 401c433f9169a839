package io.trainyard.cli.command;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Properties;

/**
 * The version of this program.
 *
 * @param version empty if the program runs from a class folder
 * @param commit empty if the program was built outside a git clone
 * @param day the date of the commit
 */
public record ProgramVersion(String version, String commit, String day) {
  private static final String BUILD = "/io/trainyard/cli/build.properties";

  public static ProgramVersion ofThisProcess() {
    String version = ProgramVersion.class.getPackage().getImplementationVersion();
    Properties build = new Properties();
    try (InputStream in = ProgramVersion.class.getResourceAsStream(BUILD)) {
      if (in != null) {
        build.load(in);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return new ProgramVersion(
        version == null ? "" : version,
        build.getProperty("git.commit.id.abbrev", ""),
        build.getProperty("git.commit.time", ""));
  }

  /** {@code Trainyard 0.1.0 (3f2a91c, 2026-12-17)}. */
  public String text() {
    return "Trainyard "
        + (version.isEmpty() ? "(development build)" : version)
        + (commit.isEmpty() ? "" : " (" + commit + ", " + day + ")");
  }

  /** The Java runtime and the operating system. */
  public static String platform() {
    return "Java %s from %s, %s %s %s"
        .formatted(
            System.getProperty("java.version"),
            System.getProperty("java.vendor"),
            System.getProperty("os.name"),
            System.getProperty("os.version"),
            System.getProperty("os.arch"));
  }
}
