package io.trainyard.node.service;

import io.trainyard.contract.run.RunView;
import io.trainyard.contract.script.RankReport;
import io.trainyard.contract.script.ResumeRequest;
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
   * Who reports for a run. After a resume, the senders of earlier attempts get 409.
   *
   * @param attempt null for the time before any resume
   * @param place which of the workers of a script with ranks it is, from 0
   * @param computer that lends its cores; null for the host and for a person
   */
  record Sender(String runId, @Nullable Integer attempt, int place, @Nullable String computer) {}

  /**
   * Begins the run of a script, or queues it.
   *
   * @param person null for the host
   * @param idempotencyKey the same key and request always give the same run
   */
  RunView begin(ScriptRequest request, @Nullable String person, @Nullable String idempotencyKey);

  /** Continues the run of a script that its user has started, and now starts again. */
  RunView beginAgain(
      String runId,
      ScriptRequest request,
      @Nullable String person,
      @Nullable String idempotencyKey);

  /** Queues a script that has ended again, or resumes any paused run. */
  RunView resume(
      String runId,
      ResumeRequest request,
      @Nullable String person,
      @Nullable String idempotencyKey);

  /** Stores the zip file of a folder or of data for a job of this person. */
  ScriptArchive storeArchive(Path zip, Person person) throws IOException;

  /** Throws NOT_FOUND unless the person has sent this archive. */
  ScriptArchive archive(String id, @Nullable String person);

  ScriptReceipt report(Sender sender, ScriptReport report);

  /** Returns the run of a training of the command whose own run this is. It begins if necessary. */
  RunView training(Sender sender, ScriptTraining training);

  RunView end(Sender sender, ScriptEnd end);

  RunMedia media(String runId);

  ScriptMediaList media(String runId, String name, long step);

  ScriptFile storeFile(Sender sender, String name, Path content, @Nullable Long modifiedAt)
      throws IOException;

  void removeFile(Sender sender, String name);

  /** Returns a file of the run, or with an attempt the one that this has left. */
  ScriptFile file(String runId, @Nullable Integer attempt, String name);

  void copyTo(ScriptFile file, OutputStream out) throws IOException;

  RankReport.Answer reportRanks(Sender sender, RankReport report);

  /** Returns the hub that has given out this ticket, or throws FORBIDDEN. Never blocks. */
  RankHub hubOf(String ticket, int rank);
}
