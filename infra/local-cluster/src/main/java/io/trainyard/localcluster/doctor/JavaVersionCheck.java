package io.trainyard.localcluster.doctor;

import io.trainyard.localcluster.install.CurrentJava;
import io.trainyard.localcluster.install.JavaInstallation;
import io.trainyard.localcluster.install.ServiceJava;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Checks the Java version of this process, and the Java that runs the services. */
final class JavaVersionCheck {
  static final String NAME = "Java";
  private static final String REMEDY = Shell.HERE.set("JAVA_HOME", "/path/to/jdk-17");

  private JavaVersionCheck() {}

  static DoctorFinding ofThisProcess() {
    return judge(
        Runtime.version(),
        System.getProperty("java.vendor", ""),
        CurrentJava.path(),
        ServiceJava.ofThisMachine().find());
  }

  /**
   * @param program the java executable of this process
   * @param services the Java for the services; empty if there is none
   */
  static DoctorFinding judge(
      Runtime.Version version, String vendor, Path program, Optional<JavaInstallation> services) {
    String java = "Java " + number(version) + (vendor.isBlank() ? "" : " from " + vendor);
    if (!Files.isExecutable(program)) {
      return DoctorFinding.fails(
          NAME, java + " has no executable file " + program + " to start the services", REMEDY);
    }
    if (services.isEmpty() && Shell.HERE == Shell.POSIX) {
      return DoctorFinding.ok(
          NAME, java + ", " + program + "; a local cluster downloads Java 17 for Cassandra");
    }
    Path other = services.map(JavaInstallation::executable).orElse(program);
    return DoctorFinding.ok(
        NAME, java + ", " + program + (other.equals(program) ? "" : "; the services use " + other));
  }

  private static String number(Runtime.Version version) {
    return version.version().stream().map(String::valueOf).reduce((a, b) -> a + "." + b).orElse("");
  }
}
