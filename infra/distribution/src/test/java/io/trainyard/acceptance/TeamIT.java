package io.trainyard.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.trainyard.client.ClientConfig;
import io.trainyard.client.TrainyardClient;
import io.trainyard.client.TransferProgress;
import io.trainyard.client.stream.EventStream;
import io.trainyard.client.stream.StreamEvent;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.CloneRequest;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.RunQuery;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.team.Person;
import io.trainyard.contract.team.PersonRequest;
import io.trainyard.contract.team.Role;
import io.trainyard.contract.token.TokenRequest;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Several people on one master. */
@Tag("long")
@ClassPosition(TestCluster.WITH_PEOPLE)
class TeamIT {
  /**
   * What the roles may do, written down apart from {@link Route}. A new route must be added here,
   * unless it only reads.
   */
  private static final String FOR_MEMBERS =
      "SCRIPT_(BEGIN|ARCHIVE.*)|SEND_TASK|STORE_MNIST|WARM_CACHE|TEST_PRODUCER|SEND_TEST_RECORD|RUN_(RETRY|CONTINUE|CLONE)|SEARCH_SUBMIT|DATASET_(ADD|STORE_MNIST|WARM)|UPLOAD_STAGE|ENCODER_(FETCH|FILE_STORE)";

  private static final String FOR_OWNERS =
      "SCRIPT_(BATCHES|END|FILE_STORE|FILE_REMOVE|TRAINING)|RUN_(REMOVE|ANNOTATE|PAUSE|RESUME|STOP|CANCEL|STEER|PRIORITY)|SEARCH_(REMOVE|PAUSE|RESUME|CANCEL)|DATASET_(REMOVE|VERSION_ADD)|UPLOAD_(CHANGE|PUBLISH|DISCARD)|MODEL_(REMOVE|LABEL|UNLABEL|THRESHOLD)";
  private static final String FOR_ADMINS =
      "CLUSTER_AUDIT|LEFTOVERS_(RECOVER|PRUNE)|STORAGE_FREE|ENCODER_CANCEL|IMPORT|TOKEN.*|PERSON_.*";
  private static final String FOR_THE_HOST = "KAFKA_CLIENT|WORKER_EXITED|SCRIPT_RANKS";
  private static final String POSTS_THAT_READ =
      "TASK_CHECK|(NETWORK|CLONE)_PREVIEW|MODEL_(PREDICT|PREDICTIONS|SIMILAR|CLIP|EXPLANATION|ACTIVATIONS)";

  @TempDir static Path folder;

  private static TestCluster cluster;
  private static TeamMember host;
  private static Path fruits;

  @BeforeAll
  static void start() throws IOException {
    cluster = TestCluster.sharedWithPeople();
    host = TeamMember.host(cluster);
    fruits = TinyDataset.TABLE.content().write(folder);
  }

  @Test
  void everyRouteAdmitsExactlyItsRolesOnOwnAndOthersThings() {
    TeamMember owner = host.invite("owner", Role.MEMBER);
    List<TeamMember> callers =
        List.of(
            host.invite("viewer", Role.VIEWER),
            host.invite("other", Role.MEMBER),
            owner,
            host.invite("admin", Role.ADMIN),
            host);
    TeamMember.Things things = owner.create("first", fruits);
    for (Route route : Route.values()) {
      for (int rank = 0; rank < callers.size() && route != Route.STATUS; rank++) {
        // The hub wants a ticket, which no token replaces.
        boolean allowed = rank >= leastRank(route) && route != Route.HUB;
        boolean usesUp =
            allowed
                && route
                    .name()
                    .matches("(RUN|SEARCH|DATASET|MODEL)_REMOVE|UPLOAD_(PUBLISH|DISCARD)");
        HttpResponse<String> answer =
            call(callers.get(rank), route, usesUp ? fresh(owner, route, rank) : things);

        assertThat(answer.statusCode())
            .as("%s by %s: %s", route, callers.get(rank).name(), answer.body())
            .matches(status ->
                usesUp
                    ? status < 300
                    : allowed ? status != 401 && status != 403 && status < 500 : status == 403);
      }
    }
    assertThat(owner.client().models().find("first").runId()).isEqualTo(things.run());
  }

