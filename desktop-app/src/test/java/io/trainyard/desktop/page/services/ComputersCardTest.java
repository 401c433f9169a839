package io.trainyard.desktop.page.services;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.api.Route;
import io.trainyard.contract.cluster.ComputerList;
import io.trainyard.contract.cluster.ComputerView;
import io.trainyard.contract.cluster.ScriptOffer;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.desktop.WindowThread;
import io.trainyard.desktop.cluster.ConnectionState;
import io.trainyard.desktop.cluster.LocalClusterControl;
import io.trainyard.desktop.page.FakeWindow;
import io.trainyard.desktop.page.SampleScripts;
import io.trainyard.desktop.page.run.FakeConnection;
import io.trainyard.desktop.page.run.TestMaster;
import io.trainyard.localcluster.home.TrainyardHome;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.Label;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ComputersCardTest {
  private final FakeWindow window = new FakeWindow();
  private final TestMaster master = new TestMaster();
  private final FakeConnection connection = new FakeConnection(master.client());

  private List<String> allowed = List.of("alice", "bob");

  @TempDir Path folder;

  @AfterEach
  void close() {
    master.close();
  }

  @ParameterizedTest
  @CsvSource({
    "IDLE, NO_RUN, Waits for a run.",
    "IDLE, NO_GAIN, It would make no active run faster just now.",
    "IDLE, SHORT_RUN, The active run or its epochs are too short for its help.",
    "LOST, , Does not answer. It helps again when it reconnects."
  })
  void saysWhyAComputerIsIdleAndWhatItHasContributed(
      String state, @Nullable String reason, String sentence) throws Exception {
    Node laptop = cardWith(state, reason).lookup("#computer-laptop");

    assertThat(laptop.lookupAll(".label"))
        .extracting(label -> ((Label) label).getText())
        .contains(sentence)
        .anyMatch(text -> text.contains("limited to 2") && text.contains("30 Mbit/s"))
        .anyMatch(text -> text.startsWith("Has helped with 3 runs"));
  }

  @Test
  void offersToLimitOnlyThisComputerAndSharesNothingUnasked() throws Exception {
    ComputersCard card = cardWith("IDLE", "NO_RUN");

    assertThat(card.lookup("#computer-desk #limit-cores").isVisible()).isTrue();
    assertThat(card.lookup("#computer-laptop #limit-cores").isVisible()).isFalse();
    assertThat(
            Stream.of("#add-computer", "#join-cluster", "#stop-sharing", "#leave-cluster")
                .filter(id -> card.lookup(id).isVisible()))
        .containsExactly("#add-computer", "#join-cluster");
  }

  @Test
  void showsNoOldStateWhileTheClusterIsLost() throws Exception {
    ComputersCard card = cardWith("HELPING", null);
    assertThat(card.lookupAll(".service-node")).hasSize(2);

    connection.setState(new ConnectionState.Lost("test", Instant.EPOCH, ""));

    assertThat(
            WindowThread.get(() -> {
              card.showButtons();
              return card.lookupAll(".service-node");
            }))
        .isEmpty();
  }

  @Test
  void showsGpusAndWhoseScriptsAComputerRuns() throws Exception {
    assertThat(cardWith("IDLE", "NO_RUN").lookupAll(".label"))
        .extracting(label -> ((Label) label).getText())
        .contains(
            "2 GPUs: RTX 4090, 24.0 GB",
            "Runs the queued scripts of alice, bob",
            "Runs no queued scripts");
  }

  @Test
  void callsTheScriptsOfTheViewerTheirOwn() throws Exception {
    allowed = List.of("host", "bob");

    assertThat(labels(cardWith("IDLE", "NO_RUN")))
        .contains("Runs your queued scripts, and those of bob");
  }

  @Test
  void aComputerIsNotIdleWhileItsUserRunsAScript() throws Exception {
    connection.setRuns(
        script("a", RunState.RUNNING),
        script("b", RunState.RUNNING),
        script("c", RunState.SUCCEEDED));

    ComputersCard card = cardWith("IDLE", "NO_RUN");

    assertThat(labels(card.lookup("#computer-laptop")))
        .doesNotContain("Idle", "Waits for a run.")
        .anyMatch(text -> text.matches("Runs the script .+ and 1 other\\."));
    assertThat(labels(card.lookup("#computer-desk"))).contains("Waits for a run.");
  }

  private static RunView script(String id, RunState state) {
    return SampleScripts.run(
        id, state, json -> json.findParent("computer").put("computer", "Laptop.local"));
  }

  private static List<String> labels(Node node) {
    return node.lookupAll(".label").stream().map(label -> ((Label) label).getText()).toList();
  }

  private ComputersCard cardWith(String state, @Nullable String reason) throws Exception {
    master.on(
        Route.COMPUTERS.path(),
        new ComputerList(
            List.of(computer("desk", "IDLE", "NO_RUN"), computer("laptop", state, reason))));
    LocalClusterControl control = new LocalClusterControl(TrainyardHome.open(folder), Map.of());
    WindowThread.start();
    return WindowThread.get(() -> {
      ComputersCard card =
          new ComputersCard(window.context(connection, folder), control, name -> {});
      card.poll();
      window.tasks().doAll();
      return card;
    });
  }

  private ComputerView computer(String name, String state, @Nullable String reason) {
    return new ComputerView(
        name,
        name.equals("desk"),
        state,
        null,
        reason,
        4,
        2,
        8_000_000_000L,
        20.0,
        30.0,
        List.of(),
        3,
        90,
        name.equals("desk") ? new ScriptOffer(allowed, List.of(gpu("a"), gpu("b")), null) : null);
  }

  private static ScriptOffer.Gpu gpu(String id) {
    return new ScriptOffer.Gpu(id, "RTX 4090", 24_000_000_000L);
  }
}
