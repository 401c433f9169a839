package io.trainyard.localcluster.process;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StartLogTest {
  @TempDir Path folder;

  @Test
  void theFirstErrorComesFirst() throws IOException {
    StartLog log = start("fine", "ERROR disk", "at a", "ERROR closing", "bye");

    assertThat(log.excerpt(2)).containsExactly("ERROR disk", "at a");
    assertThat(log.excerpt(10)).containsExactly("ERROR disk", "at a", "ERROR closing", "bye");
  }

  @Test
  void withoutAnErrorItHasTheLastLines() throws IOException {
    assertThat(start("MAX_ERRORS = 3", "b", "c").excerpt(2)).containsExactly("b", "c");
    assertThat(StartLog.fromNowOn(folder.resolve("none")).excerpt(2)).isEmpty();
  }

  @Test
  void theErrorOfAnEarlierStartIsLeftOut() throws IOException {
    start("ERROR The database is damaged.");

    assertThat(start().excerpt(10)).isEmpty();
    assertThat(start("X is not a setting.").excerpt(10)).containsExactly("X is not a setting.");
  }

  @Test
  void theNoticesOfTheJvmDoNotComeBeforeTheCause() throws IOException {
    StartLog log =
        start(
            "Picked up JAVA_TOOL_OPTIONS: -Xss1m",
            "WARNING: Using incubator modules: jdk.incubator.vector",
            "X is not a setting.");

    assertThat(log.excerpt(10)).containsExactly("X is not a setting.");
  }

  @Test
  void aRotatedFileIsReadFromItsBeginning() throws IOException {
    start("a long line of an earlier start");
    StartLog log = start();
    Files.write(log.path(), List.of("new"));

    assertThat(log.excerpt(10)).containsExactly("new");
  }

  private StartLog start(String... lines) throws IOException {
    StartLog log = StartLog.fromNowOn(folder.resolve("master-1.log"));
    Files.write(log.path(), List.of(lines), CREATE, APPEND);
    return log;
  }
}
