package io.trainyard.localcluster.storage;

import io.trainyard.localcluster.home.TrainyardHome;
import java.io.IOException;
import java.util.List;

/**
 * All that another process must know to finish a {@link Job} or to take it back. It is stored as
 * JSON. Both can be repeated from any point.
 */
public sealed interface Commit permits BackupCommit, RestoreCommit {
  /** Returns words that fit into the middle of a sentence. */
  String description();

  /** The steps after the job was recorded as committed. */
  List<Job.Step> finish(TrainyardHome home);

  /** Returns to the moment of the commit, after {@link #finish} has failed. */
  void reopen(TrainyardHome home) throws IOException;

  /** Undoes the steps before the commit, and returns a sentence about what is left. */
  String takeBack(TrainyardHome home) throws IOException;

  /** A sentence about the result of {@link #finish}. */
  String result(TrainyardHome home);
}
