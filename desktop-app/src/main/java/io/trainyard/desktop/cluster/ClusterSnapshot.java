package io.trainyard.desktop.cluster;

import io.trainyard.client.DatasetNames;
import io.trainyard.contract.cluster.ClusterView;
import io.trainyard.contract.cluster.Health;
import io.trainyard.contract.cluster.KafkaStatus;
import io.trainyard.contract.run.RunNames;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.search.SearchGoal;
import io.trainyard.contract.search.SearchView;
import io.trainyard.contract.team.Person;
import io.trainyard.contract.team.Rights;
import io.trainyard.contract.team.Role;
import io.trainyard.desktop.text.RunTexts;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The latest known state of the cluster. Immutable.
 *
 * @param cluster health and workers; null before the first answer
 * @param kafka brokers, topics and lag; null before the first answer
 * @param runs all runs with the trials of searches, newest first
 * @param searches all searches without their trials, newest first
 * @param datasets the names of the datasets
 * @param at time of the last answer
 * @param rights whose token the window has, and what the master allows them
 */
public record ClusterSnapshot(
    @Nullable ClusterView cluster,
    @Nullable KafkaStatus kafka,
    List<RunView> runs,
    List<SearchView> searches,
    DatasetNames datasets,
    Instant at,
    Rights rights) {
  public static final Rights HOST =
      Rights.unlimited(new Person(Person.HOST, Role.ADMIN, null, null, List.of()));

  public static final ClusterSnapshot EMPTY =
      new ClusterSnapshot(null, null, List.of(), List.of(), DatasetNames.NONE, Instant.EPOCH, HOST);

  public ClusterSnapshot {
    runs = List.copyOf(runs);
    searches = List.copyOf(searches);
  }

  public ClusterSnapshot withRuns(List<RunView> others) {
    return new ClusterSnapshot(cluster, kafka, others, searches, datasets, at, rights);
  }

  public Person me() {
    return rights.person();
  }

  /** Whether owners are worth showing: the user is not the host, or others have runs. */
  public boolean hasPeople() {
    return me().submitter() != null || runs.stream().anyMatch(run -> run.submittedBy() != null);
  }

  public List<RunView> ownRuns() {
    return runs.stream().filter(run -> me().owns(run.submittedBy())).toList();
  }

  /** Whether the master would take this name of a dataset for one of the user's own. */
  public boolean isShadowed(String dataset) {
    return me().submitter() != null
        && datasets.all().contains(me().name() + Person.SEPARATOR + dataset);
  }

  public Optional<RunView> run(String runId) {
    return runs.stream().filter(run -> run.runId().equals(runId)).findFirst();
  }

  /** What the search of a script's trial optimises; empty for other runs. */
  public Optional<SearchGoal> goalOf(RunView run) {
    return searches.stream()
        .filter(search -> run.trial() != null && run.trial().searchId().equals(search.searchId()))
        .findFirst()
        .map(SearchView::goal);
  }

  /** A name for a clone of the run that no other run has. */
  public String nameOfClone(RunView run) {
    return RunNames.ofClone(RunTexts.name(run), runs.stream().map(RunTexts::name));
  }

  public boolean isEmbedded() {
    return cluster != null && Health.EMBEDDED.equals(cluster.health().mode());
  }

  /** Whether the embedded mode has no worker just now, and will start one for the next run. */
  public boolean hasWorkerOnDemand() {
    return cluster != null
        && isEmbedded()
        && cluster.workers().isEmpty()
        && cluster.problems().stream().noneMatch(check -> check.name().equals("workers"));
  }

  public List<String> lostWorkers() {
    return cluster == null ? List.of() : cluster.lostWorkers();
  }
}
