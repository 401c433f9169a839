package io.trainyard.desktop.page.run.network;

import io.trainyard.contract.network.RunNetwork;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.score.Finding;
import io.trainyard.contract.telemetry.Counting;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.shared.curves.LiveNetwork;
import io.trainyard.desktop.task.BackgroundTask;
import io.trainyard.desktop.task.Selection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import org.jspecify.annotations.Nullable;

/** The network of a run: the past from the master, and the present from the run's feed. */
public final class NetworkViewModel {
  private final PageContext context;
  private final Selection question = new Selection();
  private final ReadOnlyObjectWrapper<Optional<Shown>> shown =
      new ReadOnlyObjectWrapper<>(Optional.empty());
  private @Nullable RunView run;
  private @Nullable RunNetwork stored;
  private @Nullable Exception failure;
  private LiveNetwork live = new LiveNetwork();
  private long liveVersion;
  private boolean complete;
  private List<Object> stage = List.of();

  /**
   * What is known.
   *
   * @param network null until the master has answered
   * @param failure why it has not
   */
  record Shown(RunView run, @Nullable RunNetwork network, @Nullable Exception failure) {
    List<Finding> findings() {
      return network == null ? List.of() : network.findings();
    }
  }

  public NetworkViewModel(PageContext context) {
    this.context = context;
  }

  /** Empty while the page has no run. */
  ReadOnlyObjectProperty<Optional<Shown>> shown() {
    return shown.getReadOnlyProperty();
  }

  /** Call it with each change of the run, and with null before another run. */
  public void show(@Nullable RunView now, LiveNetwork feed) {
    run = now;
    live = feed;
    if (now == null) {
      question.changed();
      stored = null;
      failure = null;
      stage = List.of();
      publish();
    } else if (!stage.equals(stageOf(now))) {
      stage = stageOf(now);
      load();
    } else {
      update();
    }
  }

  /**
   * A result brings its own findings, and a new attempt takes back samples. Those of a script may
   * have come before its feed began.
   */
  private static List<Object> stageOf(RunView run) {
    List<Finding> findings = run.script() == null ? List.of() : run.script().summary().findings();
    return List.of(
        run.state(), Counting.of(run.attempts()), findings.stream().map(Finding::code).toList());
  }

  /** Takes what the feed has delivered. */
  public void refresh() {
    if (live.version() != liveVersion) {
      update();
    }
  }

  /** Each live sample repeats a failed request, since the warnings need its answer. */
  private void update() {
    if (live.version() != liveVersion && (failure != null || lacksLayers())) {
      load();
    } else {
      publish();
    }
  }

  /** A script sends its layers once, which may be between the master's answer and the feed. */
  private boolean lacksLayers() {
    RunNetwork known = network();
    return known != null && known.layers().isEmpty() && !known.samples().isEmpty();
  }

  void load() {
    String id = Objects.requireNonNull(run).runId();
    boolean ended = run.state().isTerminal();
    question.changed();
    failure = null;
    publish();
    context.start(
        question.guard(
            BackgroundTask.unlisted(id, progress -> context.client().runs().network(id))
                .onSuccess(network -> {
                  stored = network;
                  complete = ended;
                  publish();
                })
                .onFailure(cause -> {
                  failure = cause;
                  publish();
                })));
  }

  private void publish() {
    liveVersion = live.version();
    shown.set(Optional.ofNullable(run).map(now -> new Shown(now, network(), failure)));
  }

  /** The feed counts until the master has answered for the ended run. */
  private @Nullable RunNetwork network() {
    return stored == null || complete ? stored : live.appendTo(stored);
  }
}
