package io.trainyard.cli.encoder;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.cli.CommandTestCluster;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.encoder.EncoderList;
import io.trainyard.contract.encoder.EncoderView;
import io.trainyard.contract.encoder.WeightsFile;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EncoderCommandsTest {
  private static final Encoder RESNET = Encoder.RESNET18;
  private static final String PATH = "/api/v1/encoders/resnet18";

  @TempDir Path folder;

  private final CommandTestCluster cluster = new CommandTestCluster();

  @AfterEach
  void stop() {
    cluster.close();
  }

  private static EncoderView in(EncoderView.State state) {
    return EncoderView.of(
        RESNET,
        state,
        RESNET.bytes() / 2,
        state == EncoderView.State.FAILED ? "No network." : null);
  }

  @Test
  void listsSizeLicenceAndState() {
    cluster.on(
        "/api/v1/encoders",
        new EncoderList(
            List.of(
                in(EncoderView.State.DOWNLOADING),
                EncoderView.of(Encoder.CHRONOS_2, EncoderView.State.MISSING, 0, null),
                in(EncoderView.State.FAILED))));

    assertThat(cluster.run("encoder", "list")).isZero();

    assertThat(cluster.out().replaceAll(" +", " "))
        .contains("resnet18 pictures 46.8 MB " + RESNET.licence() + " downloading, 50 %")
        .contains("chronos-2 series 478 MB")
        .endsWith("No network.\n");
  }

  @ParameterizedTest
  @CsvSource({"STORED, 0, is stored in the cluster.", "FAILED, 1, No network."})
  void fetchWaitsForTheEnd(EncoderView.State end, int exit, String sentence) {
    cluster.on(PATH + "/fetch", in(EncoderView.State.DOWNLOADING)).on(PATH, in(end));

    assertThat(cluster.run("encoder", "fetch", "resnet18")).isEqualTo(exit);

    assertThat(cluster.out() + cluster.err()).contains(sentence);
  }

  @Test
  void sendsTheEncodersThatAFolderHas() throws IOException {
    WeightsFile weights = RESNET.files().get(0);
    try (RandomAccessFile file =
        new RandomAccessFile(new EncoderFolder(folder).placeFor(weights).toFile(), "rw")) {
      file.setLength(weights.bytes());
    }
    List<String> lengths = new CopyOnWriteArrayList<>();
    cluster
        .on(PATH, in(EncoderView.State.MISSING))
        .on(
            PATH + "/files/model.safetensors",
            exchange -> {
              lengths.add(exchange.getRequestHeaders().getFirst("Content-Length"));
              CommandTestCluster.json(exchange, 200, in(EncoderView.State.STORED));
            });

    assertThat(cluster.run("encoder", "fetch", "--from", folder.toString()))
        .as(cluster.err())
        .isZero();

    assertThat(lengths).containsExactly(Long.toString(weights.bytes()));
  }

  @Test
  void wrongBytesDoNotStayInTheFolder() throws IOException {
    cluster.on(PATH + "/fetch", in(EncoderView.State.STORED)).on(PATH + "/files/", "a web page");

    assertThat(cluster.run("encoder", "fetch", "resnet18", "--to", folder.toString())).isEqualTo(1);

    try (Stream<Path> all = Files.walk(folder)) {
      assertThat(all).noneMatch(Files::isRegularFile);
    }
    assertThat(cluster.err()).contains("are not those of model.safetensors");
  }

  @Test
  void mistakesAreReportedBeforeTheClusterStarts() {
    assertThat(cluster.run("encoder", "fetch", "bert")).isEqualTo(2);
    assertThat(cluster.run("encoder", "fetch", "--from", folder.toString())).isEqualTo(2);
    assertThat(cluster.run("encoder", "fetch", "minilm", "--from", folder.toString())).isEqualTo(2);

    assertThat(cluster.out()).isEmpty();
    assertThat(cluster.err())
        .contains(
            "\"bert\" is no encoder", "has no weights", "has no complete sentence-transformers/");
  }
}
