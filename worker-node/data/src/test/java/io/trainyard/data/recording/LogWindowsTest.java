package io.trainyard.data.recording;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.SeriesSource;
import io.trainyard.data.item.Split;
import io.trainyard.data.item.SplitAssignment;
import io.trainyard.data.split.Groups;
import io.trainyard.data.staging.ParsedDataset;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LogWindowsTest extends RecordingFixture {
  @ParameterizedTest
  @ValueSource(
      strings = {"100 seed=1", "1500 seed=2", "400 stride=3", "300 split=time", "700 split=random"})
  void noRowIsInTwoGroupsOrSplitsAndNoWindowHasTwoLabels(String setting) throws IOException {
    int run = Integer.parseInt(setting.split(" ", 2)[0]);
    ParsedDataset dataset = read(log(3000, run), "window=40", setting.split(" ", 2)[1]);

    int[] groups = dataset.arrangement().groups().orElseThrow().read();
    SplitAssignment splits = dataset.arrangement().splits();
    Map<Long, String> places = new HashMap<>();
    for (int item = 0; item < dataset.items(); item++) {
      String place = groups[item] + " " + splits.splitOf(item);
      String label = dataset.balance().names().get(dataset.training().label(item));
      for (double value : channel(dataset, item, 0)) {
        assertThat(places.computeIfAbsent((long) value, _ -> place)).isEqualTo(place);
        assertThat(label).isEqualTo(label((int) value / run));
      }
    }
    assertThat(places).hasSizeGreaterThan(2500);
    assertThat(splits.size(Split.TEST)).isPositive();
    assertThat(Groups.count(groups, groups.length)).isGreaterThanOrEqualTo(10);
  }

  @Test
  void aLogNeedsNoOption() throws IOException {
    assertThat(preparation(read(log(3000, 150))).source().windows())
        .isEqualTo(new SeriesSource.Windows(50, 25));
  }

  @Test
  void aFirstClassThatLastsLongMakesNoForecast() throws IOException {
    assertThat(read(log(40_000, 34_000), "as=series").balance().names())
        .containsExactly("run", "walk");
  }

  @Test
  void numberedRowsThatAreSortedByClassStayATable() throws IOException {
    String table =
        "index,weight,class\n" + lines(900, r -> r + "," + r * 37 % 101 + "," + label(r / 450));

    assertThat(read(table).kind()).isEqualTo(DatasetManifest.TABULAR_CLASSIFICATION);
    assertThat(read(table, "as=series").kind()).isEqualTo(DatasetManifest.SERIES_CLASSIFICATION);
  }

  @Test
  void aSecondClockIsNoChannel() throws IOException {
    String table =
        "time,seconds_elapsed,T,reaction_time,activity\n"
            + lines(
                3000,
                t ->
                    t * 20
                        + ","
                        + t / 50.0
                        + ","
                        + t
                        + ".5,"
                        + t * 37 % 101
                        + ","
                        + label(t / 150));

    assertThat(preparation(read(table)).channelNames()).containsExactly("T", "reaction_time");
  }

  @Test
  void aWindowMustFitTheLabels() {
    assertThatThrownBy(() -> read(log(3000, 100), "window=500"))
        .hasMessage("A label usually lasts for 100 rows, so a window of 500 is too long.");
  }

  private static String ofPersons(int persons) {
    return "subject,trial,time,x,y,label\n"
        + join("", 4 * persons, r -> steps("s" + r / 4 + "," + r % 4 + ",", r, 20, "," + label(r)));
  }

  @Test
  void theRecordingsOfAPersonStayTogether() throws IOException {
    ParsedDataset dataset = read(ofPersons(8));

    SplitAssignment splits = dataset.arrangement().splits();
    assertThat(dataset.items()).isEqualTo(32);
    assertThat(IntStream.range(0, 32))
        .allMatch(item -> splits.splitOf(item) == splits.splitOf(item / 4 * 4L));
    assertThat(splits.size(Split.TEST)).isPositive();
    assertThat(read(ofPersons(8), "group=none").arrangement().groups()).isEmpty();
    assertThatThrownBy(() -> read(ofPersons(2))).hasMessageContaining("too few persons");
  }

  @Test
  void theNamesOfFilesTellPersons() throws IOException {
    Map<String, String> files = new HashMap<>();
    for (int r = 0; r < 12; r++) {
      files.put("%s/subject%d.csv".formatted(label(r), r / 2), "t,x,y\n" + steps("", r, 20, ""));
    }

    assertThat(read(zip(files)).arrangement().groups().orElseThrow().read())
        .containsExactly(0, 1, 2, 3, 4, 5, 0, 1, 2, 3, 4, 5);
  }
}
