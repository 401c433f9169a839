package io.trainyard.desktop.shell;

import io.trainyard.contract.cluster.ClusterView;
import io.trainyard.contract.cluster.Health;
import io.trainyard.desktop.cluster.ClusterSnapshot;
import io.trainyard.desktop.cluster.ConnectionState;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.ServiceProblems;
import io.trainyard.desktop.control.StatusTone;
import io.trainyard.desktop.text.Translations;
import java.util.Comparator;
import java.util.Locale;

/**
 * The state of the connection and of the cluster as one, from which the side bar takes its words
 * and its colour.
 *
 * @param word one word for the state
 * @param facts the first problem, or what else there is to say in a few words
 */
record ClusterCondition(StatusTone tone, String word, String facts) {
  static ClusterCondition of(PageContext context) {
    Translations texts = context.texts();
    ConnectionState state = context.connection().state().get();
    ClusterSnapshot snapshot = context.snapshot();
    ClusterView view = snapshot.cluster();
    return switch (state) {
      case ConnectionState.NoCluster none when !none.starting() ->
          of(texts, StatusTone.NEUTRAL, "off", texts.get("shell.noCluster"));
      case ConnectionState.Stopping _ ->
          of(texts, StatusTone.NEUTRAL, "stopping", texts.get("shell.stopping"));
      case ConnectionState.Refused _ ->
          of(texts, StatusTone.DANGER, "refused", texts.get("shell.wrongToken"));
      case ConnectionState.OtherVersion _ ->
          of(texts, StatusTone.DANGER, "refused", texts.get("shell.otherVersion"));
      case ConnectionState.Lost lost -> {
        String age = texts.formats().ago(lost.since(), context.clock().instant());
        yield of(texts, StatusTone.DANGER, "lost", texts.get("shell.lastAnswer", age));
      }
      default ->
          state instanceof ConnectionState.Connected && view != null
              ? connected(texts, view, snapshot.isEmbedded())
              : of(texts, StatusTone.NEUTRAL, "connecting", texts.get("shell.connecting"));
    };
  }

  private static ClusterCondition connected(
      Translations texts, ClusterView view, boolean embedded) {
    Health.State state = view.overallState();
    String facts =
        ServiceProblems.plain(texts, view).stream()
            .min(Comparator.comparing(problem -> problem.tone() != StatusTone.DANGER))
            .map(ServiceProblems.Entry::title)
            .orElseGet(() ->
                embedded
                    ? texts.get("shell.embedded")
                    : texts.get("shell.clusterFacts", view.workers().size()));
    String word = texts.get("shell.cluster." + state.name().toLowerCase(Locale.ROOT));
    return new ClusterCondition(StatusTone.of(state), word, facts);
  }

  private static ClusterCondition of(
      Translations texts, StatusTone tone, String state, String facts) {
    return new ClusterCondition(tone, texts.get("shell.cluster." + state), facts);
  }
}
