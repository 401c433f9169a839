package io.trainyard.node.service;

import io.trainyard.contract.run.RunView;
import io.trainyard.contract.script.ScriptEnd;
import io.trainyard.contract.script.ScriptFile;
import io.trainyard.contract.script.ScriptReceipt;
import io.trainyard.contract.script.ScriptReport;
import io.trainyard.contract.script.ScriptRequest;
import io.trainyard.contract.script.ScriptSeries;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** The runs of users' scripts, by their ids. Blocking; failures are TrainyardExceptions. */
public interface Scripts {
  /**
   * @param person null for the host
   * @param idempotencyKey the same key and request always give the same run
   */
  RunView begin(ScriptRequest request, @Nullable String person, @Nullable String idempotencyKey);

  ScriptReceipt report(String runId, ScriptReport report);

  RunView end(String runId, ScriptEnd end);

  ScriptSeries series(String runId, int max);

  ScriptFile storeFile(String runId, String name, Path content) throws IOException;

  ScriptFile file(String runId, String name);

  void copyTo(ScriptFile file, OutputStream out) throws IOException;
}
