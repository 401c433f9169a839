package io.trainyard.window;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.trainyard.acceptance.OwnCluster;
import io.trainyard.acceptance.ShellCommand;
import io.trainyard.faults.SmallDigitsDataset;
import io.trainyard.localcluster.control.SupervisorClient;
import io.trainyard.localcluster.home.TrainyardHome;
import io.trainyard.localcluster.launch.ThreadLimit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A window with a new home: what it starts, how it switches the mode, and what ends with it. */
@OwnCluster
@Tag("long")
class OwnServicesIT {
  private static final String LIB = "trainyard.lib";
  private static final Path PROGRAM = Path.of("target/trainyard").toAbsolutePath();

  @TempDir Path folder;
  private Path home;
  private String table;

  @BeforeEach
  void createHome() throws IOException {
    // The window starts the programs of the build, among which it does not run here.
    System.setProperty(LIB, PROGRAM.resolve("lib").toString());
    home = folder.resolve("home");
    String rows =
        IntStream.range(0, 200)
            .mapToObj(i -> "%d,%d,%s\n".formatted(i % 17, i % 23, i % 17 > 8 ? "yes" : "no"))
            .collect(Collectors.joining("", "area,floor,lift\n", ""));
    table = Files.writeString(folder.resolve("flats.csv"), rows).toString();
  }

  @AfterEach
  void stop() {
    System.clearProperty(LIB);
    trainyard("down");
  }

  @Test
  void onlyThePredictionsOfOthersKeepTheServicesRunning() throws Exception {
    try (ControlCenterRobot window = open("Drop a folder or a file anywhere", "embedded mode")) {
      window.drop(".top-bar", Path.of(table));
      window.awaitTexts(List.of("Your model: "));
      window.click("#train");
      window.awaitVerdict();
      window.click("#run-try");
      window.awaitTexts(List.of("lift: "));
      window.requestClose();
      window.awaitClosed();
    }
    awaitEnd();

    try (ControlCenterRobot window = open("flats-mlp-1")) {
      trainyard("predict", "flats-mlp-1", table);
      window.requestClose();
      window.awaitClosed();
    }
    assertThat(isRunning()).isTrue();
  }

  @Test
  @Tag("release")
  void asksAboutTheRunOfAScriptAndLeavesWhatItHasNotStarted() throws Exception {
    limitToOneThread();
    try (ControlCenterRobot window = open("embedded mode")) {
      submitEndlessRun();
      window.requestClose();
      window.answer("Cancel");
      assertThat(window.on(window.stage()::isShowing)).isTrue();
      window.requestClose();
      window.answer("Stop");
      window.awaitClosed();
    }
    awaitEnd();

    try (ControlCenterRobot window = open("endless")) {
      window.requestClose();
      window.answer("Keep running");
      window.awaitClosed();
    }
    trainyard("cancel", "endless");

    try (ControlCenterRobot window = open("endless", "Cancelled")) {
      window.requestClose();
      window.awaitClosed();
    }
    assertThat(isRunning()).isTrue();
  }

  @Test
  void aLiveChartComesFromTheMasterAndAfterTheSwitchFromKafka() throws Exception {
    limitToOneThread();
    try (ControlCenterRobot window = open("embedded mode")) {
      submitEndlessRun();
      window.click(".card.pickable");
      window.awaitTexts(List.of("Training loss"));
      window.press(KeyCode.CONTROL, KeyCode.DIGIT4);
      await().until(() -> window.page().matches("(?s).*Each metric takes [\\d,]+ ms.*"));
      window.awaitTexts(List.of("SQLite and files", "metrics through the master."));
      assertThat(window.page()).doesNotContain("Topic", "Chunks", "kafka-1", "redis");

      window.fire("#to-cluster");
      window.answer("Move the data and switch");

      window.awaitTexts(List.of("Moving your data"));
      window.awaitTexts(List.of("cassandra-1", "directly from Kafka"));
      window.fire("#service-details");
      window.awaitTexts(List.of("trainyard.journal"));
    }
  }

  private ControlCenterRobot open(String... texts) throws TimeoutException {
    ControlCenterRobot window = ControlCenterRobot.open(home);
    window.awaitTexts(List.of(texts));
    return window;
  }

  /** An endless run would take all cores from the window and the services. */
  private void limitToOneThread() throws IOException {
    new ThreadLimit(1).saveIn(TrainyardHome.open(home));
  }

  private void submitEndlessRun() {
    SmallDigitsDataset.storeIn(home);
    trainyard(
        "train",
        "mlp",
        "--dataset",
        SmallDigitsDataset.NAME,
        "--epochs",
        "10000",
        "--units",
        "64",
        "--name",
        "endless",
        "--detach");
  }

  private void trainyard(String... arguments) {
    List<String> command = new ArrayList<>(List.of(PROGRAM.resolve("bin/trainyard").toString()));
    command.addAll(List.of(arguments));
    ShellCommand.Result result =
        ShellCommand.run(folder, Map.of("TRAINYARD_HOME", home.toString()), command);
    assertThat(result.exitCode()).as(result.out() + result.err()).isZero();
  }

  private void awaitEnd() {
    await().until(() -> !isRunning());
  }

  /** False as soon as a stop has been requested. */
  private boolean isRunning() throws IOException {
    return new SupervisorClient(TrainyardHome.open(home))
        .status()
        .filter(status -> status.phase().isAlive())
        .isPresent();
  }
}
