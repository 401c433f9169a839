package io.trainyard.node.dataset;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.VersionChanges;
import io.trainyard.contract.dataset.VersionRequest;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.node.dataset.stored.StoredItems;
import io.trainyard.node.service.UploadedFile;
import io.trainyard.system.sound.PlainWav;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Adding the files of a dataset again, with new items, must add only those, with right labels. */
class GrownFilesTest extends VersionsFixture {

  private static String animals(int rows) {
    return table(rows, row -> List.of("ant", "bee", "cat").get(row % 3));
  }

  private static String prices(int rows, String delimiter, IntFunction<String> price) {
    Random random = new Random(1);
    return IntStream.range(0, rows)
        .mapToObj(row ->
            String.join(
                delimiter,
                String.valueOf(random.nextInt(9000)),
                "\"" + random.nextInt(90) + (delimiter.equals(";") ? ",5\"" : ".5\""),
                price.apply(row)))
        .collect(Collectors.joining("\n", String.join(delimiter, "x", "y", "label\n"), "\n"));
  }

  @Test
  void rowsAreKnownUnderTheFormerNameOfTheirClass() throws IOException {
    storeAnimals();
    change(rename(Map.of("ant", "emmet", "cat", "bee")));

    change(add(), text("more.csv", animals(90) + "1,2,bee\n"));

    assertThat(changes()).isEqualTo(new VersionChanges(0, 0, 0, 1, 90, Map.of(), null));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        ";|%d.250|191250.0",
        ";|%d.250,5|191250.5",
        ";|%d,250|191.25",
        ",|%d.250|191.25",
        ",|\"%d,250\"|191250.0",
        ",|$%d|191.0",
        ",|%d%%|191.0",
      })
  void numberLabelsAreReadAsInTheFirstTable(String delimiter, String format, String last)
      throws IOException {
    IntFunction<String> price = row -> format.formatted(101 + row * 7 % 90 + row / 90 * 90);
    store(text("a.csv", prices(90, delimiter, price)), Map.of("predict", "number"));

    StoredItems second = change(add(), text("more.csv", prices(91, delimiter, price)));

    assertThat(changes()).isEqualTo(new VersionChanges(0, 0, 0, 1, 90, Map.of(), null));
    assertThat(labels(second)).containsEntry("more.csv92", last);
  }

  @Test
  void aNumberThatStandsForAGapIsNoLabel() throws IOException {
    IntFunction<String> price = row -> row % 10 == 0 ? "-999" : row * 7 % 93 + ".5";
    store(text("a.csv", prices(90, ",", price)), Map.of("predict", "number"));

    change(add(), text("more.csv", prices(92, ",", price)));

    assertThat(changes()).isEqualTo(new VersionChanges(0, 0, 0, 1, 81, Map.of(), null));
  }

  @Test
  void rowsWithEveryKindOfCellAreKnown() throws IOException {
    IntFunction<String> row =
        i ->
            "%d,%s,%s,2024-%02d-%02d,%s,The text number %d has some more words in it,%s"
                .formatted(
                    i,
                    i % 11 == 0 ? "" : i == 5 ? "1e12" : i * 37 % 101 + ".5",
                    i == 7 ? "rare" : "c" + i % 4,
                    1 + i * 5 % 12,
                    1 + i * 11 % 28,
                    i % 3 == 0 ? "yes" : "no",
                    i * 13 % 211,
                    i % 2 == 0 ? "1.0" : "Bee");
    IntFunction<String> table =
        rows ->
            IntStream.range(0, rows)
                .mapToObj(row)
                .collect(Collectors.joining("\n", "id,x,kind,day,flag,remark,label\n", "\n"));
    store(text("a.csv", table.apply(200)), Map.of());

    change(add(), text("more.csv", table.apply(201)));

    assertThat(changes()).isEqualTo(new VersionChanges(0, 0, 0, 1, 200, Map.of(), null));
    assertRefused(
        ErrorCode.INVALID_DATASET,
        "remark",
        () -> change(add(), text("m.csv", "x,kind,day,flag,label\n1,c1,2024-01-02,no,Bee\n")));
  }

  private static byte[] sound(int seed, int samples) {
    Random random = new Random(seed);
    float[] noise = new float[samples];
    IntStream.range(0, samples)
        .forEach(i -> noise[i] = i / 20_000 == 1 ? 0 : random.nextFloat() - 0.5f);
    return PlainWav.of(noise);
  }

  @Test
  void longSoundsAreKnownWithTheirPausesAndEnds() throws IOException {
    Map<String, byte[]> files = new HashMap<>();
    IntStream.range(0, 30)
        .forEach(i -> files.put(name(i, ".wav"), sound(i, i < 2 ? 90_000 + i * 3000 : 8000)));
    store(zip(files), Map.of());
    files.put("a/new.wav", sound(99, 8000));

    change(add(), zip(files));

    assertThat(changes().added()).isEqualTo(1);
  }

  private static String name(int number, String ending) {
    return (number % 2 == 0 ? "a/" : "b/") + number + ending;
  }

  private UploadedFile recordings(int count) throws IOException {
    Map<String, byte[]> files = new HashMap<>();
    for (int i = 0; i < count; i++) {
      String steps =
          new Random(i)
              .doubles(i == 30 ? 20 : 100 + 7 * i)
              .mapToObj(x -> x + "," + x * x)
              .collect(Collectors.joining("\n", "ax,ay\n", "\n"));
      files.put(name(i, ".csv"), steps.getBytes(StandardCharsets.UTF_8));
    }
    return zip(files);
  }

  @Test
  @Tag("long")
  void stretchedRecordingsAreKnown() throws IOException {
    store(recordings(30), Map.of());

    change(add(), recordings(31));

    assertThat(changes()).isEqualTo(new VersionChanges(0, 0, 0, 1, 30, Map.of(), null));
  }

  @Test
  @Tag("long")
  void theLastWindowsOfRecordingsAreKnown() throws IOException {
    store(recordings(30), Map.of("window", "20"));

    change(add(), recordings(31));

    assertThat(changes().added()).isEqualTo(1);
  }

  /** The machine rests at first, and then changes its state every 137 rows. */
  private UploadedFile log(int seed, int rows) throws IOException {
    Random random = new Random(seed);
    return text(
        "log.csv",
        IntStream.range(0, rows)
            .mapToObj(row ->
                row
                    + ","
                    + (row < 137 ? 0 : random.nextDouble())
                    + (row / 137 % 2 == 0 ? ",a" : ",b"))
            .collect(Collectors.joining("\n", "time,x,label\n", "\n")));
  }

  @Test
  void aLogIsKnownAlthoughItIsCutElsewhereButNotByItsRests() throws IOException {
    store(log(1, 3000), Map.of("window", "20"));
    change(add(), log(2, 500));
    int ofAnother = changes().added();

    assertThat(ofAnother).isGreaterThan(20);
    assertRefused(ErrorCode.INVALID_DATASET, "new part", () -> change(add(), log(1, 3500)));
  }

  /** Each row is a recording, and ten patients have them in turn. */
  private UploadedFile rowsOfPatients(int count) throws IOException {
    Random random = new Random(1);
    String steps =
        IntStream.range(0, 40).mapToObj(step -> "t" + step).collect(Collectors.joining(","));
    IntFunction<String> row =
        i ->
            random
                .doubles(40)
                .mapToObj(Double::toString)
                .collect(Collectors.joining(",", "p" + i % 10 + ",", i % 3 == 0 ? ",a" : ",b"));
    return text(
        "rows.csv",
        IntStream.range(0, count)
            .mapToObj(row)
            .collect(Collectors.joining("\n", "id," + steps + ",label\n", "\n")));
  }

  @Test
  void aNewRecordingMayHaveTheIdOfAKnownOne() throws IOException {
    StoredItems first = store(rowsOfPatients(60), Map.of("as", "series", "idColumn", "id"));

    change(add(), rowsOfPatients(62));

    assertThat(first.manifest().kind()).isEqualTo(DatasetManifest.SERIES_CLASSIFICATION);
    assertThat(changes().added()).isEqualTo(2);
  }

  @Test
  void whatWasLeftOutComesBackOnlyWithoutTheRestOfItsFile() throws IOException {
    storeAnimals();
    change(correct(line(2, "leaveOut", null)));
    change(rename(Map.of("cat", "lion")));
    VersionRequest request = correct(line(3, "leaveOut", null));

    StoredItems fourth = change(request, text("more.csv", animals(91)));

    assertThat(labels(fourth)).hasSize(89).containsKey("more.csv92");
    assertThat(notes).contains(ImportNote.ADDED_LEFT_OUT.sentence(2));
    assertThat(make(3, request, text("more.csv", animals(91)))).as("repeated").isEmpty();
    assertThat(labels(change(add(part(0, "1", null)), text("back.csv", animals(90)))))
        .containsEntry("back.csv2", "ant");
  }
}
