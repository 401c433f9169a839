package io.trainyard.node.download;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.trainyard.system.download.Download;
import io.trainyard.system.download.Downloader;
import io.trainyard.system.download.Patience;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Downloads that break and resume. */
class DownloaderTest extends DownloaderFixture {
  @Test
  void resumesAfterEachBreak() throws Exception {
    server.answers(exchange -> exchange.send(FILE, 400));

    assertDownloads();

    assertThat(server.requests.get(1)).containsPattern("Range: bytes=[1-9]");
    assertThat(progress).isSorted().endsWith(3000L);
  }

  @Test
  void resumesAfterAStallAndAnErrorOfTheServer() throws Exception {
    stallTimeout = Duration.ofSeconds(1);
    server.answers(exchange -> {
      switch (exchange.number()) {
        case 1 -> {
          exchange.send(FILE, 1000);
          exchange.stall();
        }
        case 2 -> exchange.status(503);
        default -> exchange.send(FILE);
      }
    });

    assertDownloads();

    assertThat(server.requests.get(2)).contains("Range: bytes=1000-");
  }

  @Test
  void resumesABodyWithoutLengthThatEndsEarly() throws Exception {
    server.answers(exchange -> {
      if (exchange.number() > 1) {
        exchange.send(FILE);
        return;
      }
      exchange.status(200);
      exchange.write(Arrays.copyOf(FILE, 700));
    });

    assertDownloads();
  }

  @Test
  void startsAgainIfTheServerIgnoresTheRange() throws Exception {
    Files.write(Download.partOf(download().target()), Arrays.copyOf(FILE, 1000));
    server.answers(exchange -> {
      exchange.status(200, "Content-Length: 3000");
      exchange.write(FILE);
    });

    assertDownloads();

    assertThat(server.requests).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(ints = {1000, 3000, 4000})
  void replacesWrongBytesThatAnEarlierProcessLeft(int bytes) throws Exception {
    Files.write(Download.partOf(download().target()), new byte[bytes]);
    server.answers(exchange -> exchange.send(FILE));

    assertDownloads();
  }

  @Test
  void followsRedirectsWithTheRange() throws Exception {
    Files.write(Download.partOf(download().target()), Arrays.copyOf(FILE, 1000));
    server.answers(exchange ->
        exchange.status(
            302,
            exchange.number() == 1
                ? "Location: /moved"
                : "Location: http://" + other.hostAndPort() + "/f"));
    other.answers(exchange -> exchange.send(FILE));

    assertDownloads();

    assertThat(other.requests).singleElement().asString().contains("Range: bytes=1000-");
  }

  @Test
  void givesUpIfNoNewBytesComeButKeepsItsPart() throws Exception {
    server.answers(exchange -> {
      exchange.status(200);
      exchange.write(Arrays.copyOf(FILE, 700));
    });
    assertThatThrownBy(() -> downloader().fetch(download(), (bytes, of) -> {}))
        .hasMessage("the download broke off after 700 bytes (the connection ended)");

    server.answers(exchange -> exchange.send(FILE));

    assertDownloads();
    assertThat(server.requests).last().asString().contains("Range: bytes=700-");
  }

  @Test
  void theLoginPageOfAWiFiThatComesBackCostsNoBytes() throws Exception {
    server.answers(exchange -> {
      if (exchange.number() == 2) {
        exchange.status(200, "Content-Type: text/html");
        exchange.write("<html>Log in".getBytes(StandardCharsets.UTF_8));
      } else {
        exchange.send(FILE, 2000);
      }
    });

    assertDownloads();

    assertThat(server.requests.get(2)).contains("Range: bytes=2000-");
  }

  @Test
  void anInterruptEndsAStalledDownloadAndKeepsItsPart() throws Exception {
    stallTimeout = Duration.ofHours(1);
    server.answers(exchange -> {
      exchange.send(FILE, 1000);
      exchange.stall();
    });
    Path part = Download.partOf(download().target());
    FutureTask<Void> fetch =
        new FutureTask<>(() -> {
          downloader().fetch(download(), (bytes, of) -> {});
          return null;
        });
    Thread thread = new Thread(fetch);
    thread.start();
    await().until(() -> part.toFile().length() == 1000);

    thread.interrupt();

    assertThatThrownBy(() -> fetch.get(1, TimeUnit.MINUTES))
        .hasCauseInstanceOf(InterruptedException.class);
    assertThat(part).hasSize(1000);
  }

  @Test
  void aCompletePartNeedsNoRequest() throws Exception {
    Files.write(Download.partOf(download().target()), FILE);

    assertDownloads();

    assertThat(server.requests).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {408, 429, 500, 503})
  void triesAgainIfAlreadyTheFirstAnswerIsBusy(int status) throws Exception {
    server.answers(exchange -> {
      if (exchange.number() < 4) {
        exchange.status(status);
      } else {
        exchange.send(FILE);
      }
    });

    assertDownloads();
  }

  @Test
  void noRequestComesBeforeTheTimeThatTheServerHasNamed() throws Exception {
    List<Long> times = new CopyOnWriteArrayList<>();
    server.answers(exchange -> {
      times.add(System.nanoTime());
      if (exchange.number() == 1) {
        exchange.status(429, "Retry-After: 1");
      } else {
        exchange.send(FILE);
      }
    });
    Downloader patient =
        downloader().withPatience(new Patience(Duration.ZERO, Duration.ofMinutes(1)));

    assertThatThrownBy(() -> patient.probe(download().from())).hasMessage("it answered 429");
    patient.fetch(download(), (bytes, of) -> {});

    assertThat(times).hasSize(2);
    assertThat(times.get(1) - times.get(0)).isGreaterThanOrEqualTo(1_000_000_000);
  }
}
