package io.trainyard.system.script;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.script.Resumption;
import io.trainyard.contract.script.ScriptFile;
import io.trainyard.contract.script.ScriptLimits;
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
import java.util.HexFormat;
import java.util.function.UnaryOperator;

/** A run on its way from the script to the master. Nothing here waits for that. Thread-safe. */
final class RelayedRun {
  private final Spool spool;
  private final ScriptSink sink;
  private final String secret;
  private final SpoolSender sender;
  private final BatchCutter batches;
  private final Precedence precedence;
  private RunLabels labels = RunLabels.NONE;
  private volatile Resumption.Steps earlierSteps = new Resumption.Steps(-1, -1);

  RelayedRun(Spool spool, ScriptSink sink, String secret) {
    this.spool = spool;
    this.sink = sink;
    this.secret = secret;
    this.sender = new SpoolSender(spool, sink);
    this.batches = new BatchCutter(spool, secret, sender::notice);
    this.precedence = new Precedence(batches);
  }

  /** Returns another run that masks the same secrets. */
  RelayedRun sibling(Spool own, ScriptSink further) {
    RelayedRun sibling = new RelayedRun(own, further, secret);
    sibling.batches.hide(batches::hidden);
    return sibling;
  }

  Spool spool() {
    return spool;
  }

  ScriptSink sink() {
    return sink;
  }

  SpoolSender sender() {
    return sender;
  }

  Precedence precedence() {
    return precedence;
  }

  BatchCutter batches() {
    return batches;
  }

  void continueAfter(Resumption.Steps steps) {
    earlierSteps = steps;
    batches.continueAt(Math.max(steps.automatic(), steps.own()));
  }

  Resumption.Steps earlierSteps() {
    return earlierSteps;
  }

  /** A tag of MLflow has a value. One that is too long for a tag of ours becomes a setting. */
  synchronized void tag(String key, String value) {
    String tag = batches.hidden(key + "=" + value);
    if (labels.without(key).hasRoomFor(tag)) {
      label(old -> old.without(key).with(tag));
    } else {
      label(old -> old.without(key));
      batches.set("tags." + key, value);
    }
  }

  synchronized void label(UnaryOperator<RunLabels> change) {
    RunLabels before = labels;
    labels = change.apply(before);
    try {
      if (!labels.equals(before)) {
        spool.write("labels", labels);
      }
    } catch (IOException e) {
      sender.notice(Spool.failure(e));
    }
  }

  /** Looks at a file before it enters the spool, from where it may vanish at once. */
  interface Reader {
    void read(Path content) throws IOException;
  }

  ScriptFile store(String name, InputStream body, Reader reader) throws IOException {
    ScriptFile.checkName(name);
    Path content = spool.newFile();
    MessageDigest hash = Digests.sha256();
    try (FileChannel out = FileChannel.open(content, StandardOpenOption.WRITE)) {
      var from = Channels.newChannel(new DigestInputStream(body, hash));
      long bytes = out.transferFrom(from, 0, ScriptLimits.MAX_FILE_BYTES + 1);
      if (bytes > ScriptLimits.MAX_FILE_BYTES) {
        throw new IOException("a file of a run can have at most 2 GB");
      }
      reader.read(content);
      spool.addFile(name, content);
      return new ScriptFile(name, HexFormat.of().formatHex(hash.digest()), bytes, null);
    } catch (IOException e) {
      PatientFiles.delete(content);
      throw new TrainyardException(
          ErrorCode.BODY_TOO_LARGE, "The run cannot keep " + name + ": " + e.getMessage() + ".", e);
    }
  }
}
