package io.trainyard.data.recording;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.data.recording.NewRecordings.Found;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.staging.ParsedDataset;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NewRecordingsTest extends RecordingFixture {
  private List<Found> predict(ParsedDataset trained, DatasetFile file) throws IOException {
    List<Found> found = new ArrayList<>();
    new NewRecordings(preparation(trained))
        .read(file, trained.balance().names(), folder, found::add);
    return found;
  }

  @Test
  void everyFormGivesTheItemOfTheTraining() throws IOException {
    ParsedDataset trained = read(longTable(12, 20));
    String x = join(",", 20, t -> value(3, t));
    String y = join(",", 20, t -> -value(3, t));
    String table = "time,x,y\n" + steps("", 3, 20, "");
    List<DatasetFile> files =
        List.of(
            file("long.csv", "id,time,x,y\n" + steps("new,", 3, 20, "")),
            file("one.csv", table),
            file(
                "swapped.csv",
                "Y;X\n" + lines(20, t -> (-value(3, t) + ";" + value(3, t)).replace('.', ','))),
            file("bare.csv", steps("", 3, 20, "")),
            file(
                "wide.csv",
                join(",", 20, t -> "x" + t)
                    + ","
                    + join(",", 20, t -> "y" + t)
                    + "\n"
                    + x
                    + ","
                    + y),
            file("new.ts", "@classLabel false\n@data\n" + x + ":" + y),
            zip(Map.of("a.csv", table, "b.csv", table)));

    for (DatasetFile file : files) {
      assertThat(predict(trained, file).get(0).item().get())
          .as(file.name())
          .isEqualTo(item(trained, 3));
    }
  }

  /** The names route the files; their format is told by the content. */
  @ParameterizedTest
  @ValueSource(strings = {"as=series", "window=20"})
  void filesNamedLikePartsStayRecordingsIfThoseOfTheTrainingWere(String option) throws IOException {
    Map<String, String> files = new HashMap<>();
    for (int r = 0; r < 12; r++) {
      files.put(label(r) + "/part-" + r + ".parquet", "time,x,y\n" + steps("", r, 40, ""));
    }
    String table = "time,x,y\n" + steps("", 3, 20, "");

    assertThat(
            predict(
                read(zip(files), option),
                zip(Map.of("part-1.parquet", table, "part-2.parquet", table))))
        .extracting(Found::name)
        .containsExactly("part-1.parquet", "part-2.parquet");
  }

  @Test
  void timesSince1970AreAChannelOnlyOfAModelThatHasIt() throws IOException {
    String log =
        "time,x,created_at,activity\n"
            + lines(
                3000,
                t -> t * 20 + "," + (t + 0.5) + "," + (1704067200000L + t) + "," + label(t / 100));
    ParsedDataset with = read(log, "window=40", "columnUses={\"created_at\":\"NUMBER\"}");

    assertThat(preparation(read(log, "window=40")).channelNames()).containsExactly("x");
    assertThat(predict(with, file("new.csv", log)).get(0).item().get()).hasSize(2 * 40);
  }

  @Test
  void rowsMayHaveTheirLabelOrNot() throws IOException {
    ParsedDataset trained =
        read(lines(12, r -> r % 2 + "," + join(",", 20, t -> value(r, t))), "as=series");
    String row = join(",", 20, t -> value(3, t));

    for (String text : List.of(row, "1," + row, join("\n", 20, t -> value(3, t)))) {
      assertThat(predict(trained, file("new.csv", text)).get(0).item().get())
          .isEqualTo(item(trained, 3));
    }
  }

  @Test
  void eachRowOfALogIsInAWindow() throws IOException {
    ParsedDataset trained = read(log(3000, 100), "window=40");

    List<Found> windows = predict(trained, file("new.csv", log(110, 60)));

    assertThat(windows)
        .extracting(Found::name)
        .containsExactly("0 to 780", "400 to 1180", "800 to 1580", "1200 to 1980", "1400 to 2180");
    assertThat(windows)
        .extracting(found -> found.cells().get(3))
        .containsExactly("run", "run", "", "walk", "walk");
    assertThat(windows.get(1).item().get()).isEqualTo(item(trained, 1));
  }

  @Test
  void thePersonDoesNotJoinRecordings() throws IOException {
    String table =
        "trial,person,time,x,y,label\n"
            + join("", 24, r -> steps(r + ",p" + r / 4 + ",", r, 20, "," + label(r)));

    assertThat(predict(read(table), file("new.csv", table))).hasSize(24);
  }

  @Test
  void aMissingChannelIsNamed() throws IOException {
    Found found =
        predict(
                read(longTable(12, 20)),
                file("new.csv", "time,x\n" + lines(20, t -> t + "," + t * t)))
            .get(0);

    assertThatThrownBy(found.item()::get)
        .hasMessage("The recording has no values for the channel y.");
  }
}
