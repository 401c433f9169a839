package io.trainyard.node.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.trainyard.contract.journal.JournalEvent.AttemptLost;
import io.trainyard.contract.journal.JournalEvent.CheckpointSaved;
import io.trainyard.contract.journal.Owner;
import io.trainyard.contract.run.Checkpoint;
import io.trainyard.node.service.ServerSentEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What the clients of the live stream receive, and how quickly. */
class LiveStreamIT extends LiveStreamClients {
  @Test
  void replaysAnEndedRunFromItsStartAndCloses() throws Exception {
    Owner owner = fixture.running("ended");
    sendTelemetry("ended", 1, 700);
    fixture.succeed("ended", owner);

    RecordingSubscriber client = listen("ended", null);

    assertThat(client.closed.get(SOON.toSeconds(), TimeUnit.SECONDS)).contains("ended");
    assertThat(sequences(client, null)).containsExactlyElementsOf(upTo(700));
    assertThat(sequences(client, LiveEventJson.METRIC)).containsExactlyElementsOf(upTo(700));
    assertThat(states(client))
        .containsExactly("QUEUED", "STARTING", "STARTING", "RUNNING", "SUCCEEDED");
    assertThat(names(client)).endsWith("state", "result");
  }

  @Test
  void replaysNothingOfAnotherRunInTheSamePartitions() throws Exception {
    String neighbour =
        Stream.iterate(0, i -> i + 1)
            .map(i -> "neighbour-" + i)
            .filter(id -> StreamScope.of(id).sources().equals(StreamScope.of("own").sources()))
            .findFirst()
            .orElseThrow();
    Owner owner = fixture.running("own");
    fixture.running(neighbour);
    sendTelemetry("own", 1, 3);
    sendTelemetry(neighbour, 1, 5);
    fixture.succeed("own", owner);

    RecordingSubscriber client = listen("own", null);

    client.closed.get(SOON.toSeconds(), TimeUnit.SECONDS);
    assertThat(sequences(client, null)).containsExactlyElementsOf(upTo(3));
    assertThat(sequences(client, LiveEventJson.METRIC)).containsExactlyElementsOf(upTo(3));
  }

  @Test
  void followsARunFromTheQueueToItsEnd() throws Exception {
    fixture.submitted("followed");
    RecordingSubscriber client = listen("followed", null);
    await().atMost(SOON).until(() -> client.size() == 1);
    Owner owner = fixture.attempt("followed", 1, 0);
    sendTelemetry("followed", 1, 50);
    fixture.succeed("followed", owner);

    client.closed.get(SOON.toSeconds(), TimeUnit.SECONDS);

    assertThat(sequences(client, LiveEventJson.METRIC)).containsExactlyElementsOf(upTo(50));
    assertThat(names(client)).endsWith("state", "result");
    RecordingSubscriber again = listen("followed", last(client).id());
    again.closed.get(SOON.toSeconds(), TimeUnit.SECONDS);
    assertThat(again.events()).isEmpty();
  }

  @Test
  void aStalledClientDoesNotSlowDownOthers() throws Exception {
    fixture.running("busy");
    RecordingSubscriber stalled =
        new RecordingSubscriber() {
          @Override
          public boolean isReady() {
            return size() < 10;
          }
        };
    fixture.live.subscribe("busy", null, stalled);
    List<RecordingSubscriber> good = Stream.generate(RecordingSubscriber::new).limit(5).toList();
    good.forEach(client -> fixture.live.subscribe("busy", null, client));
    int lines = 20_000;

    for (int i = 1; i <= lines; i++) {
      fixture.telemetry.sendLogLine(LiveStreamFixture.line("busy", 1, i));
      if (i % 2_000 == 0) {
        assertThat(fixture.telemetry.flush(SOON)).isTrue();
      }
    }
    await()
        .atMost(SOON)
        .until(
            () -> good.stream().allMatch(c -> c.size() >= lines && c.named(null).size() == lines));

    good.forEach(c -> assertThat(sequences(c, null)).containsExactlyElementsOf(upTo(lines)));
    assertThat(stalled.brokenOff.get(SOON.toSeconds(), TimeUnit.SECONDS)).contains("read nothing");
    assertThat(names(stalled)).hasSize(11).endsWith("gap");
    List<ServerSentEvent> rest = take("busy", last(stalled).id(), lines + 4 - 10);
    List<ServerSentEvent> all = new ArrayList<>(stalled.events().subList(0, 10));
    all.addAll(rest);
    assertThat(sequences(all, null)).containsExactlyElementsOf(upTo(lines));
  }

  @Test
  void aSlowClientLosesNothing() throws Exception {
    fixture.running("slow");
    CountDownLatch open = new CountDownLatch(1);
    RecordingSubscriber slow =
        new RecordingSubscriber() {
          @Override
          public boolean isReady() {
            return open.getCount() == 0;
          }
        };
    fixture.live.subscribe("slow", null, slow);
    sendTelemetry("slow", 1, 3_000);

    open.countDown();

    await().atMost(SOON).until(() -> slow.size() >= 6_004);
    assertThat(sequences(slow, null)).containsExactlyElementsOf(upTo(3_000));
    assertThat(sequences(slow, LiveEventJson.METRIC)).containsExactlyElementsOf(upTo(3_000));
  }

  @Test
  void deliversEachMetricWithoutWaitingForTheNext() throws Exception {
    fixture.running("quick");
    RecordingSubscriber client = new RecordingSubscriber();
    fixture.live.subscribe("quick", null, client);
    await().atMost(SOON).until(() -> client.size() == 4);

    for (int sent : List.of(1, 2, 3)) {
      fixture.telemetry.sendMetric(LiveStreamFixture.point("quick", 1, sent));
      await().atMost(SOON).until(() -> sequences(client, LiveEventJson.METRIC), upTo(sent)::equals);
    }
  }

  @Test
  void omitsEventsOfALostAttemptThatDoNotCount() throws Exception {
    Owner lost = fixture.running("twice");
    sendTelemetry("twice", 1, 20);
    // Lines that reach the log after the start of the next attempt do not count.
    assertThat(fixture.telemetry.flush(SOON)).isTrue();
    fixture.append(
        new CheckpointSaved("twice", 1, lost, new Checkpoint("c", 1, 1, 10, null, null, null)));
    fixture.append(new AttemptLost("twice", 1, lost, "WORKER_LOST"));
    fixture.attempt("twice", 2, 10);
    fixture.telemetry.sendLogLine(LiveStreamFixture.line("twice", 1, 21));
    fixture.telemetry.sendMetric(LiveStreamFixture.point("twice", 1, 21));
    for (int i = 11; i <= 15; i++) {
      fixture.telemetry.sendMetric(LiveStreamFixture.point("twice", 2, i));
      fixture.telemetry.sendLogLine(LiveStreamFixture.line("twice", 2, i));
    }

    RecordingSubscriber client = listen("twice", null);

    await()
        .atMost(SOON)
        .until(() ->
            client.named(null).size() == 25 && client.named(LiveEventJson.METRIC).size() == 15);
    assertThat(sequences(client, LiveEventJson.METRIC)).containsExactlyElementsOf(upTo(15));
    assertThat(sequences(client, null))
        .containsExactlyElementsOf(
            LongStream.concat(LongStream.rangeClosed(1, 20), LongStream.rangeClosed(11, 15))
                .boxed()
                .toList());
  }
}
