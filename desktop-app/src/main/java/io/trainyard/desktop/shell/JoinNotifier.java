package io.trainyard.desktop.shell;

import io.trainyard.contract.cluster.ClusterEvent;
import io.trainyard.contract.team.Role;
import io.trainyard.desktop.cluster.ClusterSnapshot;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.task.BackgroundTask;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import javafx.beans.value.ChangeListener;

/** Tells those who can invite people that one has joined. Use it on the JavaFX thread. */
final class JoinNotifier implements AutoCloseable {
  private static final Duration INTERVAL = Duration.ofSeconds(5);

  private final PageContext context;
  private final ChangeListener<ClusterSnapshot> changed = (o, before, now) -> poll(now);
  private Instant told;
  private Instant asked = Instant.EPOCH;

  JoinNotifier(PageContext context) {
    this.context = context;
    this.told = context.clock().instant();
    context.connection().snapshot().addListener(changed);
  }

  private void poll(ClusterSnapshot now) {
    if (now.me().role() == Role.ADMIN && now.at().isAfter(asked.plus(INTERVAL))) {
      asked = now.at();
      context.start(
          BackgroundTask.unlisted("events", progress -> context.clusterApi().events(false))
              .onSuccess(this::tell)
              .orLog("The master lists no events"));
    }
  }

  private void tell(List<ClusterEvent> events) {
    Instant from = told;
    for (ClusterEvent event : events) {
      if (event.code().equals(ClusterEvent.Code.PERSON_JOINED.name())
          && event.since().isAfter(from)
          && !event.subject().equals(context.snapshot().me().name())) {
        told = event.since().isAfter(told) ? event.since() : told;
        context.succeeded(context.texts().get("people.hasJoined", event.subject()), "");
      }
    }
  }

  @Override
  public void close() {
    context.connection().snapshot().removeListener(changed);
  }
}
