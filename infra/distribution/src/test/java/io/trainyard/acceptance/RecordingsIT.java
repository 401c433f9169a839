package io.trainyard.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Recordings in each form, from the file to the answers. */
@Tag("long")
class RecordingsIT {
  private final TestCluster cluster = TestCluster.shared();
  @TempDir Path folder;

  @ParameterizedTest
  @EnumSource
  void eachFormBecomesADatasetOfRecordings(RecordingFiles form) throws IOException {
    String name = "waves-" + form.name().toLowerCase(Locale.ROOT);
    String file = form.write(folder, 1).toString();

    succeed(
        form == RecordingFiles.ROWS
            ? new String[] {
              "dataset", "add", file, "--name", name, "--as", "series", "--label", "1"
            }
            : new String[] {"dataset", "add", file, "--name", name});

    JsonNode samples = cluster.getJson("/api/v1/datasets/" + name + "/samples").required("samples");
    assertThat(samples.findValuesAsText("label"))
        .containsExactly("fast", "fast", "fast", "slow", "slow", "slow");
    assertThat(samples.at("/0/recording/values/0"))
        .hasSize(form == RecordingFiles.LOG ? 64 : RecordingFiles.STEPS);
  }

  @Test
  void aModelAnswersNewRecordingsInEachForm() throws IOException {
    String file = RecordingFiles.LONG.write(folder, 2).toString();
    String run = succeed("train", file, "--json").lastJson().required("runId").asText();

    for (RecordingFiles form : RecordingFiles.values()) {
      Path answers = folder.resolve(form + "-answers.csv");
      succeed("predict", run, form.write(folder, 3).toString(), "-o", answers.toString());

      List<String[]> labelled =
          Files.readAllLines(answers).stream()
              .skip(1)
              .map(line -> line.split(",", -1))
              .filter(cells -> !cells[3].isEmpty())
              .toList();
      assertThat(labelled)
          .as("%s", form)
          .hasSize(form == RecordingFiles.LOG ? 70 : RecordingFiles.RECORDINGS);
      assertThat(labelled).as("%s", form).allMatch(cells -> cells[3].equals(cells[4]));
    }
  }

  private ShellCommand.Result succeed(String... arguments) {
    ShellCommand.Result result = cluster.trainyard(arguments);
    assertThat(result.exitCode()).as("%s%s", result.out(), result.err()).isZero();
    return result;
  }
}
