package io.trainyard.node.service;

import io.trainyard.contract.run.RunView;
import io.trainyard.contract.script.RunMedia;
import io.trainyard.contract.script.ScriptArchive;
import io.trainyard.contract.script.ScriptEnd;
import io.trainyard.contract.script.ScriptFile;
import io.trainyard.contract.script.ScriptMediaList;
import io.trainyard.contract.script.ScriptReceipt;
import io.trainyard.contract.script.ScriptReport;
import io.trainyard.contract.script.ScriptRequest;
import io.trainyard.contract.script.ScriptTraining;
import io.trainyard.contract.team.Person;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** The runs of users' scripts, by their ids. Blocking; failures are TrainyardExceptions. */
public interface Scripts {
  /**
   * Begins the run of a script, or queues it.
   *
   * @param person null for the host
   * @param idempotencyKey the same key and request always give the same run
   */
  RunView begin(ScriptRequest request, @Nullable String person, @Nullable String idempotencyKey);

  /** Stores the zip file of a folder or of data for a job of this person. */
  ScriptArchive storeArchive(Path zip, Person person) throws IOException;

  /** Throws NOT_FOUND unless the person has sent this archive. */
  ScriptArchive archive(String id, @Nullable String person);

  ScriptReceipt report(String runId, ScriptReport report);

  /** Returns the run of a training of the command whose own run this is. It begins if necessary. */
  RunView training(String runId, ScriptTraining training);

  RunView end(String runId, ScriptEnd end);

  RunMedia media(String runId);

  ScriptMediaList media(String runId, String name, long step);

  ScriptFile storeFile(String runId, String name, Path content) throws IOException;

  ScriptFile file(String runId, String name);

  void copyTo(ScriptFile file, OutputStream out) throws IOException;
}
