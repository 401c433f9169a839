package io.trainyard.client.stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import okhttp3.Protocol;
import okhttp3.Request;
import okhttp3.Response;
import okhttp3.ResponseBody;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SseReaderTest {
  private final List<Received> received = new ArrayList<>();

  private record Received(@Nullable String id, StreamEvent event) {}

  @ParameterizedTest
  @ValueSource(strings = {"\n", "\r\n"})
  void acceptsBothUsualLineEnds(String end) {
    readToTheEnd(String.join(end, "id: 1", "event: x", "data: a", "", "data: b", "", ": beat", ""));

    assertThat(received).containsExactly(event("1", "x", "a"), event("1", "message", "b"));
  }

  @Test
  void joinsTheLinesOfAnEvent() {
    readToTheEnd("data: größe\ndata:  two\n\n");

    assertThat(received).containsExactly(event(null, "message", "größe\n two"));
  }

  @Test
  void acceptsResultsWithAThousandClasses() {
    String row = "[" + "999999,".repeat(999) + "999999]";
    String matrix = "[" + (row + ",").repeat(999) + row + "]";

    readToTheEnd(("event: x\ndata: " + matrix + "\n\n").repeat(2));

    assertThat(received).containsExactly(event(null, "x", matrix), event(null, "x", matrix));
  }

  @Test
  void dropsAnEventThatIsCutOffAnywhere() {
    String text = "retry: 2000\n\n: beat\nid: 4\nevent: x\ndata: half\n";
    for (int length = 0; length <= text.length(); length++) {
      readToTheEnd(text.substring(0, length));
    }

    assertThat(received).isEmpty();
  }

  @Test
  void ignoresCommentsAndUnknownFields() {
    readToTheEnd(": beat\nfoo: bar\ndata:a\n:data: b\n\n");

    assertThat(received).containsExactly(event(null, "message", "a"));
  }

  @Test
  void rejectsAnEventThatIsTooLong() {
    assertThatThrownBy(() -> read("data: " + "x".repeat(9 * 1024 * 1024), (id, event) -> true))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("longer than");
  }

  @Test
  void stopsWhenTheReceiverWantsNoMore() throws IOException {
    read("data: a\n\ndata: b\n\n", (id, event) -> !received.add(new Received(id, event)));

    assertThat(received).containsExactly(event(null, "message", "a"));
  }

  @Test
  void passesOnAFailureOfTheReceiver() {
    SseReader.Receiver failing =
        (id, event) -> {
          throw new IllegalStateException("a bug");
        };

    assertThatThrownBy(() -> read("data: a\n\n", failing)).hasMessage("a bug");
  }

  private static Received event(@Nullable String id, String name, String data) {
    return new Received(id, new StreamEvent.Unknown(name, data));
  }

  private void readToTheEnd(String text) {
    assertThatThrownBy(() -> read(text, (id, event) -> received.add(new Received(id, event))))
        .hasMessage("the server ended it");
  }

  private static void read(String text, SseReader.Receiver receiver) throws IOException {
    Response response =
        new Response.Builder()
            .request(new Request.Builder().url("http://127.0.0.1/").build())
            .protocol(Protocol.HTTP_1_1)
            .code(200)
            .message("OK")
            .body(ResponseBody.create(text, null))
            .build();
    new SseReader(receiver).read(response, Duration.ofMinutes(1));
  }
}
