package io.trainyard.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CiSummaryTest {
  @TempDir Path root;
  private List<TestReport> reports;

  @BeforeEach
  void readReportsOfMavenAndPytest() throws IOException {
    write(
        "infra/cli/target/test-reports/long",
        """
        <testsuite name="io.x.SlowIT" time="1,204.2">
          <testcase classname="io.x.SlowIT" name="works"/>
          <testcase classname="io.x.SlowIT" name="breaks"><error/></testcase>
          <testcase classname="io.x.SlowIT[2]" name="write(Path)[1]"><skipped/></testcase>
        </testsuite>\
        """);
    write(
        "target/test-reports/python",
        """
        <testsuites><testsuite name="client" time="3">
          <testcase classname="tests.test_rows" name="test_polars"><skipped/></testcase>
        </testsuite></testsuites>\
        """);
    reports = TestReport.below(root, file -> true);
  }

  private void write(String folder, String report) throws IOException {
    Files.writeString(Files.createDirectories(root.resolve(folder)).resolve("TEST-a.xml"), report);
  }

  @Test
  void countsTheTestsOfAllModules() {
    assertThat(TestReport.count(reports)).isEqualTo("Tests: 1 passed, 1 failed, 2 skipped");
  }

  @Test
  void namesTheSlowestClassFirst() {
    assertThat(new CiSummary(reports, List.of()).slowest())
        .containsExactly(" 1204 s  SlowIT", "    3 s  client");
  }

  @Test
  void onlyAListedSkipIsNoProblem() {
    assertThat(new CiSummary(reports, List.of("SlowIT.write", "SlowIT.breaks")).problems())
        .containsExactly(
            "Failed: SlowIT.breaks",
            "Skipped, but not in .ci/allowed-skips: test_rows.test_polars");
  }
}
