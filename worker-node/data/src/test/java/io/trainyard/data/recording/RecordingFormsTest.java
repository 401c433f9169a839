package io.trainyard.data.recording;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.trainyard.contract.dataset.ClassCount;
import io.trainyard.contract.dataset.DatasetFault;
import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.ItemSample;
import io.trainyard.contract.dataset.SeriesSource;
import io.trainyard.contract.dataset.SeriesSource.Form;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.staging.ParsedDataset;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RecordingFormsTest extends RecordingFixture {
  private static final String TS = "# made up\n@problemName x\n@classLabel true run walk\n@data\n";

  private static String row(int recording, int steps) {
    return join(",", steps, t -> value(recording, t));
  }

  private static void assertRecording(ParsedDataset dataset, int index, int steps)
      throws IOException {
    assertThat(channel(dataset, index, 0)).containsExactly(values(index, steps), within(0.01));
  }

  @Test
  void readsARowForEachRecording() throws IOException {
    ParsedDataset dataset =
        read(lines(12, r -> (r % 2 + 1) + ".0000000e+00," + row(r, 20)), "as=series", "label=1");

    assertThat(dataset.training().itemShape().dimensions()).containsExactly(1, 20);
    assertThat(dataset.balance().names()).containsExactly("1", "2");
    assertRecording(dataset, 5, 20);
    assertThat(dataset.rows())
        .extracting(ItemSample::label)
        .containsExactly("1", "1", "1", "2", "2", "2");
  }

  @ParameterizedTest
  @ValueSource(strings = {"first", "last", "padded"})
  void stretchesRowsOfDifferentLengths(String kind) throws IOException {
    IntUnaryOperator length = r -> r == 0 ? 19 : r == 7 ? 30 : 20;
    ParsedDataset dataset =
        read(
            lines(
                12,
                r ->
                    kind.equals("last")
                        ? row(r, length.applyAsInt(r)) + "," + label(r)
                        : label(r)
                            + ","
                            + row(r, length.applyAsInt(r))
                            + ",NaN".repeat(kind.equals("padded") ? 30 - length.applyAsInt(r) : 0)),
            "as=series");

    assertThat(dataset.items()).isEqualTo(12);
    assertRecording(dataset, 7, 30);
    assertThat(channel(dataset, 0, 0)[29]).isCloseTo(value(0, 18), within(0.01));
    assertThat(dataset.warnings())
        .contains("Recordings of 19 to 30 steps were brought to 30 steps.");
  }

  @Test
  void numberedColumnsOfARowAreChannels() throws IOException {
    String header =
        "age," + join(",", 10, t -> "x_" + t) + "," + join(",", 10, t -> "y_" + t) + ",class\n";
    ParsedDataset dataset =
        read(
            header + lines(12, r -> r + "," + row(r, 10) + "," + row(r + 1, 10) + "," + label(r)),
            "as=series");

    assertThat(preparation(dataset).channelNames()).containsExactly("x", "y");
    assertThat(channel(dataset, 3, 1)).containsExactly(values(4, 10), within(0.01));
    assertThat(dataset.warnings()).contains(ImportNote.COLUMNS_NO_CHANNELS.sentence("age"));
  }

  @Test
  void aWideTableStaysATableWithAHint() throws IOException {
    String header = join(",", 20, t -> "v" + t) + ",label\n";
    Random random = new Random(1);

    ParsedDataset smooth = read(header + lines(30, r -> row(r, 20) + "," + label(r)));
    ParsedDataset rough =
        read(header + lines(30, r -> join(",", 20, t -> random.nextFloat()) + "," + label(r)));

    assertThat(smooth.kind()).isEqualTo(DatasetManifest.TABULAR_CLASSIFICATION);
    assertThat(smooth.arrangement().warnings().get(0).options()).isEqualTo(Map.of("as", "series"));
    assertThat(rough.warnings()).doesNotContain(ImportNote.LOOKS_LIKE_RECORDINGS.sentence());
  }

  @Test
  void aLongTableNeedsNoOptionUnlessItsIdsHaveFewRows() throws IOException {
    ParsedDataset dataset = read(longTable(12, 20));

    assertThat(preparation(dataset).channelNames()).containsExactly("x", "y");
    assertThat(preparation(dataset).source())
        .isEqualTo(new SeriesSource(Form.LONG, "label", "id", "time", null, null));
    assertRecording(dataset, 4, 20);
    assertThat(read(longTable(12, 20), "as=table").items()).isEqualTo(240);
    assertThat(read(longTable(40, 6)).kind()).isEqualTo(DatasetManifest.TABULAR_CLASSIFICATION);
  }

  @Test
  void aColumnThatChangesWhereTheTimeStartsAgainIsTheId() throws IOException {
    ParsedDataset dataset = read(longTable(12, 20).replaceFirst("id,time", "beat,t"));

    assertThat(preparation(dataset).source())
        .isEqualTo(new SeriesSource(Form.LONG, "label", "beat", "t", null, null));
    assertRecording(dataset, 4, 20);
  }

  @Test
  void oneStrayLabelOrALineOfTotalsDoesNotChangeTheForm() throws IOException {
    ParsedDataset stray = read(longTable(8, 20).replaceFirst("run\n", "rum\n"));
    String rows = lines(12, r -> label(r) + "," + row(r, 20)) + "Total," + row(66, 20) + "\n";

    assertThat(stray.firstFaults())
        .extracting(DatasetFault::words)
        .containsExactly("data.csv line 2 begins a recording with several labels");
    assertThat(read(rows, "as=series").balance().names()).containsExactly("run", "walk");
  }

  @Test
  void aLabelThatIsANumberStaysOne() throws IOException {
    ParsedDataset dataset =
        read("id,time,x,y,target\n" + join("", 30, r -> steps(r + ",", r, 20, "," + r * 1.5)));

    assertThat(preparation(dataset).numberLabel()).isNotNull();
    assertThat(dataset.training().labelValues(7)).containsExactly(10.5);
  }

  @Test
  void readsAFileForEachRecording() throws IOException {
    Map<String, String> files =
        new HashMap<>(Map.of("set/notes.md", "hello", "set/run/empty.csv", ""));
    for (int r = 0; r < 12; r++) {
      files.put(
          "set/%s/%02d.csv".formatted(r < 6 ? "run" : "walk", r), "t,x,y\n" + steps("", r, 20, ""));
    }
    files.put("set/walk/lacking.csv", "t,x\n" + lines(20, t -> t + "," + t * t));

    ParsedDataset dataset = read(zip(files));

    assertThat(dataset.balance().counts()).extracting(ClassCount::training).containsExactly(6L, 6L);
    assertRecording(dataset, 8, 20);
    assertThat(dataset.firstFaults())
        .extracting(DatasetFault::words)
        .containsExactly(
            "set/run/empty.csv is empty", "set/walk/lacking.csv has no values for the channel y");
  }

  @Test
  void readsTsFilesWithGapsAndTimes() throws IOException {
    String timed =
        join(",", 10, t -> "(2026-01-01 10:00:0" + t + "," + (t == 4 ? "?" : value(11, t)) + ")");
    ParsedDataset dataset =
        read(
            TS
                + lines(11, r -> row(r, 10) + ":" + row(r, 10) + ":" + label(r))
                + timed
                + ":"
                + timed
                + ":walk\r\n");

    assertThat(dataset.training().itemShape().dimensions()).containsExactly(2, 10);
    assertRecording(dataset, 11, 10);
    assertThat(dataset.warnings()).contains(ImportNote.GAPS_INTERPOLATED.sentence(2));
  }

  @Test
  void aPublishedPairKeepsItsSplit() throws IOException {
    String training = lines(10, r -> r % 2 + "," + row(r, 20));
    String test = lines(4, r -> r % 2 + "," + row(r + 50, 20));

    ParsedDataset dataset =
        read(
            zip(
                Map.of(
                    "A/A_TRAIN.csv",
                    training,
                    "A/A_TEST.csv",
                    test,
                    "A/A_TRAIN.txt",
                    training,
                    "A/A.txt",
                    "About")));

    assertThat(dataset.training().items()).isEqualTo(10);
    assertThat(dataset.testItems()).isEqualTo(4);
    assertThat(preparation(dataset).channels().get(0).mean()).isLessThan(value(10, 0));
  }

  @Test
  void shortAndLongRecordingsAreFaults() throws IOException {
    ParsedDataset dataset =
        read(
            TS
                + "1,2,3:run\n"
                + "1,".repeat(100_000)
                + "2:run\n"
                + lines(8, r -> row(r, 10) + ":" + label(r)));

    assertThat(dataset.firstFaults())
        .extracting(DatasetFault::words)
        .containsExactly(
            "data.csv line 5 has 3 steps, but a recording needs at least 5",
            "data.csv line 6 " + ImportNote.FAULT_MANY_STEPS.sentence(100_000));
    assertThat(preparation(dataset).steps()).isEqualTo(10);
    assertThatThrownBy(() -> read(lines(12, r -> label(r) + "," + row(r, 3)), "as=series"))
        .hasMessageContaining("no recordings of at least 5 steps");
  }

  @Test
  void datesAndOneNumberAreNoRecording() {
    String sales = "date,sales\n" + lines(28, t -> "2026-02-%02d,%d".formatted(t + 1, t * t));

    assertThatThrownBy(() -> read(sales, "as=series")).hasMessageContaining("--horizon");
  }

  @Test
  void damagedFilesAreReadOrRefusedInASentence() throws IOException {
    List<String> files =
        List.of(
            longTable(8, 16),
            log(400, 50),
            TS + lines(8, r -> row(r, 6) + ":" + label(r)),
            lines(8, r -> r % 2 + "," + row(r, 14)));
    List<String> marks = List.of(",", ":", "\n", "", "(", "?", "1e39", "-", "\"", "x", ",,,");
    Random random = new Random(7);
    for (int round = 0; round < 200; round++) {
      StringBuilder text = new StringBuilder(files.get(round % files.size()));
      for (int change = random.nextInt(6); change >= 0; change--) {
        int at = random.nextInt(random.nextBoolean() ? 40 : text.length());
        text.replace(at, at + random.nextInt(9), marks.get(random.nextInt(marks.size())));
      }
      try {
        ParsedDataset dataset = read(text.toString(), "as=series");
        assertThat(Arrays.stream(channel(dataset, 0, 0))).as("%s", text).allMatch(Double::isFinite);
      } catch (TrainyardException e) {
        assertThat(e.code()).as("%s", text).isEqualTo(ErrorCode.INVALID_DATASET);
      }
    }
  }
}
