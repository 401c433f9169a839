package io.trainyard.cli.command;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Properties;
import picocli.CommandLine.IVersionProvider;

/** The version of this program, and the Java runtime and operating system that run it. */
public final class ProgramVersion implements IVersionProvider {
  private static final String BUILD = "/io/trainyard/cli/build.properties";

  /**
   * Returns a text such as {@code Trainyard 0.1.0 (3f2a91c, 2026-12-17)}. A class folder has no
   * version, and a build outside a git clone has no commit.
   */
  public static String text() {
    String version = ProgramVersion.class.getPackage().getImplementationVersion();
    Properties build = new Properties();
    try (InputStream in = ProgramVersion.class.getResourceAsStream(BUILD)) {
      if (in != null) {
        build.load(in);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    String commit = build.getProperty("git.commit.id.abbrev", "");
    String day = build.getProperty("git.commit.time", "");
    return "Trainyard "
        + (version == null ? "(development build)" : version)
        + (commit.isEmpty() ? "" : " (" + commit + ", " + day + ")");
  }

  @Override
  public String[] getVersion() {
    String platform =
        "Java %s from %s, %s %s %s"
            .formatted(
                System.getProperty("java.version"),
                System.getProperty("java.vendor"),
                System.getProperty("os.name"),
                System.getProperty("os.version"),
                System.getProperty("os.arch"));
    return new String[] {text(), platform};
  }
}
