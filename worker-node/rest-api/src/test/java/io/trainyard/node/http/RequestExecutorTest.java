package io.trainyard.node.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class RequestExecutorTest {
  @Test
  void theResultArrivesAfterTasksThatTheWorkPutOnTheContext() throws Exception {
    Vertx vertx = Vertx.vertx();
    try (RequestExecutor executor = new RequestExecutor("test", 1, 2, new SimpleMeterRegistry())) {
      List<String> results = new CopyOnWriteArrayList<>();
      CompletableFuture<Void> end = new CompletableFuture<>();
      Context context = vertx.getOrCreateContext();

      context.runOnContext(now -> {
        var outcome =
            executor.execute(
                context,
                () -> {
                  context.runOnContext(then -> results.add("body"));
                  return "end";
                });
        // The executor has one thread, so the first task is finished when this one runs.
        CompletableFuture<Void> over = new CompletableFuture<>();
        executor.execute(context, () -> over.complete(null));
        over.join();
        outcome.onSuccess(results::add).onComplete(done -> end.complete(null));
      });

      end.get(30, TimeUnit.SECONDS);
      assertThat(results).containsExactly("body", "end");
    } finally {
      vertx.close();
    }
  }
}
