package io.trainyard.data.folder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.data.DataKinds;
import io.trainyard.data.kind.Upload;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.data.staging.StagingLimits;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The layouts of public exports of Label Studio, Edge Impulse and Roboflow. */
class LabellingToolsTest extends ExportFixture {
  /** On Windows, Label Studio ends each line with two carriage returns. */
  private void studio(String item, String label, IntFunction<String> cells) {

    text(
        "project-3.csv",
        "'annotation_id','annotator','created_at','id','lead_time','%s','%s','updated_at'\r\r\n"
                .formatted(item, label)
            + IntStream.range(0, 24)
                .mapToObj(i ->
                    "%d,'%d','2026-04-17T16:18:%02d.630010Z',%d,%s,%s,'2026-04-17T16:19:%3$02d.630010Z'\r\r\n"
                        .formatted(
                            46 + i, 1 + i / 12, i, 101 + i, 3.125 + i * 7 % 24, cells.apply(i)))
                .collect(Collectors.joining()));
  }

  @ParameterizedTest
  @CsvSource({"audio, topic, .wav", "image, choice, .png", "image, Zustand, .png"})
  void labelStudioMayCallTheLabelAnything(String item, String label, String ending)
      throws IOException {
    add(24, i -> "clip" + i + ending);
    studio(
        item,
        label,
        i -> "'/data/upload/3/665b92c7-clip" + i + ending + (i % 2 == 0 ? "','Hum'" : "','Beep'"));

    assertThat(counts(read())).isEqualTo("Beep 12, Hum 12");
    assertThat(read("label=lead_time").balance().names()).containsExactly("lead_time");
  }

  @Test
  void stretchesOfClipsAreNoClasses() throws IOException {
    add(24, i -> i + ".wav");
    studio(
        "audio",
        "label",
        i -> i + ".wav,'[{''start'':" + i % 2 + ",''end'':3,''labels'':[''Speech'']}]'");

    assertThatThrownBy(this::read).hasMessageContaining("project-3.csv labels parts of the files");
  }

  @Test
  void textsAreNotLearnedFromTheTimesOfTheirLabelling() throws IOException {
    studio(
        "text",
        "topic",
        i ->
            "'The parcel came after "
                + i
                + " days, and it was wet.','"
                + (i % 2 == 0 ? "Positive'" : "Negative'"));
    Path table = Files.write(folder.resolve("project-3.csv"), files.get("project-3.csv"));

    ParsedDataset dataset =
        DataKinds.read(
            new Upload(
                Upload.SentAs.TABLE,
                DatasetFile.of(table, "project-3.csv"),
                Optional.empty(),
                UploadOptions.NONE,
                folder,
                new StagingLimits(1 << 28, () -> {})));

    assertThat(counts(dataset)).isEqualTo("Negative 12, Positive 12");
    assertThat(dataset.preparation())
        .isInstanceOfSatisfying(
            TablePreparation.class,
            read -> assertThat(read.learnedColumns()).containsExactly("text"));
  }

  @Test
  void elsewhereALeadTimeIsALabel() throws IOException {
    add(24, i -> i + ".png");
    table("orders.csv", "file,lead_time", 24, i -> i + ".png," + (1.25 + i * 7 % 24));

    assertThat(read().balance().names()).containsExactly("lead_time");
  }

  private static String sample(int i, String start) {
    return "%s/%s.%d_9.png.3s47be4n.ingestion-775bcf54db-pdj66.png"
        .formatted(i < 12 ? "training" : "testing", start, i);
  }

  private static String index(IntFunction<String> path, List<String> classes) {
    return IntStream.range(0, 16)
        .mapToObj(i ->
            "{'path':'%s','label':{'type':'label','label':'%s'},'metadata':{'label':'a'},'boundingBoxes':[]}"
                .formatted(path.apply(i), classes.get(i % 2)))
        .collect(Collectors.joining(",", "{'version':1,'files':[", "]}"));
  }

