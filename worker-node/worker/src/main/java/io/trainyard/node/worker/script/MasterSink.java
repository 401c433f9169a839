package io.trainyard.node.worker.script;

import io.trainyard.client.ClientConfig;
import io.trainyard.client.ScriptsClient;
import io.trainyard.client.TrainyardClient;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.script.RankReport;
import io.trainyard.contract.script.ScriptEnd;
import io.trainyard.contract.script.ScriptReceipt;
import io.trainyard.contract.script.ScriptReport;
import io.trainyard.contract.script.ScriptTraining;
import io.trainyard.node.config.AuthMode;
import io.trainyard.node.config.NodeConfig;
import io.trainyard.system.script.ScriptSink;
import io.trainyard.system.script.queue.ScriptWorkspace;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reports to a master with this computer's token, which the script does not get. */
public final class MasterSink implements ScriptSink {
  private final TrainyardClient client;
  private final String runId;
  private final @Nullable Integer attempt;
  private final int place;
  private volatile boolean started;

  private MasterSink(TrainyardClient client, String runId, @Nullable Integer attempt, int place) {
    this.client = client;
    this.runId = runId;
    this.attempt = attempt;
    this.place = place;
  }

  public static ScriptSink of(NodeConfig node, ScriptWorkspace workspace) {
    try {
      String token =
          node.auth() == AuthMode.TOKEN ? Files.readString(node.tokenFile()).strip() : "";
      ClientConfig config = ClientConfig.of(node.master().urls(), token);
      return new MasterSink(
          TrainyardClient.ofOwnCluster(config, node.tokenFile()),
          workspace.runId(),
          workspace.attempt().orElse(null),
          workspace.place());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public Optional<String> id() {
    return Optional.of(runId);
  }

  @Override
  public ScriptReceipt report(ScriptReport report) {
    return scripts().report(runId, report);
  }

  @Override
  public void storeFile(String name, Path content) {
    var _ = scripts().storeFile(runId, name, content, (done, total) -> {});
  }

  @Override
  public void removeFile(String name) {
    scripts().removeFile(runId, name);
  }

  @Override
  public Optional<Integer> resumedAttempt() {
    return Optional.ofNullable(attempt);
  }

  @Override
  public RankReport.Answer reportRanks(RankReport report) {
    return scripts().reportRanks(runId, report);
  }

  /** The trainings of a script with ranks are those of its first worker. */
  @Override
  public Named label(ScriptTraining training) {
    return place > 0 ? new Named(runId, runId) : Named.of(scripts().training(runId, training));
  }

  @Override
  public ScriptSink forRun(String further) {
    return place > 0 ? DISCARDING : new MasterSink(client, further, null, 0);
  }

  @Override
  public void end(ScriptEnd end) {
    var _ = scripts().end(runId, end);
  }

  /** A master that is behind this worker in the journal would refuse for good. */
  private ScriptsClient scripts() {
    if (!started) {
      RunView run = client.runs().find(runId);
      if (run.state() == RunState.QUEUED
          || run.state() == RunState.STARTING
          || (attempt != null && run.attempt() < attempt)) {
        throw new TrainyardException(
            ErrorCode.MASTER_UNAVAILABLE, "The master has not seen the start yet.");
      }
      started = true;
    }
    return client.scripts().ofAttempt(attempt).ofPlace(place);
  }
}
