package io.trainyard.desktop.page.datasets;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.SubmitAnswer;
import io.trainyard.desktop.WindowThread;
import io.trainyard.desktop.page.FakeWindow;
import io.trainyard.desktop.page.run.FakeConnection;
import io.trainyard.desktop.page.run.TestMaster;
import java.nio.file.Path;
import java.util.Map;
import javafx.event.ActionEvent;
import javafx.event.EventType;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.TextField;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.StackPane;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Clicks while the field Steps has the focus, and a number that was not confirmed with Enter. */
@SuppressWarnings("NullAway.Init")
class TypedStepsTest {
  @TempDir Path folder;
  private final TestMaster master =
      new TestMaster()
          .on("/send_task/", new SubmitAnswer("c", "accepted", RunState.QUEUED, "", ""));
  private final FakeWindow window = new FakeWindow();
  private final FakeDatasetApi api = new FakeDatasetApi();
  private DatasetsPage page;
  private Stage stage;
  private TextField steps;

  @BeforeEach
  void typeSteps() throws Exception {
    WindowThread.start();
    api.staged = FakeDatasetApi.upload("sales", UploadOptions.of(Map.of("horizon", "8")));
    act(() -> {
      page = new DatasetsPage(window.context(new FakeConnection(master.client()), folder), api);
      stage = new Stage();
      stage.setScene(new Scene(new StackPane(page.node()), 1000, 700));
      stage.show();
      stage.requestFocus();
      page.onShown();
    });
    act(() -> {
      steps = (TextField) page.node().lookup("#horizon");
      steps.requestFocus();
      steps.setText("30");
    });
    await().until(() -> WindowThread.get(steps::isFocused));
  }

  @AfterEach
  void close() throws Exception {
    act(() -> {
      page.close();
      stage.hide();
    });
    master.close();
  }

  private void act(Runnable action) throws Exception {
    WindowThread.get(() -> {
      action.run();
      window.tasks().doAll();
      page.node().applyCss();
      return page;
    });
  }

  private void mouse(String id, EventType<MouseEvent> type) {
    Node button = page.node().lookup(id);
    boolean down = type.equals(MouseEvent.MOUSE_PRESSED);
    button.fireEvent(
        new MouseEvent(
            type,
            0,
            0,
            0,
            0,
            MouseButton.PRIMARY,
            1,
            false,
            false,
            false,
            false,
            down,
            false,
            false,
            false,
            false,
            true,
            null));
  }

  private void click(String id) {
    mouse(id, MouseEvent.MOUSE_PRESSED);
    mouse(id, MouseEvent.MOUSE_RELEASED);
  }

  private void assertSavedWithTheTypedSteps() {
    assertThat(api.requests).hasSize(3);
    assertThat(api.requests.get(0)).contains("horizon=30");
    assertThat(api.requests.get(2)).startsWith("publish ");
  }

  @ParameterizedTest
  @CsvSource({"'#train',c", "'#other-model',train on sales", "'#save-dataset',''"})
  void oneClickTakesTheStepsAndDoesItsWork(String button, String opened) throws Exception {
    act(() -> click(button));

    assertSavedWithTheTypedSteps();
    assertThat(String.join("", window.opened())).isEqualTo(opened);
  }

  @Test
  void nothingChangesUnderAButtonThatIsHeldDown() throws Exception {
    act(() -> mouse("#train", MouseEvent.MOUSE_PRESSED));
    assertThat(api.requests).isEmpty();

    act(() -> mouse("#train", MouseEvent.MOUSE_RELEASED));

    assertSavedWithTheTypedSteps();
    assertThat(window.opened()).containsExactly("c");
  }

  @Test
  void enterAndADoubleClickReadOnceAndTrainOnce() throws Exception {
    act(() -> {
      steps.fireEvent(new ActionEvent());
      click("#train");
      click("#train");
    });

    assertSavedWithTheTypedSteps();
    assertThat(window.opened()).containsExactly("c");
  }

  @Test
  void refusedStepsTrainNothing() throws Exception {
    api.refusal = new TrainyardException(ErrorCode.INVALID_DATASET, "That is too far.");

    act(() -> click("#train"));

    assertThat(api.requests).singleElement().asString().contains("horizon=30");
    assertThat(window.opened()).isEmpty();
    assertThat(steps.getText()).isEqualTo("8");
  }

  @Test
  void leavingTheFieldWithoutTheMouseTakesTheSteps() throws Exception {
    act(() -> page.node().lookup("#train").requestFocus());

    assertThat(api.requests).singleElement().asString().contains("horizon=30");
  }
}
