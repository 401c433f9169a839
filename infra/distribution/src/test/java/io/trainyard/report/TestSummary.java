package io.trainyard.report;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.List;

/**
 * Ends a build with the count of its tests. It runs in Maven's JVM. Arguments: the root of the
 * repository, and the suite.
 */
public final class TestSummary {
  private TestSummary() {}

  public static void main(String[] args) throws IOException {
    long buildStart = ManagementFactory.getRuntimeMXBean().getStartTime();
    List<TestReport> reports =
        TestReport.below(
            Path.of(args[0]),
            file ->
                file.endsWith(Path.of(args[1]).resolve(file.getFileName()))
                    && file.toFile().lastModified() >= buildStart);
    if (reports.stream().allMatch(report -> report.cases().isEmpty())) {
      throw new IllegalStateException(
          "No test has run. Is the name right, and does it need -Plong or -Pfaults?");
    }
    String count =
        "The reports, with the reason for each skip, are in target/test-reports of each module.%n%s"
            .formatted(TestReport.count(reports));
    // Only this comes after Maven's own summary.
    Runtime.getRuntime().addShutdownHook(new Thread(() -> System.out.println(count)));
  }
}
