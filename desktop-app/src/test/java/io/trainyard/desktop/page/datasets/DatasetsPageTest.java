package io.trainyard.desktop.page.datasets;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.dataset.ColumnUse;
import io.trainyard.contract.dataset.DataWarning;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.StagedUpload;
import io.trainyard.contract.dataset.Storing;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.encoder.EncoderView;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.Problem;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.ExpectedTimes;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.SubmitAnswer;
import io.trainyard.desktop.CutOffTexts;
import io.trainyard.desktop.WindowThread;
import io.trainyard.desktop.control.KeyboardFocus;
import io.trainyard.desktop.page.FakeWindow;
import io.trainyard.desktop.page.SampleOptions;
import io.trainyard.desktop.page.datasets.preview.ColumnRole;
import io.trainyard.desktop.page.run.FakeConnection;
import io.trainyard.desktop.page.run.TestMaster;
import io.trainyard.desktop.shared.dataset.DatasetEntry;
import io.trainyard.desktop.text.Language;
import io.trainyard.desktop.text.Translations;
import io.trainyard.desktop.theme.StyleSheets;
import io.trainyard.desktop.theme.Theme;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.StackPane;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class DatasetsPageTest {
  @TempDir Path folder;

  private final TestMaster master = new TestMaster();
  private final FakeWindow window = new FakeWindow();
  private final FakeDatasetApi api = new FakeDatasetApi();
  private final StackPane root = new StackPane();

  @BeforeAll
  static void startToolkit() throws Exception {
    WindowThread.start();
    WindowThread.get(() -> {
      StyleSheets.loadFonts();
      return true;
    });
  }

  @AfterEach
  void close() {
    master.close();
  }

  @Test
  void oneButtonSavesTheUploadAndTrainsOnIt() throws Exception {
    master.on("/send_task/", new SubmitAnswer("c", "accepted", RunState.QUEUED, "", ""));

    inPage(Language.ENGLISH, () -> fire("#train"));

    assertThat(api.requests).last().asString().startsWith("publish ");
    assertThat(master.requests()).contains("POST /send_task/auto");
    assertThat(window.opened()).containsExactly("c");
  }

  @Test
  void saysWhatIsDownloadedAndKeepsTheTechniqueBehindWhy() throws Exception {
    recommend(EncoderView.State.MISSING);

    List<String> shown =
        inPage(
            Language.ENGLISH,
            () -> {
              String before = barText();
              ((ButtonBase) root.lookup("#why")).fire();
              return List.of(before, barText());
            });

    assertThat(shown.get(0))
        .contains("Your model: titanic-pretrained-1", "is tested on", "downloaded once (88")
        .doesNotContain("dinov2", "MLP", "encoder", "fold");
    assertThat(shown.get(1)).contains("encoder dinov2-small");
  }

  @Test
  void announcesNoDownloadOfStoredWeights() throws Exception {
    recommend(EncoderView.State.STORED);

    assertThat(inPage(Language.ENGLISH, this::barText)).contains("Nothing is downloaded.");
  }

  @Test
  void theMasterNamesTheModelAsItDoesForTheCommandLine() throws Exception {
    api.takenName = "titanic";
    master.on("/send_task/", new SubmitAnswer("c", "accepted", RunState.QUEUED, "", ""));

    inPage(Language.ENGLISH, () -> fire("#train"));

    assertThat(master.body("/send_task/")).isEqualTo("{\"dataset\":\"titanic-2\"}");
  }

  @ParameterizedTest
  @ValueSource(strings = {"quick", "best"})
  void showsMirroringAndOffersOtherTimesBesideALongDefault(String time) throws Exception {
    master
        .on("/api/v1/datasets/", SampleOptions.withTimeBudget("d"))
        .on("/send_task/", new SubmitAnswer("c", "accepted", RunState.QUEUED, "", ""));

    String shown =
        inPage(
            Language.ENGLISH,
            () -> {
              String text = barText();
              fire("#" + time + "-run");
              return text;
            });

    assertThat(shown).contains("about 5 minutes", "mirrors the pictures");
    assertThat(master.body("/send_task/")).contains("\"time\":\"" + time).doesNotContain("epochs");
  }

  @Test
  void asksAgainForARecommendationThatHasFailed() throws Exception {
    AtomicReference<Object> answer =
        new AtomicReference<>(Problem.of(ErrorCode.NOT_FOUND, "Not yet."));
    master.onEach("/api/v1/datasets/", answer::get);

    List<String> shown =
        inPage(
            Language.ENGLISH,
            () -> {
              String before = barText();
              answer.set(
                  SampleOptions.defaults(
                      "d",
                      List.of(),
                      SampleOptions.longTraining(),
                      new ExpectedTimes(300, Map.of(), Map.of(), null),
                      List.of()));
              ((TrainBar) root.lookup(".train-bar")).retry();
              layOut();
              return List.of(before, barText());
            });

    assertThat(shown.get(0)).contains("when you start");
    assertThat(shown.get(1)).contains("about 5 minutes");
  }

  private void recommend(EncoderView.State weights) {
    master.on(
        "/api/v1/datasets/",
        SampleOptions.defaults(
            "d",
            List.of(),
            Objects.requireNonNull(SampleOptions.photos().recommendation()),
            new ExpectedTimes(20, Map.of(), Map.of(), null),
            List.of()));
    master.on("/api/v1/encoders/", EncoderView.of(Encoder.DINOV2_SMALL, weights, 0, null));
  }

  private String barText() {
    return root.lookupAll(".train-bar .label").stream()
        .filter(Node::isVisible)
        .map(label -> ((Label) label).getText())
        .collect(Collectors.joining(" "));
  }

  @Test
  void theOtherModelsAreOneClickAway() throws Exception {
    inPage(Language.ENGLISH, () -> fire("#other-model"));

    assertThat(window.opened()).containsExactly("train on titanic");
  }

  @Test
  void bothButtonsTrainOnTheVersionThatIsShown() throws Exception {
    DatasetView listed = Objects.requireNonNull(SampleOptions.table().dataset()).withName("copy");
    api.stored = List.of(listed);
    master.on("/send_task/", new SubmitAnswer("c", "accepted", RunState.QUEUED, "", ""));

    inPage(
        Language.ENGLISH,
        () -> {
          root.lookupAll(".dataset-line").stream()
              .filter(line -> line.getId().equals(new DatasetEntry.Stored(listed).key()))
              .forEach(line ->
                  line.fireEvent(
                      new KeyEvent(
                          KeyEvent.KEY_PRESSED,
                          "",
                          "",
                          KeyCode.ENTER,
                          false,
                          false,
                          false,
                          false)));
          layOut();
          return fire("#other-model") && fire("#train");
        });

    assertThat(window.opened()).containsExactly("train on own@1", "c");
    assertThat(master.body("/send_task/")).contains("\"dataset\":\"id\"");
  }

  @Test
  void anUploadThatIsBeingSavedIsListedOnce() throws Exception {
    api.storing = List.of(new Storing("titanic", Storing.Step.STORING, 1, 891));

    assertThat(inPage(Language.ENGLISH, () -> root.lookupAll(".dataset-line"))).hasSize(1);
  }

  @ParameterizedTest
  @EnumSource(Language.class)
  void aLongRefusalOfAColumnIsShownWholeInTheSmallestWindow(Language language) throws Exception {
    String refusal = "Column name has too many different values, which are no classes. ".repeat(3);
    api.refusal = new TrainyardException(ErrorCode.INVALID_DATASET, refusal);

    List<String> cutOff =
        inPage(
            language,
            () -> {
              ComboBox<?> use = (ComboBox<?>) root.lookup(".column-row .combo-box");
              use.getSelectionModel()
                  .select(List.<Object>copyOf(use.getItems()).indexOf(ColumnRole.CLASS));
              layOut();
              assertThat(root.lookupAll(".column-row .wrong")).isNotEmpty();
              return CutOffTexts.in(root);
            });

    // The values of a column are examples, and have a tooltip.
    assertThat(cutOff)
        .allMatch(text -> text.matches(".*(Southampton|Braund|e\\.g\\.|z\\. ?B\\.).*"));
  }

  @ParameterizedTest
  @EnumSource(Language.class)
  void aColumnThatIsLeftOutIsNamedWhereItsWarningStood(Language language) throws Exception {
    DataWarning leak =
        DataWarning.of(
            ImportNote.LABEL_GIVEN_AWAY,
            Map.of("columnUses", Json.text(Map.of("port", ColumnUse.LEFT_OUT))),
            "port",
            "Cherbourg",
            "yes",
            "port=left-out");
    ObjectNode upload = (ObjectNode) Json.tree(Json.bytes(api.staged));
    upload
        .withObject("/preview")
        .putPOJO("dataWarnings", List.of(leak))
        .putPOJO("warnings", List.of(leak.sentence()));
    api.staged = Json.read(Json.bytes(upload), StagedUpload.class);

    inPage(
        language,
        () -> {
          root.lookup("#upload-warnings .button").requestFocus();
          fire("#upload-warnings .button");
          layOut();
          Label line = (Label) root.lookup("#upload-warnings .note-text");
          assertThat(line.getText())
              .isEqualTo(new Translations(language).get("datasets.leftOut", "port", 1));
          assertThat(line.localToScene(0, 0).getY()).isBetween(0.0, 300.0);
          assertThat(KeyboardFocus.isWithin(root.lookup("#upload-warnings").getParent())).isTrue();
          return true;
        });
  }

  private boolean fire(String id) {
    ((Button) root.lookup(id)).fire();
    window.tasks().doAll();
    return true;
  }

  private <T> T inPage(Language language, Supplier<T> action) throws Exception {
    return WindowThread.get(() -> {
      try (DatasetsPage page =
          new DatasetsPage(
              window.context(language, new FakeConnection(master.client()), folder), api)) {
        root.getChildren().add(page.node());
        StyleSheets.apply(new Scene(root, 1022 - 208, 640 - 84), Theme.LIGHT);
        page.onShown();
        layOut();
        return action.get();
      }
    });
  }

  private void layOut() {
    window.tasks().doAll();
    for (int i = 0; i < 3; i++) {
      root.applyCss();
      root.layout();
    }
  }
}
