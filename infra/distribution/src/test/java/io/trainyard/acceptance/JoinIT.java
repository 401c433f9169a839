package io.trainyard.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.trainyard.acceptance.TestNetwork.Computer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two computers with addresses of their own: one shares its cluster, the other joins it. */
@OwnCluster
@Tag("long")
class JoinIT {
  private static final Duration MINUTES = Duration.ofMinutes(3);
  private static final Duration POLL = Duration.ofSeconds(2);

  /** On busy cores, several threads of PyTorch spin while they wait for each other. */
  private static final String TWO_RANKS = "run --queue --workers 2 --env OMP_NUM_THREADS=1 ";

  private static final String JOINED = "laptop-worker-1";

  @TempDir Path first;
  @TempDir Path second;
  @TempDir Path folder;

  @Test
  void aSecondComputerJoinsTrainsLosesItsNetworkLeavesAndReturnsAsAMember() throws IOException {
    try (TestNetwork network = new TestNetwork()) {
      Path python = Path.of(RealWeights.python("pytorch-benchmark", "infra/benchmarks"));
      Map<String, String> path = Map.of("PATH", python.getParent() + ":" + System.getenv("PATH"));
      Computer sharing = network.add(1, first, path);
      Computer joining = network.add(2, second, path);
      try {
        String join = share(sharing);
        assertThat(join).startsWith("join 10.77.0.1:7443 ");
        // As after a first look at the window.
        succeed(joining, "start");
        assertThat(succeed(joining, (join + " --name laptop --workers 1").split(" ", -1)).out())
            .contains("has joined as laptop");
        awaitState(JOINED, "UP", sharing);
        soon(() -> assertThat(computersOf(sharing)).hasSize(2).contains("laptop"));

        // Both workers train this run, which a command on the joined computer submits.
        succeed(joining, "dataset", "mnist", "--synthetic");
        // On busy cores, a helper may gain nothing for a while, and is then not taken.
        JsonNode shown =
            await()
                .atMost(MINUTES.multipliedBy(3))
                .until(
                    () -> train(joining, sharing), run -> run.at("/result/computers").size() > 1);
        assertThat(shown.path("worker").asText()).as("starts at the data").isEqualTo("worker-1");
        assertThat(shown.at("/result/computers/1/computer").asText()).isEqualTo("laptop");

        assertThat(shown.path("submittedBy").asText()).isEqualTo("room-laptop");
        assertThat(joining.trainyard("token", "create", "mine").err()).contains("admin");
        runsAScriptOfTheHost(joining, sharing, "laptop-worker-1");

        String ranks = startsRanksOnBoth(joining, sharing);
        joining.unplug();
        // A worker is lost after 7 s, but the gateway closes its connections only after 15 s.
        await()
            .atMost(MINUTES)
            .pollInterval(POLL)
            .during(Duration.ofSeconds(12))
            .until(() -> stateOf(JOINED, sharing).equals("LOST"));
        awaitEvent("laptop has been cut off since ", sharing);
        joining.plugIn();
        awaitState(JOINED, "UP", sharing);
        awaitEvent(" and was back after ", sharing);
        awaitLine(ranks, "[rank1]: summing after a gap", sharing);

        assertThat(joining.trainyard(join.split(" ", -1)).err()).contains("has already joined");
        succeed(joining, "scripts", "deny");
        awaitLine(ranks, "resumed with 1: rank0.txt rank1.txt", sharing);
        succeed(joining, "leave");
        soon(() ->
            assertThat(workersOf(sharing).findValuesAsText("workerId"))
                .containsExactly("worker-1"));
        JsonNode open = succeed(sharing, "people", "--json").json().at("/invitations/0");
        assertThat(open.get("placesLeft").asInt()).isEqualTo(1);
        succeed(sharing, "people", "remove", "--invitation", open.get("id").asText());
        String[] again = (join + " --name laptop").split(" ", -1);
        assertThat(joining.trainyard(again).err()).contains("The invitation was revoked");

        joinsAsAMemberAndIsRemoved(joining, sharing, shown.path("runId").asText());
      } finally {
        joining.trainyard("down");
        sharing.trainyard("down");
      }
    }
  }

