package io.trainyard.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A table of dates, shops and sales, from the file to the next days. */
@Tag("long")
class ForecastIT {
  private static final LocalDate START = LocalDate.of(2024, 1, 1);
  private static final int DAYS = 300;
  private static final int HORIZON = 7;
  private static final String MODEL = "shops-forecast";

  private static final TestCluster CLUSTER = TestCluster.shared();
  @TempDir static Path folder;
  private static String trained = "";

  private static boolean promoted(int day, int shop) {
    return (day * 7919 + shop * 31) % 11 < 2 != (day % 17 == 0);
  }

  private static double sales(int day, int shop) {
    double usual = (1 + shop) * (100 + (day % 7 == 5 ? 60 : 0));
    return usual * (promoted(day, shop) ? 1.6 : 1)
        + new Random(day * 8191L + shop * 977L).nextInt(9);
  }

  /** The rows of the last week plan the promotions. */
  private static Path table(int from, int to) throws IOException {
    StringBuilder text = new StringBuilder("date,shop,promotion,sales\n");
    for (int day = from; day < to + HORIZON; day++) {
      for (int shop = 0; shop < 3; shop++) {
        Object sales = day < to ? sales(day, shop) : "";
        text.append(
            "%s,s%d,%s,%s\n".formatted(START.plusDays(day), shop, promoted(day, shop), sales));
      }
    }
    return Files.writeString(folder.resolve("shops-" + from + ".csv"), text);
  }

  @BeforeAll
  static void train() throws IOException {
    String file = table(0, DAYS).toString();
    trained =
        succeed("train", file, "--horizon", "7", "--encoder", "none", "--name", MODEL)
            .out()
            .replaceAll("\\s+", " ");
  }

  @Test
  void theVerdictComesFromBacktestsAndBeatsLastWeek() {
    JsonNode assessment = CLUSTER.getJson("/api/v1/models/" + MODEL + "/assessment");

    assertThat(trained)
        .contains("over the next 7 days. Repeating last week is off by", "backtests")
        .contains("examples for the network", "note Forecasts sales", "Trainyard chose a mean")
        .doesNotContain("a number from");
    assertThat(assessment.at("/estimate/high").asDouble())
        .isLessThan(assessment.at("/estimate/baseline").asDouble() / 2);
    assertThat(assessment.required("forecasts").findValuesAsText("name"))
        .containsExactly("s2", "s1", "s0");
  }

  @Test
  void itForecastsFromItsOwnHistoryAndFromNewRows() throws IOException {
    Path own = folder.resolve("own.csv");
    Path newer = folder.resolve("newer.csv");

    succeed("predict", MODEL, "-o", own.toString());
    succeed("predict", MODEL, table(DAYS, DAYS + 10).toString(), "-o", newer.toString());

    assertFollowsTheSales(own, DAYS);
    assertFollowsTheSales(newer, DAYS + 10);
  }

  @Test
  void eachSeriesHasItsFigureAndItsTotal() throws IOException {
    Path file = folder.resolve("totals.csv");

    String printed = succeed("predict", MODEL).out();
    succeed("predict", MODEL, "--totals", "-o", file.toString());

    String first = START.plusDays(DAYS).toString();
    String last = START.plusDays(DAYS + HORIZON - 1).toString();
    List<String> lines = Files.readAllLines(file);
    assertThat(trained).contains("per day and series", "% of the values", "COMING TOTAL");
    assertThat(printed).contains("Total of s2 over the steps from " + first + " to " + last);
    assertThat(lines).hasSize(1 + 3).first().isEqualTo("shop,from,to,prediction,low,high");
    String[] cells = lines.get(1).split(",", -1);
    double truth = IntStream.range(DAYS, DAYS + HORIZON).mapToDouble(day -> sales(day, 0)).sum();
    assertThat(cells).startsWith("s0", first, last);
    assertThat(Double.parseDouble(cells[3]) / truth).isBetween(0.93, 1.07);
  }

  private static void assertFollowsTheSales(Path answers, int firstDay) throws IOException {
    List<String> lines = Files.readAllLines(answers);
    assertThat(lines).hasSize(1 + 3 * HORIZON).first().isEqualTo("shop,date,prediction,low,high");
    double error = 0;
    for (int row = 0; row < 3 * HORIZON; row++) {
      String[] cells = lines.get(1 + row).split(",", -1);
      int day = firstDay + row % HORIZON;
      assertThat(cells).startsWith("s" + row / HORIZON, START.plusDays(day).toString());
      assertThat(Double.parseDouble(cells[2]))
          .isStrictlyBetween(Double.parseDouble(cells[3]), Double.parseDouble(cells[4]));
      error += Math.abs(Double.parseDouble(cells[2]) / sales(day, row / HORIZON) - 1);
    }
    // Without the promotions, it would be off by more than twice as much.
    assertThat(error / (3 * HORIZON)).isLessThan(0.07);
  }

  @Test
  void restTakesNewRowsAsJsonButNoSingleRow() {
    Map<String, Object> row =
        Map.of("date", START.plusDays(DAYS).toString(), "shop", "s1", "sales", 200);

    JsonNode answer =
        TestCluster.json(
            CLUSTER.post("/api/v1/models/" + MODEL + "/predictions", Map.of("rows", List.of(row))));

    assertThat(answer.required("predictions")).hasSize(HORIZON);
    assertThat(answer.at("/predictions/0/item").asText())
        .isEqualTo("s1 " + START.plusDays(DAYS + 1));
    assertThat(answer.required("notes").toString()).contains("promotion");
    assertThat(CLUSTER.post("/api/v1/models/" + MODEL + "/predict", Map.of("row", row)).body())
        .contains("INVALID_ITEM", "cannot predict a single item");
  }

  @Test
  void whatLeavesTheClusterSaysThatItContainsTheHistory() {
    String export = folder.resolve("export.zip").toString();
    String warning = "contains the history";

    assertThat(succeed("model", "download", MODEL, "-o", folder.resolve("m.zip").toString()).err())
        .contains(warning);
    assertThat(succeed("token", "create", "forecast-reader").err()).contains(warning);
    succeed("token", "revoke", "forecast-reader");
    assertThat(succeed("export", MODEL, "--with-datasets", "-o", export).err()).contains(warning);
    succeed("import", export);
    assertThat(CLUSTER.trainyard("model", "export", MODEL, "-o", export + ".onnx").err())
        .contains("cannot be exported to ONNX");
  }

  private static ShellCommand.Result succeed(String... arguments) {
    ShellCommand.Result result = CLUSTER.trainyard(arguments);
    assertThat(result.exitCode()).as("%s%s", result.out(), result.err()).isZero();
    return result;
  }
}
