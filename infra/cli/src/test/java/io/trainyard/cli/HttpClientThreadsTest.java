package io.trainyard.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.ref.Reference;
import java.net.http.HttpClient;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class HttpClientThreadsTest {
  /** A later Java could give the thread another name, or let it ignore the interrupt. */
  @Test
  void endsTheThreadOfAClientAndNoOther() throws Exception {
    ThreadGroup group = new ThreadGroup("one client");
    HttpClient client =
        CompletableFuture.supplyAsync(
                HttpClient::newHttpClient, task -> new Thread(group, task).start())
            .join();
    Thread selector =
        Thread.getAllStackTraces().keySet().stream()
            .filter(
                thread ->
                    group.equals(thread.getThreadGroup()) && thread.getName().contains("Selector"))
            .findFirst()
            .orElseThrow();

    HttpClientThreads.stop(List.of(selector, Thread.currentThread()));

    assertThat(Thread.interrupted()).isFalse();
    try {
      selector.join(60_000);
      assertThat(selector.isAlive()).isFalse();
    } finally {
      // A collected client would end its thread, too.
      Reference.reachabilityFence(client);
    }
  }
}