  /** The position among the viewer, another member, the owner, an admin and the host. */
  private static int leastRank(Route route) {
    List<String> groups =
        List.of(POSTS_THAT_READ, FOR_MEMBERS, FOR_OWNERS, FOR_ADMINS, FOR_THE_HOST);
    OptionalInt rank =
        IntStream.range(0, groups.size())
            .filter(i -> route.name().matches(groups.get(i)))
            .findFirst();
    assertThat(rank.isPresent() || route.method().equals("GET"))
        .as("%s has a role", route)
        .isTrue();
    return rank.orElse(0);
  }

  /** Makes only the thing that the route uses up. */
  private static TeamMember.Things fresh(TeamMember owner, Route route, int rank) {
    String title = route + "-" + rank;
    String dataset = owner.add(title, fruits).name();
    return switch (route) {
      case DATASET_REMOVE -> new TeamMember.Things(dataset, "", "", "");
      case RUN_REMOVE -> new TeamMember.Things("", owner.train(title, title).runId(), "", "");
      // Identical models of one person are deleted together.
      case MODEL_REMOVE -> new TeamMember.Things("", seeded(owner, title, rank), "", "");
      case SEARCH_REMOVE -> new TeamMember.Things("", "", owner.endedSearch(title), "");
      default -> new TeamMember.Things("", "", "", owner.stage(title, fruits));
    };
  }

  private static String seeded(TeamMember owner, String dataset, long seed) {
    return cluster
        .awaitSuccess(
            owner
                .client()
                .runs()
                .submit(ModelType.MLP, TeamMember.task(dataset, "seeded").withSeed(seed))
                .runId())
        .path("runId")
        .asText();
  }

  /** An unknown parameter keeps the routes without a thing from downloading or storing anything. */
  private static HttpResponse<String> call(
      TeamMember caller, Route route, TeamMember.Things things) {
    String path =
        route
            .path()
            .replace("{run}", things.run())
            .replace("{model}", things.run())
            .replace("{search}", things.search())
            .replace("{dataset}", things.dataset())
            .replace("{upload}", things.upload())
            .replaceAll("\\{\\w+}", "x");
    boolean acts = route.name().matches(FOR_MEMBERS + "|" + FOR_ADMINS);
    String query = route == Route.LOG_STREAM ? "?run=" + things.run() : acts ? "?unknown=1" : "";
    return cluster.send(caller.request(route.method(), path + query));
  }

