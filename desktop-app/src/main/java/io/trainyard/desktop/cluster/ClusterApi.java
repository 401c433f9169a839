package io.trainyard.desktop.cluster;

import io.trainyard.client.ClusterClient;
import io.trainyard.contract.cluster.ClusterEvent;
import io.trainyard.contract.cluster.ComputerView;
import io.trainyard.contract.cluster.EventList;
import io.trainyard.contract.cluster.LoadHistory;
import io.trainyard.contract.cluster.StorageReport;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.RunTimeline;
import io.trainyard.contract.team.Person;
import io.trainyard.contract.team.PersonRequest;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The calls that ask the master about the cluster's computers and services. They block. */
public record ClusterApi(ClusterConnection connection) {
  /** Whether the master lacks what was asked for. */
  public static boolean isNotFound(Exception failure) {
    return failure instanceof TrainyardException known
        && known.problem().status() == HttpURLConnection.HTTP_NOT_FOUND;
  }

  /** Returns the answer of a call; empty if it is {@linkplain #isNotFound not found}. */
  public static <T> Optional<T> ifFound(Supplier<T> call) {
    try {
      return Optional.of(call.get());
    } catch (TrainyardException e) {
      if (!isNotFound(e)) {
        throw e;
      }
      return Optional.empty();
    }
  }

  public List<ComputerView> computers() {
    return client().computers().computers();
  }

  /** Returns all events that the master keeps, or only the latest. */
  public List<ClusterEvent> events(boolean all) {
    return (all ? client().events(EventList.MAX_HOURS) : client().events()).events();
  }

  /** Returns at least the events of this past time, as far as the master keeps them. */
  public List<ClusterEvent> events(Duration past) {
    return client().events((int) Math.min(EventList.MAX_HOURS, past.abs().toHours() + 2)).events();
  }

  /** Returns the load of a computer or a service during the last hours. */
  public LoadHistory load(String name, boolean ofComputer, int hours) {
    return ofComputer ? client().loadOfComputer(name, hours) : client().loadOfService(name, hours);
  }

  public List<Person> people() {
    return connection.client().people().listWithStorage().people();
  }

  public void setPerson(String name, PersonRequest request) {
    connection.client().people().set(name, request);
  }

  public void removePerson(String name) {
    connection.client().people().remove(name);
  }

  public RunTimeline timeline(String runId) {
    return client().timeline(runId);
  }

  public StorageReport storage() {
    return client().storage();
  }

  public StorageReport freeStorage() {
    return client().freeStorage();
  }

  private ClusterClient client() {
    return connection.client().cluster();
  }
}