  private void joinsAsAMemberAndIsRemoved(Computer joining, Computer sharing, String runOfAnother) {
    String join =
        succeed(sharing, "invite", "alice", "--lend", "--json").json().get("join").asText();
    succeed(joining, (join.replace("trainyard ", "") + " --name desk --workers 1").split(" ", -1));
    awaitState("desk-worker-1", "UP", sharing);
    assertThat(joining.trainyard("rm", runOfAnother).err()).contains("belongs to room-laptop");

    succeed(sharing, "people", "remove", "--computer", "desk");

    assertThat(joining.trainyard("runs").exitCode()).as("is refused at once").isNotZero();
    soon(() -> assertThat(computersOf(sharing)).doesNotContain("desk"));
    soon(() ->
        assertThat(joining.trainyard("runs").err()).contains("is not a member of the cluster"));
    soon(() -> assertThat(succeed(joining, "status").out()).contains("or has removed this one"));
    JsonNode people = succeed(sharing, "people", "--json").json();
    assertThat(people.get("computers")).isEmpty();
    assertThat(people.at("/people/0/name").asText()).isEqualTo("alice");
    assertThat(people.at("/people/0/tokens")).isEmpty();
  }

  private void runsAScriptOfTheHost(Computer joining, Computer sharing, String worker) {
    succeed(joining, "scripts", "allow", "host", "--yes");
    ShellCommand.Result script =
        sharing.trainyardIn(
            folder, "run", "--queue", "--", "sh", "-c", "echo there; echo > result");
    assertThat(script.out()).contains("there");
    assertThat(script.err()).contains("runs on " + worker, "succeeded", ": result");
  }

  /** First with the script's own back end, and then through the hub. Returns the second run. */
  private String startsRanksOnBoth(Computer joining, Computer sharing) throws IOException {
    for (String script : List.of("ranks.py", "ranks_outage.py")) {
      Files.copy(Path.of("src/test/resources/scripts", script), folder.resolve(script));
    }
    succeed(sharing, "scripts", "allow", "host", "--yes", "--direct", "10.77.0.1");
    succeed(joining, "scripts", "allow", "host", "--yes", "--direct", "10.77.0.2");
    String direct = TWO_RANKS + "python ranks.py gloo";
    assertThat(sharing.trainyardIn(folder, direct.split(" ", -1)).err())
        .contains("1 on laptop. They use the script's own back end", "succeeded")
        .contains("trainyard/rank1/weights.json");

    succeed(sharing, "scripts", "deny");
    succeed(sharing, "scripts", "allow", "host", "--yes");
    String queue = TWO_RANKS + "--restarts 1 --detach --json python ranks_outage.py";
    String run = sharing.trainyardIn(folder, queue.split(" ", -1)).json().get("runId").asText();
    awaitLine(run, "[rank1]: summing", sharing);
    return run;
  }

  /** A command can answer before the other services have heard of a change. */
  private static void soon(ThrowingRunnable assertion) {
    await().atMost(MINUTES).pollDelay(Duration.ZERO).pollInterval(POLL).untilAsserted(assertion);
  }

  private static void awaitLine(String run, String text, Computer sharing) {
    await(text)
        .atMost(MINUTES)
        .pollInterval(POLL)
        .untilAsserted(() -> assertThat(succeed(sharing, "logs", run).out()).contains(text));
  }

  private static JsonNode train(Computer joining, Computer sharing) {
    JsonNode run =
        succeed(joining, "train", "mlp", "--dataset", "synthetic-digits", "--json").lastJson();
    assertThat(run.findValue("state").asText()).isEqualTo("SUCCEEDED");
    return succeed(sharing, "show", run.findValue("runId").asText(), "--json").json();
  }

  /** Returns the command for the other computer. */
  private static String share(Computer sharing) {
    String up = "up --share --computers 2 --minutes 90 --yes --json --detach --workers 1";
    JsonNode made = succeed(sharing, up.split(" ", -1)).lastJson();
    return made.get("join").asText().replaceFirst("trainyard ", "");
  }

  private static ShellCommand.Result succeed(Computer computer, String... arguments) {
    ShellCommand.Result result = computer.trainyard(arguments);
    assertThat(result.exitCode())
        .as("%s: %s%s", Arrays.toString(arguments), result.out(), result.err())
        .isZero();
    return result;
  }

  private static void awaitState(String worker, String state, Computer sharing) {
    await(worker + " is " + state)
        .atMost(MINUTES)
        .pollInterval(POLL)
        .until(() -> stateOf(worker, sharing).equals(state));
  }

  private static void awaitEvent(String text, Computer sharing) {
    await(text)
        .atMost(MINUTES)
        .pollDelay(Duration.ZERO)
        .pollInterval(POLL)
        .until(() -> succeed(sharing, "status").out().contains(text));
  }

  private static String stateOf(String worker, Computer sharing) {
    for (JsonNode candidate : workersOf(sharing)) {
      if (candidate.get("workerId").asText().equals(worker)) {
        return candidate.get("status").asText();
      }
    }
    return "";
  }

  private static JsonNode workersOf(Computer sharing) {
    return succeed(sharing, "worker", "list", "--json").json().get("workers");
  }

  private static List<String> computersOf(Computer sharing) {
    return succeed(sharing, "status", "--json").json().get("computers").findValuesAsText("name");
  }
}
