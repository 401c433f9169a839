package io.trainyard.cli.encoder;

import io.trainyard.cli.await.FutureWait;
import io.trainyard.cli.await.Poller;
import io.trainyard.cli.terminal.TerminalOutput;
import io.trainyard.cli.terminal.TransferProgressLine;
import io.trainyard.client.EncodersClient;
import io.trainyard.contract.encoder.DownloadRetry;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.encoder.EncoderView;
import io.trainyard.contract.encoder.WeightsFile;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;

/** Moves the weights of encoders, and shows the progress on a terminal. */
record WeightsTransfer(EncodersClient encoders, TerminalOutput output, boolean json) {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(300);

  /** Waits until the master has them; throws its sentence if it cannot get them. */
  EncoderView fetch(Encoder encoder) throws InterruptedException {
    String name = encoder.key();
    EncoderView ended = encoders.fetch(name);
    if (ended.state().isFetching()) {
      ended = awaitEnd(name);
    }
    if (ended.state() != EncoderView.State.STORED) {
      throw new TrainyardException(
          ErrorCode.NOT_READY,
          Objects.requireNonNullElse(
              ended.error(), "The master has stopped fetching " + name + "; try again."));
    }
    return ended;
  }

  private EncoderView awaitEnd(String name) throws InterruptedException {
    TransferProgressLine storing = line("Storing " + name);
    try (TransferProgressLine download = line("Downloading " + name);
        Poller poller = Poller.onDaemonThread()) {
      return FutureWait.await(
          poller.pollUntilPresent(
              () -> {
                EncoderView now = encoders.find(name);
                show(now, now.state() == EncoderView.State.DOWNLOADING ? download : storing);
                return now.state().isFetching() ? Optional.empty() : Optional.of(now);
              },
              POLL_INTERVAL));
    }
  }

  private static void show(EncoderView now, TransferProgressLine line) {
    DownloadRetry retry = now.retry();
    if (retry == null) {
      line.moved(now.doneBytes(), now.bytes());
    } else {
      line.paused(retry.words());
    }
  }

  EncoderView upload(Encoder encoder, EncoderFolder source) {
    EncoderView now = encoders.find(encoder.key());
    if (now.state() == EncoderView.State.STORED) {
      return now;
    }
    try (TransferProgressLine line = line("Uploading " + encoder.key())) {
      for (WeightsFile file : encoder.files()) {
        now = encoders.upload(encoder.key(), file, source.require(file), line);
      }
      return now;
    }
  }

  void save(Encoder encoder, EncoderFolder destination) {
    try (TransferProgressLine line = line("Saving " + encoder.key())) {
      encoder
          .files()
          .forEach(
              file -> encoders.download(encoder.key(), file, destination.placeFor(file), line));
    }
  }

  private TransferProgressLine line(String activity) {
    return new TransferProgressLine(
        output, !json, activity, "Checking and storing the weights ...");
  }
}
