package io.trainyard.localcluster.doctor;

import io.trainyard.localcluster.LocalClusterException;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.localcluster.install.CassandraJava;
import io.trainyard.localcluster.install.CurrentJava;
import io.trainyard.localcluster.install.Installation;
import io.trainyard.localcluster.install.JavaInstallation;
import io.trainyard.localcluster.install.RedisBinary;
import io.trainyard.system.converter.ConverterProgram;
import io.trainyard.system.converter.HeifConverter;
import io.trainyard.system.converter.InstallCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Checks the other programs that Trainyard runs: Java, Redis and the converters. */
final class ProgramChecks {
  private static final String JAVA = "Java";
  static final String REDIS = "Redis";
  static final String PHOTOS = "Photos";
  static final String SOUNDS = "Sounds";

  private ProgramChecks() {}

  /** Checks the Java of this process, and the one for Cassandra. */
  static DoctorFinding java() {
    return java(
        Runtime.version(),
        System.getProperty("java.vendor", ""),
        CurrentJava.path(),
        CassandraJava.ofThisMachine().find());
  }

  /**
   * @param program the java executable of this process
   * @param cassandra the Java for Cassandra; empty if there is none
   */
  static DoctorFinding java(
      Runtime.Version version, String vendor, Path program, Optional<JavaInstallation> cassandra) {
    String number =
        version.version().stream().map(String::valueOf).collect(Collectors.joining("."));
    String java = "Java " + number + (vendor.isBlank() ? "" : " from " + vendor);
    if (!Files.isExecutable(program)) {
      return DoctorFinding.fails(
          JAVA,
          java + " has no executable file " + program + " to start the services",
          Shell.HERE.set("JAVA_HOME", "/path/to/jdk-25"));
    }
    if (cassandra.isEmpty() && Shell.HERE == Shell.POSIX) {
      return DoctorFinding.ok(
          JAVA, java + ", " + program + "; a local cluster downloads Java 17 for Cassandra");
    }
    String other = cassandra.map(it -> "; Cassandra uses " + it.executable()).orElse("");
    return DoctorFinding.ok(JAVA, java + ", " + program + other);
  }

  /** Checks that Redis starts: the installed one, or else the one that Trainyard contains. */
  static DoctorFinding redis(
      TrainyardHome home, Installation installation, String searchPath, boolean embedded) {
    RedisBinary binary = new RedisBinary(searchPath, installation, home.folder().resolve("bin"));
    try {
      RedisBinary.Found found = binary.find();
      return DoctorFinding.ok(REDIS, found.program() + " starts, version " + found.version());
    } catch (LocalClusterException e) {
      String sentence = String.valueOf(e.getMessage()).replaceFirst(";.*|\\.$", "");
      return embedded
          ? DoctorFinding.ok(
              REDIS,
              "The embedded mode needs none; a local cluster needs `"
                  + binary.installCommand()
                  + "`")
          : DoctorFinding.fails(REDIS, sentence, binary.installCommand());
    }
  }

  static DoctorFinding photos() throws IOException {
    return HeifConverter.INSTALLED.works()
        ? DoctorFinding.ok(PHOTOS, "A converter for HEIC and AVIF is installed")
        : DoctorFinding.warning(
            PHOTOS,
            "HEIC photos from iPhones and AVIF pictures need a converter",
            InstallCommand.ofThisComputer());
  }

  static DoctorFinding sounds(String searchPath) {
    List<ConverterProgram> programs =
        ConverterProgram.find(ConverterProgram.FOR_SOUNDS, searchPath);
    if (!programs.isEmpty() && !programs.get(0).is("ffmpeg")) {
      return DoctorFinding.ok(
          SOUNDS,
          "macOS converts M4A; WebM, Opus and WMA need `" + InstallCommand.ofFfmpeg() + "`");
    }
    return programs.isEmpty()
        ? DoctorFinding.warning(
            SOUNDS, "M4A and Opus clips from phones need a converter", InstallCommand.ofFfmpeg())
        : DoctorFinding.ok(SOUNDS, "A converter for M4A and Opus is installed");
  }
}
