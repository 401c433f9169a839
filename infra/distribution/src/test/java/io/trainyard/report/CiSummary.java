package io.trainyard.report;

import io.trainyard.report.TestReport.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Prints the slowest classes of all suites, and fails on a skip that is not listed. Arguments: the
 * list of allowed skips, and the clones in which tests have run.
 */
public record CiSummary(List<TestReport> reports, List<String> allowedSkips) {
  private static final int SLOWEST = 20;

  public static void main(String[] args) throws IOException {
    List<TestReport> reports = new ArrayList<>();
    for (String clone : List.of(args).subList(1, args.length)) {
      reports.addAll(TestReport.below(Path.of(clone), file -> true));
    }
    CiSummary summary = new CiSummary(reports, Files.readAllLines(Path.of(args[0])));
    System.out.println("The slowest classes:");
    summary.slowest().forEach(System.out::println);
    summary.problems().forEach(System.out::println);
    System.out.println(TestReport.count(reports));
    System.exit(summary.problems().isEmpty() ? 0 : 1);
  }

  List<String> slowest() {
    return reports.stream()
        .sorted(Comparator.comparingDouble(TestReport::seconds).reversed())
        .limit(SLOWEST)
        .map(report -> String.format(Locale.ROOT, "%5.0f s  %s", report.seconds(), report.name()))
        .toList();
  }

  List<String> problems() {
    return Stream.of(
            // An assumption before all tests of a class leaves a report without cases.
            reports.stream()
                .filter(report -> report.cases().isEmpty())
                .map(report -> "No test has run in " + report.name()),
            TestReport.named(reports, Outcome.FAILED).stream().map(name -> "Failed: " + name),
            TestReport.named(reports, Outcome.SKIPPED).stream()
                .filter(name -> !allowedSkips.contains(name))
                .map(name -> "Skipped, but not in .ci/allowed-skips: " + name))
        .flatMap(lines -> lines)
        .distinct()
        .toList();
  }
}
