package io.trainyard.node.worker.script;

import io.trainyard.contract.api.Route;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.script.RankOptions;
import io.trainyard.contract.script.RankPlace;
import io.trainyard.contract.script.RankReport;
import io.trainyard.contract.script.ScriptEnd;
import io.trainyard.contract.script.ScriptLimits;
import io.trainyard.contract.team.Person;
import io.trainyard.node.worker.AttemptSpec;
import io.trainyard.system.script.ScriptSink;
import io.trainyard.system.script.queue.ScriptPermission;
import io.trainyard.system.thread.DaemonThreads;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts the ranks of one worker with the variables that torchrun would give them. For the thread
 * of that script.
 *
 * @param place of this worker in {@code places}
 */
record RankLaunch(AttemptSpec attempt, RankOptions ranks, List<RankPlace> places, int place) {
  private static final Logger LOG = LoggerFactory.getLogger(RankLaunch.class);
  private static final Duration POLL = Duration.ofMillis(200);
  private static final Duration SILENT_WAIT = Duration.ofSeconds(10);

  /** The variable with the address of the hub, which contains the ticket. */
  static final String HUB = "TRAINYARD_HUB";

  /** Waits for the other workers, and returns the variables of the first rank. */
  Map<String, String> await(ScriptSink sink, ScriptResources resources, Steps steps)
      throws IOException {
    String person = Person.nameOf(attempt.spec().submittedBy());
    String address = resources.offers().permission().direct().get(person);
    Optional<NetworkInterface> card =
        address == null ? Optional.empty() : ScriptPermission.cardOf(address);
    String direct = card.isEmpty() ? null : address + ":" + freePort();
    RankReport.Answer answer = awaitTicket(sink, new RankReport(direct, null), steps);
    Map<String, String> variables = ofTorchrun();
    if (answer.direct() == null) {
      URI master = resources.master();
      variables.put(
          HUB, "http://" + answer.ticket() + "@" + master.getRawAuthority() + Route.HUB.path());
    } else {
      variables.putAll(ofOwnBackEnd(answer.direct(), card.orElseThrow().getName()));
    }
    if (place == 0) {
      steps.say(introduction(answer.direct() != null));
    }
    return variables;
  }

  private int freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }

  private static RankReport.Answer awaitTicket(ScriptSink sink, RankReport ready, Steps steps) {
    for (long polls = 1; ; polls++) {
      try {
        RankReport.Answer answer = sink.reportRanks(ready);
        if (answer.ticket() != null) {
          return answer;
        }
      } catch (TrainyardException e) {
        if (e.code().status() < 500) {
          throw e;
        }
        LOG.debug("The master cannot start the ranks yet: {}", e.getMessage());
      }
      if (polls == SILENT_WAIT.dividedBy(POLL)) {
        steps.say("Waiting until the other workers are ready.");
      }
      steps.pause(POLL);
    }
  }

  private Map<String, String> ofTorchrun() {
    Map<String, String> variables = new HashMap<>();
    Map.of(
            "RANK", ranks.firstRank(place),
            "ROLE_RANK", ranks.firstRank(place),
            "LOCAL_RANK", 0,
            "GROUP_RANK", place,
            "WORLD_SIZE", ranks.worldSize(),
            "ROLE_WORLD_SIZE", ranks.worldSize(),
            "LOCAL_WORLD_SIZE", ranks.processes(),
            "GROUP_WORLD_SIZE", ranks.workers(),
            "TORCHELASTIC_RESTART_COUNT", attempt.attempt() - 1)
        .forEach((name, value) -> variables.put(name, value.toString()));
    variables.put("TORCHELASTIC_RUN_ID", attempt.runId());
    variables.put("TRAINYARD_RANKS", attempt.runId());
    // A Python that skips Trainyard's hooks then opens no port.
    variables.putAll(
        Map.of(
            "MASTER_ADDR",
            "127.0.0.1",
            "MASTER_PORT",
            "1",
            "TORCHELASTIC_USE_AGENT_STORE",
            "True"));
    if (ranks.saveTraffic()) {
      variables.put("TRAINYARD_SAVE_TRAFFIC", "1");
    }
    return variables;
  }

  private static Map<String, String> ofOwnBackEnd(String rankZero, String card) {
    return Map.of(
        "TRAINYARD_DIRECT",
        rankZero,
        "TORCHELASTIC_USE_AGENT_STORE",
        "False",
        "GLOO_SOCKET_IFNAME",
        card,
        "NCCL_SOCKET_IFNAME",
        "=" + card);
  }

  private String introduction(boolean direct) {
    List<String> all =
        IntStream.range(0, places.size())
            .mapToObj(at -> {
              int last = ranks.firstRank(at + 1) - 1;
              String span = ranks.processes() == 1 ? "" : ranks.firstRank(at) + " to ";
              return span + last + " on " + places.get(at).computer();
            })
            .toList();
    return "The ranks start: "
        + String.join(", ", all)
        + (direct ? ". They use the script's own back end, without encryption." : ".");
  }

  /** The ranks of this computer divide its cores. */
  int neighbours() {
    String computer = places.get(place).computer();
    return ranks.processes()
        * (int) places.stream().filter(it -> it.computer().equals(computer)).count();
  }

  /** A new file comes before the old one goes, so each needs two places. */
  int mostSnapshots() {
    return place == 0 ? FileSnapshots.MAX_FILES : ranks.filesOfFurtherWorker() / 2;
  }

  /** If this worker has ended the ranks for a reason of its own, the script is not to blame. */
  static ScriptEnd asLoss(ScriptEnd stop) {
    return stop.state() == RunState.FAILED
        ? new ScriptEnd(RunState.FAILED, stop.reason(), RankReport.EXIT_CODE_OF_LOSS)
        : stop;
  }

  /** Ends the part of a worker that has no spool from which its end could be sent. */
  static void withdraw(ScriptSink master, String why) {
    ScriptEnd end = asLoss(new ScriptEnd(RunState.FAILED, why, null));
    sendSoon(master, end, ScriptLimits.RANK_PATIENCE.dividedBy(POLL));
  }

  private static void sendSoon(ScriptSink master, ScriptEnd end, long tries) {
    Executor timer =
        CompletableFuture.delayedExecutor(
            POLL.toMillis(), TimeUnit.MILLISECONDS, DaemonThreads.perTask("script-withdraw"));
    timer.execute(() -> {
      try {
        master.end(end);
      } catch (TrainyardException e) {
        LOG.debug("The master has not learned that this worker starts no ranks", e);
        if (e.code().status() >= 500 && tries > 1) {
          sendSoon(master, end, tries - 1);
        }
      }
    });
  }

  /** Tells the master at once, because the others would wait while the files are sent. */
  static void announce(ScriptSink sink, ScriptEnd end) {
    try {
      var _ = sink.reportRanks(new RankReport(null, end));
    } catch (TrainyardException e) {
      LOG.debug("The master learns of the exit only with the end: {}", e.getMessage());
    }
  }
}
