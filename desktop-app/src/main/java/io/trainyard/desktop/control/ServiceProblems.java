package io.trainyard.desktop.control;

import io.trainyard.contract.cluster.ClusterView;
import io.trainyard.contract.cluster.Health;
import io.trainyard.desktop.text.ReasonTexts;
import io.trainyard.desktop.text.ServiceNames;
import io.trainyard.desktop.text.Translations;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/** Describes the services and workers with problems, and what that means for runs. */
public final class ServiceProblems {
  private ServiceProblems() {}

  /** A problem, and its effect on runs. */
  public record Entry(StatusTone tone, String title, String effect) {
    public ProblemBox box() {
      return new ProblemBox(tone, title, effect);
    }
  }

  /** Lists the problems with the names of the programs and the master's findings. */
  public static List<Entry> detailed(Translations texts, ClusterView cluster) {
    return all(
        texts,
        cluster,
        service ->
            new Entry(
                StatusTone.of(service.status()),
                title(texts, service.name()),
                ReasonTexts.of(texts, service)));
  }

  /** Lists the problems for people who need not know the programs of a cluster. */
  public static List<Entry> plain(Translations texts, ClusterView cluster) {
    return all(
        texts,
        cluster,
        service -> {
          String state = service.status().name().toLowerCase(Locale.ROOT);
          return new Entry(
              StatusTone.of(service.status()),
              texts
                  .find("health.problem." + service.name())
                  .orElseGet(() -> title(texts, service.name())),
              texts
                  .find("health.effect." + service.name() + "." + state)
                  .orElseGet(() -> ReasonTexts.of(texts, service)));
        });
  }

  private static List<Entry> all(
      Translations texts, ClusterView cluster, Function<Health.Dependency, Entry> words) {
    List<Entry> all = new ArrayList<>(cluster.problems().stream().map(words).toList());
    List<String> lost = cluster.lostWorkers();
    // Without any worker, the cluster reports a problem itself.
    if (!lost.isEmpty()
        && cluster.problems().stream()
            .noneMatch(dependency -> dependency.name().equals("workers"))) {
      all.add(
          new Entry(
              StatusTone.WARNING,
              texts.get("home.fault", String.join(", ", lost)),
              texts.get("home.workerLost", lost.size())));
    }
    return all;
  }

  private static String title(Translations texts, String service) {
    return service.equals("workers")
        ? texts.get("home.faultOfWorkers")
        : texts.get("home.fault", ServiceNames.title(texts, service));
  }
}