  @Test
  void equalNamesFilesAndKeysOfTwoPeopleDoNotMeet() {
    TeamMember alice = host.invite("alice", Role.MEMBER);
    TeamMember bob = host.invite("bob", Role.MEMBER);
    List<TeamMember> all = List.of(host, alice, bob);
    assertThat(all)
        .extracting(person -> person.add("fruits", fruits).name())
        .containsExactly("fruits", "alice:fruits", "bob:fruits");
    List<String> runs =
        all.stream()
            .map(person ->
                person
                    .client()
                    .runs()
                    .submit(ModelType.MLP, TeamMember.task("fruits", "baseline"), "homework")
                    .runId())
            .toList();
    runs.forEach(cluster::awaitSuccess);
    bob.client().models().label("baseline", "baseline");
    assertThat(bob.client().datasets().find("host:fruits").submittedBy()).isNull();

    assertThat(runs).doesNotHaveDuplicates();
    assertThat(all)
        .extracting(person -> person.client().models().find("baseline").runId())
        .isEqualTo(runs);
    assertThat(all)
        .extracting(person -> person.client().runs().find("baseline").training().dataset())
        .containsExactly("fruits", "alice:fruits", "bob:fruits");
    assertThat(alice.client().runs().list(RunQuery.all(50).by(Person.ME)).runs())
        .extracting(RunView::runId, RunView::submittedBy)
        .containsExactly(tuple(runs.get(1), "alice"));
    assertThatThrownBy(() -> alice.client().models().label("baseline", "baseline"))
        .hasMessageContaining("in use by bob");
    assertThatThrownBy(() -> alice.client().models().unlabel("\0baseline", "baseline"))
        .hasMessageContaining("There is no model");
    String program = host.client().tokens().create(new TokenRequest("program", null)).secret();
    assertThat(
            new TrainyardClient(ClientConfig.of(List.of(cluster.master()), program))
                .models()
                .inputs("baseline")
                .runId())
        .isEqualTo(runs.get(0));
    assertThatThrownBy(() -> alice.client().runs().remove(runs.get(0)))
        .hasMessageContaining("belongs to host");
    assertThatThrownBy(() -> alice.client().datasets().remove("bob:fruits"))
        .hasMessageContaining("belongs to bob");

    alice.client().models().remove(alice.client().models().find("baseline").id());
    alice.client().datasets().remove("fruits");

    assertThat(List.of(host, bob))
        .allSatisfy(person ->
            assertThat(person.client().datasets().samples("fruits").samples()).isNotEmpty());
    assertThat(cluster.send(bob.request("GET", "/api/v1/models/baseline/content")).statusCode())
        .isEqualTo(200);
    assertThat(alice.client().runs().vary(runs.get(2), CloneRequest.SAME).submittedBy())
        .isEqualTo("alice");
    assertThat(cluster.get("/api/v1/cluster/events").body())
        .contains(
            "host invited alice",
            "alice was not allowed to delete bob:fruits at",
            "alice was not allowed to delete baseline (host) at",
            "alice deleted the dataset alice:fruits",
            "alice deleted the model of baseline");
  }

  @Test
  void aMembersVersionsExportsAndLabelsStayApart() throws IOException {
    TeamMember carol = host.invite("carol", Role.MEMBER);
    carol.add("own", fruits);
    RunView run = carol.train("own", "kept");
    host.client().tokens().create(new TokenRequest("shop", "production"));
    Path more =
        Files.writeString(folder.resolve("more.csv"), "colour,weight,fruit\nred,222,apple\n");
    HttpResponse<String> version =
        cluster.send(
            carol
                .request("POST", "/api/v1/datasets/own@1/versions")
                .header("Content-Type", "multipart/form-data; boundary=b")
                .POST(
                    HttpRequest.BodyPublishers.ofString(
                        "--b\r\nContent-Disposition: form-data; name=\"file\"; filename=\"more.csv\"\r\n\r\n"
                            + Files.readString(more)
                            + "\r\n--b--\r\n")));
    Path export = folder.resolve("carol.zip");
    cluster.succeed("export", run.runId(), "--with-datasets", "-o", export.toString());

    assertThat(TestCluster.json(version).at("/dataset/submittedBy").asText())
        .as(version.body())
        .isEqualTo("carol");
    assertThatThrownBy(() -> carol.client().models().label("kept", "production"))
        .hasMessageContaining("in use by host");
    carol.client().runs().remove("kept");
    carol.client().datasets().remove("own");
    cluster.succeed("import", export.toString());
    assertThat(carol.client().runs().find("kept").submittedBy()).isEqualTo("carol");
    assertThat(carol.client().datasets().find("own").id()).isEqualTo(run.datasetId());
  }

  @Test
  void aMemberIsRefusedBeyondTheStorageLimitUntilThereIsRoom() {
    TeamMember dave = host.invite("dave", Role.MEMBER);
    host.client().people().set("dave", new PersonRequest(null, 100L));
    assertThatThrownBy(() -> dave.add("large", fruits))
        .hasMessageContaining("ask an admin for a higher limit");
    assertThat(cluster.getJson("/api/v1/datasets?submittedBy=dave").path("datasets")).isEmpty();

    host.client().people().set("dave", new PersonRequest(null, 5_000L));
    dave.add("large", fruits);
    dave.train("large", "fills");
    assertThatThrownBy(() -> dave.train("large", "second"))
        .hasMessageContaining("checkpoints of dave");

    dave.client().runs().remove("fills");
    assertThat(dave.train("large", "second").submittedBy()).isEqualTo("dave");
  }

