package io.trainyard.desktop.page.training;

import static io.trainyard.desktop.page.SampleOptions.stored;
import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.run.DatasetDefaultsView;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.NetworkPreview;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.SubmitAnswer;
import io.trainyard.desktop.page.FakeWindow;
import io.trainyard.desktop.page.SampleNetworks;
import io.trainyard.desktop.page.SampleOptions;
import io.trainyard.desktop.page.run.FakeConnection;
import io.trainyard.desktop.page.run.TestMaster;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import javafx.scene.Group;
import javafx.scene.Node;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Labeled;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TextField;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.api.FxToolkit;
import org.testfx.util.WaitForAsyncUtils;

class TimeChoiceTest {
  @TempDir Path folder;
  private final TestMaster master = new TestMaster();
  private final FakeWindow window = new FakeWindow();
  private DatasetDefaultsView defaults = SampleOptions.withTimeBudget("own");
  private volatile boolean quickIsQuicker = true;
  private Node content = new Group();

  @BeforeEach
  void answer() throws Exception {
    FxToolkit.registerPrimaryStage();
    master
        .on("/api/v1/datasets", Map.of("datasets", List.of(stored("own", 1))))
        .onEach("/api/v1/datasets/own/defaults", () -> defaults)
        .onEach(SampleNetworks.PATH, this::preview)
        .on("/send_task/", new SubmitAnswer("c", "accepted", RunState.QUEUED, "", ""));
  }

  @AfterEach
  void close() {
    master.close();
  }

  @Test
  void offersEachTimeAndLeavesTheNetworkAndTheEpochsToTheMaster() throws Exception {
    inPage(() -> {
      assertThat(text("#time-quick")).isEqualTo("Quick\nabout a minute");
      assertThat(text("#time-standard")).isEqualTo("Standard\nabout 5 minutes");
      assertThat(text("#time-best")).isEqualTo("Best\nabout 25 minutes");
      type("#epochs", "3");
      fire("#time-best");
      assertThat(field("#epochs").getText()).isEqualTo("40");
      assertThat(field("#epochs").isDisabled()).isTrue();
      assertThat(content.lookupAll(".label"))
          .map(label -> ((Labeled) label).getText())
          .anyMatch(text -> text.contains("follows the clock. It ends after 25m"));
      fire("#start");
    });

    assertThat(master.body("/send_task/"))
        .contains("\"time\":\"best\"")
        .doesNotContain("epochs", "layers", "schedule", "mirror", "learningRate", "batchSize");
  }

  @Test
  void keepsAnEditThatOnlyTheTimeHasMadeOne() throws Exception {
    inPage(() -> {
      type("#own-time", "1h");
      ComboBox<?> schedule = (ComboBox<?>) content.lookup("#setting-schedule");
      assertThat(schedule.getValue()).isEqualTo("cosine");
      schedule.getSelectionModel().select(schedule.getItems().indexOf("constant"));
      window.tasks().doAll();
      fire("#start");
    });

    assertThat(master.body("/send_task/")).contains("\"time\":\"1h\"", "\"schedule\":\"constant\"");
  }

  @Test
  void standardBringsTheDefaultsBack() throws Exception {
    inPage(() -> {
      type("#own-time", "30");
      assertThat(content.lookup("#start").isDisabled()).isTrue();
      fire("#time-quick");
      assertThat(field("#own-time").getText()).isEmpty();
      fire("#time-standard");
      assertThat(field("#epochs").getText()).isEqualTo("9");
      assertThat(text("#choice")).contains("about 5 minutes", "mirrors the pictures");
      fire("#start");
    });

    assertThat(master.body("/send_task/")).doesNotContain("time", "schedule", "convnet-small");
  }

  @Test
  void hidesQuickIfItIsNoQuicker() throws Exception {
    quickIsQuicker = false;

    inPage(() -> {
      assertThat(content.lookup("#time-choice").isVisible()).isTrue();
      assertThat(content.lookup("#time-quick").isVisible()).isFalse();
    });
  }

  @Test
  void offersNoTimeWhereTheMasterListsNone() throws Exception {
    defaults = SampleOptions.defaults("own", List.of(), SampleOptions.longTraining());

    inPage(() -> assertThat(content.lookup("#time-choice").isVisible()).isFalse());
  }

  private NetworkPreview preview() {
    String asked = Objects.requireNonNull(master.body(SampleNetworks.PATH));
    Hyperparameters run = SampleOptions.longTraining().hyperparameters();
    long seconds = 300;
    boolean quick = asked.contains("\"quick\"") && quickIsQuicker;
    if (quick || asked.contains("\"best\"") || asked.contains("\"1h\"")) {
      seconds = quick ? 60 : 1500;
      run =
          run.withEpochs(quick ? 2 : 40)
              .with(HyperparameterCatalog.TIME, quick ? "1m" : "25m")
              .with(HyperparameterCatalog.LAYERS, "convnet-small")
              .with(
                  HyperparameterCatalog.SCHEDULE,
                  asked.contains("constant") ? "constant" : "cosine");
    }
    NetworkPreview plain = SampleNetworks.plain();
    return new NetworkPreview(
        ModelType.CNN, run, "", plain.inputShape(), plain.table(), 1, 0, seconds, null);
  }

  private void inPage(Runnable steps) throws Exception {
    WaitForAsyncUtils.asyncFx(
            () -> {
              NewTrainingPage page =
                  new NewTrainingPage(window.context(new FakeConnection(master.client()), folder));
              content = ((ScrollPane) page.node()).getContent();
              page.trainOn("own");
              page.onShown();
              window.tasks().doAll();
              steps.run();
            })
        .get();
  }

  private void fire(String selector) {
    ((ButtonBase) content.lookup(selector)).fire();
    window.tasks().doAll();
  }

  private void type(String selector, String text) {
    field(selector).setText(text);
    window.tasks().doAll();
  }

  private TextField field(String selector) {
    return (TextField) content.lookup(selector);
  }

  private String text(String selector) {
    return ((Labeled) content.lookup(selector)).getText();
  }
}
