package io.trainyard.acceptance;

import static org.awaitility.Awaitility.await;

import io.trainyard.client.ClientConfig;
import io.trainyard.client.DatasetFiles;
import io.trainyard.client.NewDataset;
import io.trainyard.client.TrainyardClient;
import io.trainyard.client.TransferProgress;
import io.trainyard.contract.dataset.StoreAnswer;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.contract.search.SearchMethod;
import io.trainyard.contract.search.SearchRequest;
import io.trainyard.contract.team.Person;
import io.trainyard.contract.team.PersonRequest;
import io.trainyard.contract.team.Role;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** A person of a cluster, or its host, with a client. */
record TeamMember(TestCluster cluster, String name, String token, TrainyardClient client) {
  /** The things of a person, by the names of the routes' parameters. */
  record Things(String dataset, String run, String search, String upload) {}

  static TeamMember host(TestCluster cluster) throws IOException {
    return of(cluster, Person.HOST, Files.readString(cluster.home().resolve("token")).strip());
  }

  private static TeamMember of(TestCluster cluster, String name, String token) {
    return new TeamMember(
        cluster,
        name,
        token,
        new TrainyardClient(ClientConfig.of(List.of(cluster.master()), token)));
  }

  TeamMember invite(String guest, Role role) {
    client.people().set(guest, new PersonRequest(role, null));
    return of(
        cluster, guest, Objects.requireNonNull(client.people().createToken(guest, null).secret()));
  }

  /** The same run of two people gives the same model. */
  static TaskRequest task(String dataset, String name) {
    return TaskRequest.ofDataset(dataset)
        .withEpochs(1)
        .withSeed(1L)
        .withName(name)
        .withAdditional(Map.of("folds", 1));
  }

  StoreAnswer add(String dataset, Path file) {
    return client.datasets().add(table(dataset, file), TransferProgress.NONE);
  }

  private static NewDataset table(String name, Path file) {
    return DatasetFiles.of(name, file, null).with(UploadOptions.of(Map.of("label", "fruit")));
  }

  RunView train(String dataset, String run) {
    String id = client.runs().submit(ModelType.MLP, task(dataset, run)).runId();
    cluster.awaitSuccess(id);
    return client.runs().find(id);
  }

  /** Stores a dataset, a run with a model, an ended search and an upload, all with this name. */
  Things create(String title, Path file) {
    String dataset = add(title, file).id();
    return new Things(dataset, train(title, title).runId(), endedSearch(title), stage(title, file));
  }

  /** Starts and cancels a search with the name of its dataset, and returns its id. */
  String endedSearch(String title) {
    String search =
        client
            .searches()
            .submit(
                new SearchRequest(
                    "mlp",
                    Map.of("dropout", "0,0.5"),
                    1,
                    null,
                    SearchMethod.RANDOM,
                    task(title, title),
                    null))
            .searchId();
    client.searches().cancel(search);
    await().until(() -> client.searches().find(search).endedAt() != null);
    return search;
  }

  /** Uploads a table without publishing it, and returns the id of the upload. */
  String stage(String dataset, Path file) {
    return client.datasets().stage(table(dataset, file), TransferProgress.NONE).id();
  }

  HttpRequest.Builder request(String method, String path) {
    return HttpRequest.newBuilder(cluster.master().resolve(path))
        .header("Authorization", "Bearer " + token)
        .method(method, HttpRequest.BodyPublishers.noBody());
  }
}