  @Test
  void aRemovalEndsOnlyThatPersonsStreams() {
    TeamMember erin = host.invite("erin", Role.VIEWER);
    List<StreamEvent> removed = new CopyOnWriteArrayList<>();
    List<StreamEvent> staying = new CopyOnWriteArrayList<>();
    try (EventStream one = erin.client().stream(null, removed::add);
        EventStream two = host.invite("frank", Role.VIEWER).client().stream(null, staying::add)) {
      await().until(() -> !removed.isEmpty() && !staying.isEmpty());

      host.client().people().remove("erin");

      await().until(() -> removed.stream().anyMatch(StreamEvent.Refused.class::isInstance));
      assertThat(staying).noneMatch(StreamEvent.Disconnected.class::isInstance);
      assertThatThrownBy(erin.client().people()::me).hasMessageContaining("revoked");
    }
  }

  @Test
  @Tag("release")
  void inAClassOfThirtyEveryonesFirstRunStartsBeforeAnyonesSecondAndNoEventIsLost()
      throws InterruptedException {
    host.add("fruits", fruits);
    String blocker =
        host.client()
            .runs()
            .submit(
                ModelType.MLP,
                TeamMember.task("fruits", "blocker")
                    .withEpochs(10_000)
                    .withAdditional(
                        Map.of("folds", 10, "keep", "last", "units", List.of(512, 512))))
            .runId();
    await().until(() -> host.client().runs().find(blocker).state() == RunState.RUNNING);
    Map<String, List<StreamEvent>> heard = new LinkedHashMap<>();
    List<EventStream> streams = new ArrayList<>();
    for (int number = 0; number < 30; number++) {
      TrainyardClient student = host.invite("student-" + number, Role.MEMBER).client();
      for (int own = 0; own < 5; own++) {
        String run =
            student.runs().submit(ModelType.MLP, TeamMember.task("fruits", "try-" + own)).runId();
        streams.add(
            student.stream(
                run, heard.computeIfAbsent(run, id -> new CopyOnWriteArrayList<>())::add));
      }
    }
    host.client().runs().cancel(blocker);
    for (EventStream stream : streams) {
      assertThat(stream.awaitEnd(Duration.ofMinutes(5))).isTrue();
    }

    assertThat(
            heard.keySet().stream()
                .map(host.client().runs()::find)
                .sorted(Comparator.comparing(RunView::startedAt))
                .limit(30))
        .extracting(RunView::name)
        .containsOnly("try-0");
    heard.forEach(TeamIT::assertComplete);
  }

  private static void assertComplete(String run, List<StreamEvent> events) {
    assertThat(events)
        .noneMatch(
            event -> event instanceof StreamEvent.Gap || event instanceof StreamEvent.Disconnected)
        .anyMatch(StreamEvent.Result.class::isInstance);
    assertThat(
            events.stream()
                .filter(StreamEvent.Point.class::isInstance)
                .map(event -> ((StreamEvent.Point) event).metric()))
        .isNotEmpty()
        .isEqualTo(host.client().runs().metrics(run).metrics());
  }

  @Test
  void aScriptBelongsToItsMemberAndItsFilesCountForThem() {
    TeamMember carol = host.invite("scripter", Role.MEMBER);
    TeamMember other = host.invite("bystander", Role.MEMBER);
    ReportedScript script = ReportedScript.begin(carol.client(), "0.1");

    carol.client().scripts().storeFile(script.id(), "fruits.csv", fruits, TransferProgress.NONE);

    assertThat(other.client().runs().series(script.id(), 10).curves()).hasSize(2);
    assertThatThrownBy(
            () -> new ReportedScript(other.client().scripts(), script.id()).end(RunState.FAILED))
        .isInstanceOfSatisfying(
            TrainyardException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.FORBIDDEN));
    assertThat(host.client().people().listWithStorage().people())
        .filteredOn(person -> person.name().equals("scripter"))
        .extracting(Person::usedBytes)
        .containsExactly(fruits.toFile().length());
    script.end(RunState.SUCCEEDED);
  }
}