  @ParameterizedTest
  @CsvSource({"No Snore, Snore", "Ache, Neo Química", "_noise, yes", "10 cent, 50 cent", "0, 1"})
  void edgeImpulseHasItsClassesInTheNamesOrTheIndex(String one, String other) throws IOException {
    List<String> classes = List.of(one, other);
    add(16, i -> sample(i, classes.get(i % 2)));
    ParsedDataset byNames = read();
    files.clear();
    add(16, i -> sample(i, "sample"));
    text("info.labels", index(i -> sample(i, "sample"), classes));

    assertThat(List.of(byNames, read()))
        .allSatisfy(dataset -> {
          assertThat(counts(dataset)).isEqualTo(one + " 8, " + other + " 8");
          assertThat(dataset.testItems()).isEqualTo(4);
        });
  }

  @Test
  void aDamagedIndexIsATableOrRefused() throws IOException {
    Random random = new Random(1);
    Path table = folder.resolve("table");
    for (int i = 0; i < 500; i++) {
      byte[] bytes =
          index(at -> at + ".png", CLASSES).replace('\'', '"').getBytes(StandardCharsets.UTF_8);
      bytes[random.nextInt(150)] = (byte) "{}[]\",:1\0ü".charAt(random.nextInt(10));
      try {
        EdgeImpulseLabels.convert(new ByteArrayInputStream(bytes), table);
        assertThat(Files.readAllLines(table)).hasSize(17);
      } catch (TrainyardException e) {
        assertThat(e).hasMessageContaining("info.labels");
      }
    }
  }

  @Test
  void samplesInJsonAreNotTakenForMissingPictures() {
    text("training/hello.3ru1o0kj.ingestion-5877979785-4ctzf.json", "{}");

    assertThatThrownBy(this::read).hasMessageContainingAll("Edge Impulse", "WAV");
  }

  @ParameterizedTest
  @CsvSource({"Tahap Akhir, Tahap Awal, Telur Mati", "10, 20, 50", "bottle, label, target"})
  void roboflowMayCallAClassAnything(String a, String b, String c) throws IOException {
    IntFunction<String> name =
        i -> (i % 2 == 0 ? "red" : "blue") + "_" + i + "_jpg.rf.2b105e0a.png";
    add(22, i -> (i < 12 ? "train/" : "test/") + name.apply(i));
    table(
        "train/_classes.csv",
        String.join(", ", "filename", a, b, c),
        12,
        i -> name.apply(i) + List.of(", 1, 0, 0", ", 0, 1, 0", ", 0, 0, 1").get(i % 3));
    table(
        "test/_classes.csv",
        String.join(", ", "filename", b, c),
        10,
        i -> name.apply(12 + i) + ", 0, 1");

    assertThat(counts(read())).isEqualTo("%s 4, %s 4, %s 14", a, b, c);
  }

  @Test
  void aTableCountsBeforeTheIndexOfEdgeImpulse() throws IOException {
    add(16, i -> "training/" + i + ".png");
    text("training/info.labels", index(i -> i + ".png", List.of("old", "older")));
    table("labels.csv", "file,label", 16, i -> i + ".png," + CLASSES.get(i % 2));

    assertThat(counts(read())).isEqualTo("healthy 8, rust 8");
  }

  @Test
  void aSampleThatWasAddedToAnExportKeepsItsClass() throws IOException {
    add(12, i -> sample(i, CLASSES.get(i % 2)));
    add(1, i -> "training/rust.mine.png");

    assertThat(counts(read())).isEqualTo("healthy 6, rust 7");
  }

  @Test
  void elsewhereAnAgreementIsALabel() throws IOException {
    add(12, i -> i + ".png");
    table(
        "votes.csv",
        "file,annotation_id,annotator,agreement",
        12,
        i -> i + ".png,a" + i + ",Ann," + (i % 2 == 0 ? "full" : "partial"));

    assertThat(counts(read())).isEqualTo("full 6, partial 6");
  }
}
