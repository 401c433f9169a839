package io.trainyard.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.acceptance.InBothModes;
import io.trainyard.acceptance.Mode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A client of an event stream reconnects often, or with invalid event ids. */
@Tag("fault")
@InBothModes
class StreamBreaksIT extends FaultTest {
  private static final int BREAKS = 100;

  private final HttpClient http = HttpClient.newHttpClient();

  /** A received event. */
  private record Event(String id, String name, String data) {}

  StreamBreaksIT(Mode mode) {
    super(mode);
  }

  @Test
  void aReconnectingClientMissesAndRepeatsNothing() {
    long seed = System.nanoTime();
    Random random = new Random(seed);
    FaultMeasurement measurement =
        cluster.measure("event stream with 100 reconnections, seed " + seed);
    String run = submit(FaultTasks.small(8, null));
    cluster.awaitEnd(run);
    List<Event> whole = read(run, "", Integer.MAX_VALUE);

    List<Event> inParts = new ArrayList<>();
    int maximum = Math.max(2, 2 * whole.size() / BREAKS);
    for (int i = 0; i < BREAKS; i++) {
      inParts.addAll(read(run, lastId(inParts), 1 + random.nextInt(maximum)));
    }
    inParts.addAll(read(run, lastId(inParts), Integer.MAX_VALUE));

    measurement.print(
        "events", whole.size() + " without reconnections, " + inParts.size() + " with them");
    assertThat(dataOf(inParts, "gap")).isEmpty();
    assertThat(dataOf(inParts, "metric")).isEqualTo(dataOf(whole, "metric"));
    assertThat(dataOf(inParts, "message")).isEqualTo(dataOf(whole, "message"));
    assertThat(dataOf(inParts, "result")).isEqualTo(dataOf(whole, "result"));
    assertThat(dataOf(inParts, "state")).isEqualTo(dataOf(whole, "state"));
  }

  @Test
  void invalidIdsAreRejectedAndUnknownOnesStartTheStreamAgain() {
    String run = submit(FaultTasks.brief());
    String other = submit(FaultTasks.brief());
    cluster.awaitEnd(run);
    cluster.awaitEnd(other);
    List<Event> whole = read(run, "", Integer.MAX_VALUE);
    String own = lastId(whole);

    for (String invalid : List.of("1", "x", "1-00000000-", "'; DROP", "9".repeat(5_000))) {
      assertThat(open(run, invalid).statusCode()).as(invalid).isEqualTo(400);
    }
    String foreign = lastId(read(other, "", Integer.MAX_VALUE));
    String beyond =
        own.replaceFirst("-[0-9a-z]+$", "-zzzzzzzzzzzz").replaceAll("\\.[0-9a-z]+", ".zzzzzzz");
    for (String unknown : List.of(foreign, "1-00000000-0.0.0", beyond)) {
      List<Event> events = read(run, unknown, Integer.MAX_VALUE);
      assertThat(events.get(0).name()).as(unknown).isEqualTo("reset");
      assertThat(dataOf(events, "metric")).as(unknown).isEqualTo(dataOf(whole, "metric"));
    }
  }

  private static List<String> dataOf(List<Event> events, String name) {
    return events.stream().filter(event -> event.name().equals(name)).map(Event::data).toList();
  }

  private static String lastId(List<Event> events) {
    return events.isEmpty() ? "" : events.getLast().id();
  }

  private HttpResponse<Stream<String>> open(String run, String lastId) {
    HttpRequest.Builder request = cluster.cluster().request("/logs/stream?run=" + run).GET();
    if (!lastId.isEmpty()) {
      request.header("Last-Event-ID", lastId);
    }
    try {
      return http.send(request.build(), HttpResponse.BodyHandlers.ofLines());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  /** Reads at most this many events, then closes the connection. */
  private List<Event> read(String run, String lastId, int maximum) {
    HttpResponse<Stream<String>> answer = open(run, lastId);
    if (answer.statusCode() == 204 && !lastId.isEmpty()) {
      // The random parts can reach the end of the run before the last break.
      return List.of();
    }
    assertThat(answer.statusCode()).isEqualTo(200);
    List<Event> events = new ArrayList<>();
    try (Stream<String> lines = answer.body()) {
      String id = lastId;
      String name = "message";
      String data = "";
      for (Iterator<String> each = lines.iterator(); events.size() < maximum && each.hasNext(); ) {
        String line = each.next();
        if (line.isEmpty() && !data.isEmpty()) {
          events.add(new Event(id, name, data));
          name = "message";
          data = "";
        } else if (line.startsWith("id: ")) {
          id = line.substring(4);
        } else if (line.startsWith("event: ")) {
          name = line.substring(7);
        } else if (line.startsWith("data: ")) {
          data = line.substring(6);
        }
      }
    }
    return events;
  }
}
