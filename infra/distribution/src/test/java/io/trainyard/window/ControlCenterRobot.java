package io.trainyard.window;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.javafx.scene.input.DragboardHelper;
import com.sun.javafx.tk.Toolkit;
import io.trainyard.desktop.shell.DesktopApp;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javafx.application.Platform;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.Button;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.ComboBox;
import javafx.scene.control.TextInputControl;
import javafx.scene.control.ToggleButton;
import javafx.scene.input.DataFormat;
import javafx.scene.input.DragEvent;
import javafx.scene.input.Dragboard;
import javafx.scene.input.KeyCode;
import javafx.scene.input.TransferMode;
import javafx.scene.text.Text;
import javafx.stage.Stage;
import javafx.stage.Window;
import javafx.stage.WindowEvent;
import org.awaitility.core.ConditionFactory;
import org.testfx.api.FxRobot;
import org.testfx.api.FxToolkit;
import org.testfx.util.WaitForAsyncUtils;

/** Operates the control center with keys and mouse, and reads the text of its page. */
final class ControlCenterRobot implements AutoCloseable {
  private static final Duration LIMIT = Duration.ofMinutes(6);

  private final FxRobot robot = new FxRobot();
  private final DesktopApp program;
  private final Stage stage;
  private int clicks;

  private ControlCenterRobot(DesktopApp program, Stage stage) {
    this.program = program;
    this.stage = stage;
  }

  /** Starts the control center with this TRAINYARD_HOME. */
  static ControlCenterRobot open(Path home) throws TimeoutException {
    FxToolkit.toolkitContext().setLaunchTimeoutInMillis(LIMIT.toMillis());
    FxToolkit.toolkitContext().setSetupTimeoutInMillis(LIMIT.toMillis());
    Stage stage = FxToolkit.registerPrimaryStage();
    Platform.setImplicitExit(false);
    DesktopApp program =
        (DesktopApp)
            FxToolkit.setupApplication(() ->
                new DesktopApp(
                    Map.of("TRAINYARD_HOME", home.toString(), "TRAINYARD_PORTS", "any")));
    return new ControlCenterRobot(program, stage);
  }

  /** Closes the window. */
  @Override
  public void close() throws TimeoutException {
    FxToolkit.cleanupApplication(program);
    FxToolkit.cleanupStages();
  }

  /** Does what the button in the title bar does. */
  void requestClose() {
    Platform.runLater(
        () -> stage.fireEvent(new WindowEvent(stage, WindowEvent.WINDOW_CLOSE_REQUEST)));
  }

  void awaitClosed() {
    waiting().until(() -> on(() -> !stage.isShowing()));
  }

  /** Waits for a dialog, and chooses the button with this text. */
  void answer(String text) {
    Button button = waiting().until(() -> on(() -> answerButton(text)), Optional::isPresent).get();
    Platform.runLater(button::fire);
    waiting().until(() -> on(() -> answerButton(text).isEmpty()));
  }

  private static Optional<Button> answerButton(String text) {
    return Window.getWindows().stream()
        .flatMap(window -> window.getScene().getRoot().lookupAll(".button-bar .button").stream())
        .map(Button.class::cast)
        .filter(button -> button.getText().equals(text))
        .findFirst();
  }

  /** Waits for the dialog whose pane has this id. */
  Parent dialog(String query) {
    Callable<Optional<Node>> find =
        () ->
            Window.getWindows().stream()
                .map(window -> window.getScene().lookup(query))
                .filter(Objects::nonNull)
                .findFirst();
    return (Parent) waiting().until(() -> on(find), Optional::isPresent).orElseThrow();
  }

  /** Like a click, but also if the button has to be scrolled into view. */
  void fire(String query) {
    Platform.runLater(((ButtonBase) awaited(query))::fire);
  }

  Stage stage() {
    return stage;
  }

  Node root() {
    return stage.getScene().getRoot();
  }

  /** Presses these keys at the same time. */
  void press(KeyCode... keys) {
    robot.push(keys);
  }

  /** Waits until the node with this id or style class is enabled, and clicks it. */
  void click(String query) {
    awaited(query);
    // A list may replace the node meanwhile.
    waiting().until(() -> on(() -> !stage.getScene().lookup(query).isDisabled()));
    robot.clickOn(on(() -> centerOf(query)));
    clicks++;
  }

  /** Clicks one of several nodes that a query finds, counted from the top. */
  void clickNth(String query, int index) {
    robot.clickOn(
        on(() ->
            robot.lookup(query).queryAll().stream()
                .filter(AccessibilityCheck.visible(root())::contains)
                .sorted(Comparator.comparingDouble(node -> node.localToScene(0, 0).getY()))
                .toList()
                .get(index)));
    clicks++;
  }

