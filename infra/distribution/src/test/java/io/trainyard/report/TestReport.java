package io.trainyard.report;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/** A file in JUnit's XML format, as Maven writes it for a class and pytest for a folder. */
record TestReport(String name, double seconds, List<Case> cases) {
  enum Outcome {
    PASSED,
    FAILED,
    SKIPPED
  }

  /**
   * One test.
   *
   * @param name {@code Class.method}, without package and parameters
   */
  record Case(String name, Outcome outcome) {}

  /** Reads the chosen reports in {@code target/test-reports/SUITE} of all modules. */
  static List<TestReport> below(Path root, Predicate<Path> chosen) throws IOException {
    List<TestReport> reports = new ArrayList<>();
    for (Path module : modules(root).toList()) {
      Path folder = module.resolve("target/test-reports");
      try (Stream<Path> files = Files.isDirectory(folder) ? Files.walk(folder) : Stream.empty()) {
        for (Path file : files.filter(TestReport::isReport).filter(chosen).toList()) {
          reports.add(read(file));
        }
      }
    }
    return reports;
  }

  /** The folders that may be modules. In {@code target}, another suite may be deleting files. */
  private static Stream<Path> modules(Path folder) {
    File[] children =
        folder
            .toFile()
            .listFiles(
                child -> child.isDirectory() && !child.getName().matches("target|src|\\..*"));
    Stream<File> below = children == null ? Stream.empty() : Stream.of(children);
    return Stream.concat(Stream.of(folder), below.flatMap(child -> modules(child.toPath())));
  }

  private static boolean isReport(Path file) {
    return file.getFileName().toString().matches("TEST-.*\\.xml");
  }

  private static TestReport read(Path file) throws IOException {
    try {
      var document =
          DocumentBuilderFactory.newDefaultInstance().newDocumentBuilder().parse(file.toFile());
      Element suite = (Element) document.getElementsByTagName("testsuite").item(0);
      NodeList cases = suite.getElementsByTagName("testcase");
      return new TestReport(
          withoutPackage(suite.getAttribute("name")),
          Double.parseDouble(suite.getAttribute("time").replace(",", "")),
          IntStream.range(0, cases.getLength())
              .mapToObj(i -> caseOf((Element) cases.item(i)))
              .toList());
    } catch (SAXException | ParserConfigurationException e) {
      throw new IOException(file + " is no test report", e);
    }
  }

  private static Case caseOf(Element test) {
    String method = test.getAttribute("name").replaceFirst("(?s)\\W.*", "");
    String name =
        withoutPackage(test.getAttribute("classname").replaceFirst("\\[.*", "")) + "." + method;
    if (has(test, "failure") || has(test, "error")) {
      return new Case(name, Outcome.FAILED);
    }
    return new Case(name, has(test, "skipped") ? Outcome.SKIPPED : Outcome.PASSED);
  }

  private static boolean has(Element test, String child) {
    return test.getElementsByTagName(child).getLength() > 0;
  }

  private static String withoutPackage(String name) {
    return name.substring(name.lastIndexOf('.') + 1);
  }

  /** The names of all tests with this outcome. */
  static List<String> named(List<TestReport> reports, Outcome outcome) {
    return reports.stream()
        .flatMap(report -> report.cases.stream())
        .filter(test -> test.outcome() == outcome)
        .map(Case::name)
        .toList();
  }

  static String count(List<TestReport> reports) {
    return "Tests: %s passed, %s failed, %s skipped"
        .formatted(
            named(reports, Outcome.PASSED).size(),
            named(reports, Outcome.FAILED).size(),
            named(reports, Outcome.SKIPPED).size());
  }
}
