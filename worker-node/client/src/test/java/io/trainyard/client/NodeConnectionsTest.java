package io.trainyard.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.trainyard.client.http.Call;
import io.trainyard.client.http.Calls;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.api.Version;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Nodes that freeze, or close their connections at awkward moments. */
@Timeout(120)
class NodeConnectionsTest {
  private static final Duration LONG = Duration.ofHours(1);
  private static final Duration SHORT = Duration.ofMillis(300);
  private static final Call READ = Call.of(Route.DATASETS);
  private static final Call CHANGE = Call.of(Route.STORAGE_FREE);

  private final ServerSocket node = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
  private final ExecutorService thread = Executors.newSingleThreadExecutor();

  NodeConnectionsTest() throws IOException {}

  @AfterEach
  void stop() throws IOException {
    thread.shutdownNow();
    node.close();
  }

  @Test
  void aConnectionThatTheNodeHasClosedFailsNoRequest() throws Exception {
    Calls calls = calls("http", LONG);
    for (Call call : List.of(READ, READ, CHANGE, CHANGE, READ)) {
      Future<String> answer = thread.submit(() -> calls.text(call));
      answerAndClose("200 OK");

      assertThat(answer.get()).isEqualTo("{}");
    }
  }

  @Test
  void aChangeIsKnownToBeUnsentIfTheNodeHasStopped() throws Exception {
    Calls calls = afterFirstAnswer();
    node.close();

    assertFails(() -> calls.done(CHANGE), ErrorCode.MASTER_UNAVAILABLE, "No ");
  }

  @Test
  void aFrozenHandshakeEndsAfterTheTimeLimitForConnecting() {
    assertFails(
        () -> calls("https", SHORT).done(CHANGE), ErrorCode.MASTER_UNAVAILABLE, "time limit");
  }

  @Test
  void anUploadToAFrozenNodeEndsAfterItsTimeLimit(@TempDir Path folder) throws Exception {
    Calls calls = afterFirstAnswer();
    Call upload = upload(folder).within(Duration.ofSeconds(2));

    assertFails(() -> calls.done(upload), ErrorCode.OUTCOME_UNKNOWN, "time limit");
  }

  @Test
  void aRefusalArrivesAlthoughTheNodeHasCutOffTheUpload(@TempDir Path folder) throws Exception {
    Calls calls = afterFirstAnswer();
    Call upload = upload(folder);
    Future<?> answer = thread.submit(() -> calls.done(upload));
    answerAndClose("413 Too Large");

    assertThatThrownBy(answer::get).hasMessageContaining("413");
  }

  @Test
  void anInterruptEndsTheWaitForAnAnswer() throws Exception {
    Calls calls = afterFirstAnswer();
    Future<?> answer = thread.submit(() -> calls.done(CHANGE));
    try (Socket connection = node.accept()) {
      readHead(connection);
      thread.shutdownNow();

      assertThatThrownBy(answer::get).hasMessageContaining("was interrupted");
    }
  }

  @Test
  void aHeaderWithALineBreakIsRefused() throws Exception {
    Calls calls = afterFirstAnswer();
    Call call = CHANGE.header("Idempotency-Key", "a\nb");

    assertFails(() -> calls.done(call), ErrorCode.INVALID_REQUEST, "Idempotency-Key");
  }

  private static void assertFails(ThrowingCallable request, ErrorCode code, String words) {
    assertThatThrownBy(request)
        .hasMessageContaining(words)
        .isInstanceOfSatisfying(
            TrainyardException.class, failure -> assertThat(failure.code()).isEqualTo(code));
  }

  /** The file is larger than the buffers of a connection. */
  private static Call upload(Path folder) throws IOException {
    Path file = folder.resolve("large");
    try (RandomAccessFile content = new RandomAccessFile(file.toFile(), "rw")) {
      content.setLength(100_000_000);
    }
    return CHANGE.file(file, TransferProgress.NONE);
  }

  /** The client then knows the node's version, and does not ask for it before a change. */
  private Calls afterFirstAnswer() throws Exception {
    Calls calls = calls("http", LONG);
    Future<String> answer = thread.submit(() -> calls.text(READ));
    answerAndClose("200 OK");
    assertThat(answer.get()).isEqualTo("{}");
    return calls;
  }

  private Calls calls(String scheme, Duration connectTimeout) {
    URI address = URI.create(scheme + "://127.0.0.1:" + node.getLocalPort());
    return new Calls(new ClientConfig(List.of(address), "", connectTimeout, LONG, null), any -> {});
  }

  /** The answer does not announce the close, so the client keeps the connection. */
  private void answerAndClose(String status) throws IOException {
    try (Socket connection = node.accept()) {
      readHead(connection);
      String answer =
          "HTTP/1.1 %s\r\n%s: %s\r\nContent-Length: 2\r\n\r\n{}"
              .formatted(status, Version.HEADER, Version.CURRENT.text());
      connection.getOutputStream().write(answer.getBytes(UTF_8));
    }
  }

  private static void readHead(Socket connection) throws IOException {
    StringBuilder head = new StringBuilder();
    while (head.indexOf("\r\n\r\n") < 0) {
      int next = connection.getInputStream().read();
      assertThat(next).isNotNegative();
      head.append((char) next);
    }
  }
}
