package io.trainyard.window;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.acceptance.OwnCluster;
import io.trainyard.acceptance.ShellCommand;
import io.trainyard.acceptance.TestCluster;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Makes the manual's picture of two computers with one thread each, for docs/pictures/make. */
@OwnCluster
@Tag("long")
class ClusterDocsPictures {
  private static final int EPOCHS = 14;

  @TempDir Path laptopHome;

  @Test
  void make() throws Exception {
    try (TestCluster desk =
            TestCluster.start(Map.of("HOSTNAME", "desk"), "--workers", "1", "--threads", "1");
        ControlCenterRobot window = ControlCenterRobot.open(desk.home())) {
      DocsCamera.prepare(window);
      String invitation = invite(desk);
      trainAlone(desk, window);
      try {
        laptop(invitation + " --name laptop --workers 1 --threads 1");
        window.awaitTexts(List.of("laptop"));
        window.press(KeyCode.CONTROL, KeyCode.DIGIT4);
        DocsCamera.take(window, "services", "laptop", "cassandra-1");
      } finally {
        laptop("down");
      }
    }
  }

  private static String invite(TestCluster desk) {
    String printed = desk.succeed("up", "--share", "--detach").out();
    return printed.replaceFirst("(?s).*trainyard (join \\S+ \\S+).*", "$1");
  }

  private static void trainAlone(TestCluster desk, ControlCenterRobot window) {
    desk.succeed("train", "cnn", "--epochs", "" + EPOCHS, "--gradient", "exact", "--detach");
    window.click(".card.pickable");
    window.awaitTexts(List.of("Training loss", "4 of " + EPOCHS));
  }

  private void laptop(String arguments) {
    String namespace = Objects.requireNonNull(System.getProperty("test.laptop"), "-Dtest.laptop");
    List<String> command = new ArrayList<>(List.of("ip", "netns", "exec", namespace));
    command.add(Path.of("target/trainyard/bin/trainyard").toAbsolutePath().toString());
    command.addAll(List.of(arguments.split(" ", -1)));
    Map<String, String> settings =
        Map.of("TRAINYARD_HOME", laptopHome.toString(), "TRAINYARD_PORTS", "any");
    ShellCommand.Result result = ShellCommand.run(laptopHome, settings, command);
    assertThat(result.exitCode()).as(result.out() + result.err()).isZero();
  }
}
