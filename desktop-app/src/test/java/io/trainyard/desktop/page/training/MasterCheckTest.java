package io.trainyard.desktop.page.training;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.Problem;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.Recommendation;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.SubmitAnswer;
import io.trainyard.desktop.page.DialogAnswers;
import io.trainyard.desktop.page.FakeWindow;
import io.trainyard.desktop.page.SampleNetworks;
import io.trainyard.desktop.page.SampleOptions;
import io.trainyard.desktop.page.run.FakeConnection;
import io.trainyard.desktop.page.run.TestMaster;
import io.trainyard.desktop.shared.choice.ModelOptions;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TextField;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.api.FxToolkit;
import org.testfx.util.WaitForAsyncUtils;

class MasterCheckTest {
  private static final String DEEP = "16, 32, 64, 128, 256";
  private static final Problem TOO_DEEP =
      Problem.of(ErrorCode.UNSUPPORTED_SHAPE, "It is too deep.")
          .withReason(CodedReason.of(ReasonCode.MODEL_PICTURES_TOO_SMALL, "16,32,64,128,256", 94));

  @TempDir Path folder;
  private final TestMaster master = new TestMaster();
  private final FakeWindow window = new FakeWindow();
  private final AtomicReference<Object> answer = new AtomicReference<>(Map.of());

  @BeforeAll
  static void startToolkit() throws Exception {
    FxToolkit.registerPrimaryStage();
  }

  @AfterEach
  void close() {
    master.close();
  }

  @Test
  void showsARefusalBeforeTrainUntilTheSettingIsMended() throws Exception {
    onPage(page -> {
      type(page, DEEP, TOO_DEEP);

      assertThat(page.lookup("#start").isDisabled()).isTrue();
      assertThat(problem(page)).endsWith("pictures need at least 94 rows and columns.");
      assertThat(isRecommended(page)).isFalse();
      assertThat(master.body("/api/v1/tasks/")).contains("[16,32,64,128,256]");

      type(page, "", Map.of());

      assertThat(page.lookup("#start").isDisabled()).isFalse();
      assertThat(problem(page)).isEmpty();
      assertThat(isRecommended(page)).isTrue();
    });
  }

  @Test
  void aChangedNetworkIsNotRecommendedAndAnOlderMasterDoesNotBlockIt() throws Exception {
    onPage(page -> {
      type(page, "4", Problem.of(ErrorCode.NOT_FOUND, "There is no such route."));

      assertThat(page.lookup("#start").isDisabled()).isFalse();
      assertThat(isRecommended(page)).isFalse();
    });
  }

  @Test
  void aLateRefusalOfEarlierSettingsIsNotShown() throws Exception {
    onPage(page -> {
      answer.set(TOO_DEEP);
      filters(page).setText(DEEP);
      filters(page).setText("8");
      filters(page).setText("4");
      assertThat(window.tasks().waiting()).as("one check and one preview").isEqualTo(2);
      window.tasks().doOne();
      window.tasks().doOne();

      assertThat(problem(page)).isEmpty();
      assertThat(window.tasks().waiting()).as("those of the newest settings").isEqualTo(2);
    });
  }

  @Test
  void aRaceStartsNoRunIfOneOfItsModelsIsRefused() throws Exception {
    master.on("/api/v1/tasks/LSTM", TOO_DEEP);
    onPage(page -> {
      ((Button) page.lookup("#race")).fire();
      window.tasks().doAll();

      assertThat(problem(page)).contains("94 rows");
      assertThat(master.requests()).noneMatch(request -> request.contains("send_task"));
    });
  }

  @Test
  void aRaceOfThreeShortRunsAsksAndKeepsTheFormUntilItStarts() throws Exception {
    master
        .on(SampleNetworks.PATH, SampleNetworks.plain())
        .on("/send_task/", new SubmitAnswer("b", "accepted", RunState.QUEUED, "", ""));
    onPage(page -> {
      assertThat(race(page, "Cancel")).contains("This takes about 15 minutes");

      assertNothingHasStarted(page);
      assertThat(problem(page)).isEmpty();

      race(page, "Start");

      assertThat(master.requests()).filteredOn(it -> it.contains("send_task")).hasSize(3);
    });
  }

  @Test
  void aRaceWhoseEstimateFailsStartsNoRun() throws Exception {
    master
        .on(SampleNetworks.PATH, Problem.of(ErrorCode.INTERNAL, "The estimate has failed."))
        .on("/send_task/", new SubmitAnswer("b", "accepted", RunState.QUEUED, "", ""));
    onPage(page -> {
      race(page, "Start");

      assertNothingHasStarted(page);
      assertThat(problem(page)).isNotEmpty();
    });
  }

  private List<String> race(Node page, String reply) {
    ((TextField) page.lookup("#name")).setText("mine");
    ((Button) page.lookup("#race")).fire();
    return DialogAnswers.answer(reply, window.tasks()::doAll);
  }

  private void assertNothingHasStarted(Node page) {
    assertThat(master.requests()).noneMatch(request -> request.contains("send_task"));
    assertThat(((TextField) page.lookup("#name")).getText()).isEqualTo("mine");
    assertThat(page.lookup("#race").isDisabled()).isFalse();
  }

  private void onPage(Consumer<Node> test) throws Exception {
    ModelOptions photos = SampleOptions.photos();
    Recommendation cnn =
        new Recommendation(
            ModelType.CNN, Hyperparameters.of(2, 16, 0.001, 42), SampleOptions.CHOICE, null);
    master
        .on("/api/v1/datasets", Map.of("datasets", Stream.ofNullable(photos.dataset()).toList()))
        .on("/api/v1/datasets/id/defaults", SampleOptions.defaults("id", List.of(), cnn))
        .onEach("/api/v1/tasks/", answer::get);
    WaitForAsyncUtils.asyncFx(
            () -> {
              NewTrainingPage page =
                  new NewTrainingPage(window.context(new FakeConnection(master.client()), folder));
              page.trainOn("own");
              page.onShown();
              window.tasks().doAll();
              test.accept(((ScrollPane) page.node()).getContent());
            })
        .get();
  }

  private void type(Node page, String text, Object ofMaster) {
    answer.set(ofMaster);
    filters(page).setText(text);
    window.tasks().doAll();
  }

  private static TextField filters(Node page) {
    return (TextField) page.lookup("#setting-filters");
  }

  private static String problem(Node page) {
    return ((Label) page.lookup("#start-problem")).getText();
  }

  private static boolean isRecommended(Node page) {
    return page.lookup("#model-cnn").lookup(".recommended").isVisible();
  }
}