  /** Clicks the button or tab with this text. */
  void clickText(String text) {
    awaitTexts(List.of(text));
    robot.clickOn(text);
    clicks++;
  }

  /** A node that has just appeared gets its place only with the next frame. */
  private Point2D centerOf(String query) {
    root().applyCss();
    stage.getScene().getRoot().layout();
    return robot.point(stage.getScene().lookup(query)).query();
  }

  /**
   * Waits for the end of the run, and reads its result. That counts as no click, because the way to
   * an answer does not need it.
   */
  void awaitVerdict() {
    waiting().until(() -> on(this::openResult));
    waiting().until(() -> textOf(".verdict-card").contains("Expect "));
  }

  private boolean openResult() {
    if (stage.getScene().lookup("#run-result") instanceof ToggleButton tab && !tab.isDisabled()) {
      tab.setSelected(true);
      return true;
    }
    return false;
  }

  /** Drops a file on a node. It counts as a click, like the button that opens a file dialog. */
  void drop(String query, Path file) {
    Node target = awaited(query);
    on(() -> {
      Dragboard board =
          DragboardHelper.createDragboard(Toolkit.getToolkit().createLocalClipboard());
      board.setContent(Map.of(DataFormat.FILES, List.of(file.toFile())));
      target.fireEvent(
          new DragEvent(
              DragEvent.DRAG_DROPPED, board, 0, 0, 0, 0, TransferMode.COPY, null, target, null));
      return target;
    });
    clicks++;
  }

  /** Types into whatever has the keyboard focus, after selecting its text. */
  void type(String text) {
    press(KeyCode.SHORTCUT, KeyCode.A);
    robot.write(text);
  }

  void awaitFocusWithin(String query) {
    Node part = awaited(query);
    waiting()
        .until(() ->
            on(() -> AccessibilityCheck.visible(part).contains(stage.getScene().getFocusOwner())));
  }

  /** The clicks and drops so far. */
  int clicks() {
    return clicks;
  }

  /** Replaces the text of a field. */
  void write(String query, String text) {
    Node field = awaited(query);
    on(() -> {
      ((TextInputControl) field).setText(text);
      return field;
    });
  }

  /** Sets the value of a combo box that lists names. */
  @SuppressWarnings("unchecked")
  void choose(String query, String value) {
    ComboBox<String> box = (ComboBox<String>) awaited(query);
    on(() -> {
      box.setValue(value);
      return box;
    });
  }

  /** Most conditions hold at once, and Awaitility would first wait for 100 ms. */
  private static ConditionFactory waiting() {
    return await().pollDelay(Duration.ZERO).atMost(LIMIT);
  }

  private Node awaited(String query) {
    waiting()
        .until(() ->
            on(() -> AccessibilityCheck.visible(root()).contains(stage.getScene().lookup(query))));
    return on(() -> Objects.requireNonNull(stage.getScene().lookup(query), query));
  }

  /** Waits until the page shows all these texts. */
  void awaitTexts(List<String> texts) {
    waiting().untilAsserted(() -> assertThat(pageOnOneLine()).contains(texts));
  }

  /** CI prints only the first lines of a failure. */
  private String pageOnOneLine() {
    return page().replace("\n", " | ");
  }

  /** The visible texts of the page, one on each line. */
  String page() {
    return textOf(root());
  }

  /** The visible texts of the node with this id or style class. */
  String textOf(String query) {
    return textOf(awaited(query));
  }

  String textOf(Node part) {
    return on(() ->
        String.join(
            "\n",
            AccessibilityCheck.visible(part).stream()
                .filter(Text.class::isInstance)
                .map(text -> ((Text) text).getText())
                .toList()));
  }

  /** Runs code on the JavaFX thread and returns its result. */
  <T> T on(Callable<T> code) {
    try {
      return WaitForAsyncUtils.asyncFx(code).get(LIMIT.toSeconds(), TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted", e);
    } catch (ExecutionException | TimeoutException e) {
      throw new IllegalStateException("the window did not answer", e);
    }
  }

  /** The pages that have keys, each with texts that it shows once it is loaded. */
  static final List<Page> PAGES =
      List.of(
          new Page(KeyCode.DIGIT1, List.of("Drop a folder or a file", "Latest models")),
          new Page(KeyCode.N, List.of("What will happen", "Multi-layer perceptron")),
          new Page(KeyCode.DIGIT3, List.of("window-run", "Succeeded")),
          new Page(KeyCode.DIGIT2, List.of("synthetic-digits", "Select all", "Your model: ")),
          new Page(KeyCode.DIGIT4, List.of("SQLite and files", "Switch to the cluster")),
          new Page(KeyCode.COMMA, List.of("Clusters", "Appearance")));

  /** A page: the key that opens it together with Ctrl, and some of its texts. */
  record Page(KeyCode key, List<String> texts) {}
}
