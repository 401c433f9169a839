package io.trainyard.node.master.predict;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.contract.codec.Json;
import io.trainyard.contract.dataset.TablePreparation;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.contract.journal.JournalEvent;
import io.trainyard.contract.journal.Owner;
import io.trainyard.contract.model.Prediction;
import io.trainyard.data.kind.Item;
import io.trainyard.data.kind.Upload;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.data.staging.StagingLimits;
import io.trainyard.data.table.ProfiledTable;
import io.trainyard.data.table.TableDatasetReader;
import io.trainyard.data.table.cell.DateOrder;
import io.trainyard.node.master.StoredModelOnnxWriter;
import io.trainyard.node.run.RunScenario;
import io.trainyard.node.service.Predictor;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Nothing that a predict token gets, and no model that is given away, has an item. Version 0.2.0
 * trained the recorded models: on a table like {@link #table}, on the same without remarks, and on
 * a folder of files whose names and texts begin with MARK. No zip is compressed, so marks would
 * show.
 */
class MarkedCellsTest {
  private static final Path RECORDED = Path.of("src/test/resources/marked-models/0.2.0");

  /** Owners, texts and file names, ids, and areas, rents and shares as the table writes them. */
  private static final Pattern CELL =
      Pattern.compile("MARK|8800\\d\\d\\b(?<![\\d.]\\d{6})|\\d,7391|\\d,93 |\\d,37 %");

  private static final Pattern PRICE = Pattern.compile("73(?<![\\d.]73)[0-7]\\d{4}\\b");

  /** The median, mean and centre, and the ends of two ranges. */
  private static final int PRICES_OF_THE_SCALE = 7;

  private final FakeEncoder encoder = new FakeEncoder();
  private final Path folder;

  MarkedCellsTest(@TempDir Path folder) {
    this.folder = folder;
  }

  @AfterEach
  void stop() {
    encoder.thread.shutdownNow();
  }

  @ParameterizedTest
  @ValueSource(strings = {"table-with-texts", "table", "texts"})
  void aReleasedModelGivesNoItemAway(String name) throws IOException {
    byte[] stored = recorded(name);
    assertThat(new String(stored, ISO_8859_1)).containsPattern(CELL);

    assertNoItem(Json.bytes(predictions(stored).inputs("run")));
    if (name.equals("texts")) {
      assertNoItem(onnx(stored));
    } else {
      assertThatThrownBy(() -> onnx(stored)).hasMessageContaining("its dataset is not stored");
    }
    assertNoItem(download(stored));
  }

  @Test
  void aNewModelFileHasNoItemAndIsDownloadedAsItIs() throws IOException {
    Path file = Files.writeString(folder.resolve("t.csv"), table());
    try (ProfiledTable opened =
            ProfiledTable.open(DatasetFile.of(file, "t.csv"), folder, null, null, List.of());
        ParsedDataset read =
            TableDatasetReader.read(
                opened,
                new Upload(
                    Upload.SentAs.TABLE,
                    DatasetFile.of(file, "t.csv"),
                    Optional.empty(),
                    UploadOptions.of(Map.of("label", "price")),
                    folder,
                    new StagingLimits(1 << 30, () -> {})))) {
      TablePreparation table = (TablePreparation) Objects.requireNonNull(read.preparation());
      assertThat(Json.text(table)).contains("MARKtext");

      byte[] stored = SmallModel.file(1, List.of(table.itemSize()), table);

      assertNoItem(stored);
      assertThat(writer(stored).writeWithoutItems("id", OutputStream.nullOutputStream())).isFalse();
    }
  }

  @Test
  void theExamplesPredictWithoutARemark() throws IOException {
    PredictionService service = predictions(recorded("table"));
    Map<String, Object> row = new HashMap<>();
    ((TablePreparation) Objects.requireNonNull(service.inputs("run").preparation()))
        .inputs()
        .forEach(input -> row.put(input.name(), input.example()));

    Prediction prediction =
        service
            .reading(new Predictor.RowOptions(true, DateOrder.AS_TRAINED, null, null))
            .predict("run", new Item.Row(row));

    assertThat(row).containsEntry("lift", "Ja").containsEntry("district", "south");
    assertThat(prediction.unfamiliar()).isFalse();
    assertThat(prediction.remarks()).isEmpty();
  }

  @Test
  void remarksNameOnlyMediansAndRanges() throws IOException {
    Prediction prediction =
        predictions(recorded("table"))
            .predict("run", new Item.Row(Map.of("area", 1e6, "rent", "much", "district", "east")));

    assertThat(prediction.remarks()).hasSizeGreaterThan(3);
    assertNoItem(Json.bytes(prediction));
  }

  @Test
  void aDownloadedCopyAnswersLikeTheStoredModel() throws IOException {
    byte[] stored = recorded("table");
    byte[] copy = download(stored);
    Item row = new Item.Row(Map.of("area", 61, "lift", "Nein"));

    assertThat(predictions(copy).predict("run", row).number())
        .isNotNull()
        .isEqualTo(predictions(stored).predict("run", row).number());
    assertThat(new String(copy, ISO_8859_1)).endsWith("id").contains("\"importance\"");
  }

  private static void assertNoItem(byte[] bytes) {
    String all = new String(bytes, ISO_8859_1);
    assertThat(CELL.matcher(all).results().map(MatchResult::group)).isEmpty();
    assertThat(PRICE.matcher(all).results().map(MatchResult::group).distinct())
        .hasSizeLessThanOrEqualTo(PRICES_OF_THE_SCALE);
  }

  private static String table() {
    StringBuilder table = new StringBuilder("id;owner;area;rent;share;lift;remark;price\n");
    for (int i = 0; i < 60; i++) {
      table.append(
          "%d;MARKowner%d;%d,7391;%d,93 €;%d,37 %%;%s;MARKtext%d says that we liked it a lot;%d\n"
              .formatted(
                  880000 + i,
                  i,
                  50 + i * 37 % 60,
                  400 + i * 7 % 60 * 5,
                  10 + i * 11 % 60,
                  i % 4 == 0 ? "Nein" : "Ja",
                  i,
                  7310000 + i * 37 % 60 * 1013));
    }
    return table.toString();
  }

  private static byte[] recorded(String name) throws IOException {
    return Files.readAllBytes(RECORDED.resolve(name + ".zip"));
  }

  private PredictionService predictions(byte[] stored) {
    RunScenario scenario = new RunScenario();
    Owner owner = scenario.worker("worker-1");
    scenario
        .running("run", owner)
        .then(new JournalEvent.Succeeded("run", 1, owner, SmallModel.result("id", stored.length)));
    StoredModelLoader loader =
        new StoredModelLoader((id, out) -> {
          out.write(stored);
          return true;
        });
    return new PredictionService(
        scenario::registry,
        loader,
        encoder.loaded,
        id -> {
          throw new AssertionError("a prediction needs no dataset");
        },
        manifest -> Stream.empty(),
        Runnable::run,
        () -> 0);
  }

  private static byte[] onnx(byte[] stored) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    writer(stored).write("id", null, out);
    return out.toByteArray();
  }

  private static byte[] download(byte[] stored) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    StoredModelOnnxWriter writer = writer(stored);
    assertThat(writer.writeWithEncoder("id", out) || writer.writeWithoutItems("id", out)).isTrue();
    return out.toByteArray();
  }

  private static StoredModelOnnxWriter writer(byte[] stored) {
    return new StoredModelOnnxWriter(
        (id, out) -> {
          out.write(stored);
          return true;
        },
        model -> Objects.requireNonNull(model.preparation()),
        file -> {
          throw new AssertionError("the models have no encoder");
        },
        id -> Optional.empty());
  }
}
