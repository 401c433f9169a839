package io.trainyard.window;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.javafx.css.StyleManager;
import io.trainyard.acceptance.ShellCommand;
import io.trainyard.acceptance.TestCluster;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeoutException;
import javafx.scene.Node;
import javafx.scene.control.TableView;
import javafx.scene.control.ToggleButton;
import javafx.scene.input.KeyCode;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Uses every page of the control center with keys and mouse. */
class DesktopIT {
  private static final TestCluster CLUSTER = TestCluster.shared();
  private static @Nullable ControlCenterRobot opened;

  @BeforeAll
  static void openWithOneRun() throws TimeoutException {
    CLUSTER.storeSyntheticDigits();
    ShellCommand.Result trained =
        CLUSTER.trainyard(
            "train",
            "mlp",
            "--dataset",
            "synthetic-digits",
            "--epochs",
            "1",
            "--name",
            "window-run");
    assertThat(trained.exitCode()).as(trained.err()).isZero();
    opened = ControlCenterRobot.open(CLUSTER.home());
  }

  @AfterAll
  static void close() throws TimeoutException {
    if (opened != null) {
      opened.close();
    }
  }

  private static ControlCenterRobot window() {
    return Objects.requireNonNull(opened);
  }

  @Test
  void everyPageShowsItsContent() {
    on(() -> StyleManager.errorsProperty().clear());
    for (ControlCenterRobot.Page page : ControlCenterRobot.PAGES) {
      open(page);
    }
    assertThat(window().on(() -> List.copyOf(StyleManager.errorsProperty())))
        .as("errors in style sheets")
        .isEmpty();
  }

  @Test
  void oneClickOpensAModelWhichShowsTheSizeOfItsFile() {
    JsonNode trained =
        CLUSTER.getJson("/api/v1/runs").findParents("runId").stream()
            .filter(run -> run.path("name").asText().equals("window-run"))
            .findFirst()
            .orElseThrow();
    long bytes = trained.at("/result/modelBytes").asLong();
    open(ControlCenterRobot.PAGES.get(0));
    window().click("#" + trained.path("runId").asText());
    window().click("#run-use");

    assertThat(bytes).isGreaterThan(1_000_000);
    window().awaitTexts(List.of(String.format(Locale.ROOT, "%.1f MB", bytes / 1e6)));
  }

  @Test
  void everyControlHasANameAndEveryTextIsReadable() {
    Set<String> faults = new TreeSet<>();
    for (String theme : List.of("#theme-light", "#theme-dark")) {
      window().press(KeyCode.CONTROL, KeyCode.COMMA);
      window().click(theme);
      for (ControlCenterRobot.Page page : ControlCenterRobot.PAGES) {
        open(page);
        String where = page.key() + " " + theme + ": ";
        window()
            .on(() -> AccessibilityCheck.nameless(window().root()))
            .forEach(n -> faults.add(where + n));
        window()
            .on(() -> AccessibilityCheck.lowContrast(window().root()))
            .forEach(n -> faults.add(where + n));
      }
    }
    assertThat(faults).isEmpty();
  }

  @Test
  void tabReachesEveryControlOfAPage() {
    openFormOnDigits();
    Set<Node> expected =
        new HashSet<>(window().on(() -> AccessibilityCheck.focusable(window().root())));
    expected.removeIf(DesktopIT::isReachedByArrows);
    Set<Node> reached = new HashSet<>();
    for (int i = 0; i < 2 * expected.size() && !reached.containsAll(expected); i++) {
      window().press(KeyCode.TAB);
      reached.add(window().on(() -> window().stage().getScene().getFocusOwner()));
    }
    assertThat(reached).containsAll(expected);
  }

  /** In a group of buttons, Tab reaches only the selected one. */
  private static boolean isReachedByArrows(Node node) {
    return node instanceof ToggleButton button
        && button.getToggleGroup() != null
        && !button.isSelected();
  }

  @Test
  void aRunCanBeStartedAndFollowedToItsEnd() {
    openFormOnDigits();
    window().click("#model-mlp");
    window().write("#epochs", "1");
    window().write("#name", "by-hand");
    window().click("#start");

    window().awaitTexts(List.of("by-hand", "Succeeded"));
    window().click("#run-result");
    window().awaitTexts(List.of("Expect about", "Recall"));
    window().click("#run-training");
    window().awaitTexts(List.of("Training loss", "1 of 1"));
    window().click("#run-network");
    window().awaitTexts(List.of("dense1", "Update ratio"));
  }

  @Test
  void aNewWindowRestoresTheSettingsOfTheLastOne() throws TimeoutException {
    window().press(KeyCode.CONTROL, KeyCode.COMMA);
    window().click("#theme-light");
    open(ControlCenterRobot.PAGES.get(2));
    if (!window().on(() -> ((ToggleButton) window().root().lookup("#runs-tools")).isSelected())) {
      window().click("#runs-tools");
    }
    window().write("#runs-filter", "window");
    window()
        .on(() -> {
          column("dataset").setVisible(false);
          // The headless screen is narrower than the smallest window, so only the height can
          // differ.
          window().stage().setHeight(731);
          return true;
        });
    window().press(KeyCode.CONTROL, KeyCode.DIGIT1);
    window().close();

    opened = ControlCenterRobot.open(CLUSTER.home());
    open(ControlCenterRobot.PAGES.get(2));

    assertThat(window().on(() -> window().stage().getHeight())).isEqualTo(731);
    assertThat(window().on(() -> column("dataset").isVisible())).isFalse();
    assertThat(window().textOf("#runs-table")).contains("window").doesNotContain("by-hand");
    assertThat(window().on(() -> window().stage().getScene().getStylesheets().get(0)))
        .endsWith("light.css");
  }

  private static javafx.scene.control.TableColumn<?, ?> column(String id) {
    TableView<?> table = (TableView<?>) window().stage().getScene().lookup("#runs-table");
    return table.getColumns().stream().filter(c -> c.getId().equals(id)).findFirst().orElseThrow();
  }

  /** The form opens on the newest dataset, which another test of the cluster may have added. */
  private static void openFormOnDigits() {
    open(ControlCenterRobot.PAGES.get(1));
    window().choose("#dataset", "synthetic-digits");
    window().awaitTexts(List.of("generated by Trainyard"));
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> window().on(() -> !window().root().lookup("#start").isDisabled()));
  }

  private static void open(ControlCenterRobot.Page page) {
    window().press(KeyCode.CONTROL, page.key());
    window().awaitTexts(page.texts());
  }

  private static void on(Runnable work) {
    window()
        .on(() -> {
          work.run();
          return true;
        });
  }
}
