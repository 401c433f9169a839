package io.trainyard.system.download;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.system.download.DownloadException.Kind;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RetriesTest {
  private final DownloadException offline =
      DownloadException.unreachable(Kind.TEMPORARY, "it cannot be reached", null);
  private final DownloadException broken =
      new DownloadException(Kind.TEMPORARY, "the connection ended");

  private final List<Long> pauses = new ArrayList<>();
  private Duration now = Duration.ZERO;
  private final Retries retries =
      new Retries(
          new Patience(Duration.ofSeconds(30), Duration.ofMinutes(15)),
          Duration.ofSeconds(1),
          0,
          () -> now.toNanos());

  @Test
  void aServerThatWasNeverReachedGetsHalfAMinute() {
    assertThatThrownBy(() -> failAgainAndAgain(offline, 0)).hasMessage("it cannot be reached");

    assertThat(pauses).containsExactly(1L, 2L, 4L, 8L, 16L);
  }

  @Test
  void aLostNetworkGetsAQuarterOfAnHourAfterTheLastBytes() throws DownloadException {
    now = Duration.ofHours(1);
    assertThat(retries.pauseAfter(broken, 5_000_000)).isZero();

    assertThatThrownBy(() -> failAgainAndAgain(offline, 5_000_000))
        .hasMessage("the download broke off after 5 MB (it cannot be reached)");

    assertThat(now.toMinutes()).isEqualTo(75);
    assertThat(pauses).allMatch(seconds -> seconds <= 16);
  }

  @Test
  void waitsAsLongAsTheServerAsksUnlessThatIsBeyondThePatience() {
    assertThatThrownBy(() ->
            failAgainAndAgain(DownloadException.busy("it answered 429", Duration.ofMinutes(5)), 0))
        .hasMessage("5 tries have failed (it answered 429)");
    assertThat(pauses).containsOnly(300L);

    assertThatThrownBy(() -> retries.pauseAfter(DownloadException.busy("", Duration.ofHours(2)), 0))
        .hasMessage("it is busy and asks to wait 120 minutes");
  }

  @Test
  void aSlowServerGetsMoreTimeForItsAnswer() throws DownloadException {
    List<Long> timeouts = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      timeouts.add(retries.answerTimeout(Duration.ofSeconds(30)).toSeconds());
      retries.pauseAfter(DownloadException.silent("it did not answer", new IOException()), 0);
    }

    assertThat(timeouts).containsExactly(30L, 60L, 120L, 120L);
  }

  private void failAgainAndAgain(DownloadException failure, long bytes) throws DownloadException {
    for (int i = 0; i < 1000; i++) {
      Duration pause = retries.pauseAfter(failure, bytes);
      pauses.add(pause.toSeconds());
      now = now.plus(pause);
    }
  }
}
