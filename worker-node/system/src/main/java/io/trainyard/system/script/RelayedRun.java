package io.trainyard.system.script;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.RunState;
import io.trainyard.contract.script.ScriptBatch;
import io.trainyard.contract.script.ScriptEnd;
import io.trainyard.contract.script.ScriptFile;
import io.trainyard.contract.script.ScriptLimits;
import io.trainyard.contract.script.ScriptReceipt;
import io.trainyard.contract.script.ScriptReport;
import io.trainyard.contract.script.ScriptRequest;
import io.trainyard.system.file.Digests;
import io.trainyard.system.file.PatientFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.UnaryOperator;

/**
 * The run as a script sees it through the relay. It answers {@code trainyard.init} in the master's
 * place, without notices and findings, which the host prints. Thread-safe.
 */
final class RelayedRun {
  private final Map<String, Long> sequences = new HashMap<>();
  private final ScriptInput input;
  private RunLabels labels = RunLabels.NONE;

  RelayedRun(ScriptInput input) {
    this.input = input;
  }

  /**
   * Each sender gets an id of its own, because each numbers its batches from 1. The run's is "id".
   */
  Object begin(ScriptRequest request) {
    label(old -> old.named(request.name()));
    for (String tag : Objects.requireNonNullElse(request.tags(), List.<String>of())) {
      label(old -> old.hasRoomFor(tag) ? old.with(tag) : old);
    }
    Map<String, Object> answer =
        new HashMap<>(Map.of("runId", UUID.randomUUID().toString(), "state", RunState.RUNNING));
    input.runId().get().ifPresent(id -> answer.put("id", id));
    return answer;
  }

  synchronized ScriptReceipt report(String sender, ScriptReport report) {
    long stored = sequences.getOrDefault(sender, 0L);
    for (ScriptBatch batch : report.batches()) {
      if (batch.sequence() > stored) {
        input.batches().add(batch);
        stored = batch.sequence();
        sequences.put(sender, stored);
      }
    }
    return new ScriptReceipt(stored, RunState.RUNNING, List.of(), List.of());
  }

  Object end(String sender, ScriptEnd end) {
    input.exit().told(end);
    return Map.of("runId", sender, "state", end.state());
  }

  void set(String name, String value) {
    input.batches().set(name, value);
  }

  /** A tag of MLflow has a value. One that is too long for a tag of ours becomes a setting. */
  synchronized void tag(String key, String value) {
    String tag = input.batches().hidden(key + "=" + value);
    if (labels.without(key).hasRoomFor(tag)) {
      label(old -> old.without(key).with(tag));
    } else {
      label(old -> old.without(key));
      set("tags." + key, value);
    }
  }

  synchronized void label(UnaryOperator<RunLabels> change) {
    RunLabels before = labels;
    labels = change.apply(before);
    try {
      if (!labels.equals(before)) {
        input.spool().write("labels", labels);
      }
    } catch (IOException e) {
      input.notices().accept(Spool.failure(e));
    }
  }

  ScriptFile store(String name, InputStream body) throws IOException {
    ScriptFile.checkName(name);
    Path content = input.spool().newFile();
    MessageDigest hash = Digests.sha256();
    try (FileChannel out = FileChannel.open(content, StandardOpenOption.WRITE)) {
      var from = Channels.newChannel(new DigestInputStream(body, hash));
      long bytes = out.transferFrom(from, 0, ScriptLimits.MAX_FILE_BYTES + 1);
      if (bytes > ScriptLimits.MAX_FILE_BYTES) {
        throw new IOException("a file of a run can have at most 2 GB");
      }
      input.spool().addFile(name, content);
      return new ScriptFile(name, HexFormat.of().formatHex(hash.digest()), bytes);
    } catch (IOException e) {
      PatientFiles.delete(content);
      throw new TrainyardException(
          ErrorCode.BODY_TOO_LARGE, "The run cannot keep " + name + ": " + e.getMessage() + ".", e);
    }
  }
}
