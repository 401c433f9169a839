package io.trainyard.node.http;

import io.trainyard.contract.api.Route;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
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
import io.trainyard.node.service.RankHub;
import io.trainyard.node.service.Scripts;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

record FakeScripts(FakeBackend backend) implements Scripts {
  @Override
  public RunView begin(ScriptRequest request, @Nullable String person, @Nullable String key) {
    return backend.answer("begin script", Route.SCRIPT_BEGIN, RunView.class);
  }

  @Override
  public ScriptReceipt report(Sender sender, ScriptReport report) {
    return backend.answer("report " + sender.runId(), Route.SCRIPT_BATCHES, ScriptReceipt.class);
  }

  @Override
  public RunView training(Sender sender, ScriptTraining training) {
    return backend.answer("training " + sender.runId(), Route.SCRIPT_TRAINING, RunView.class);
  }

  @Override
  public RunView end(Sender sender, ScriptEnd end) {
    return backend.answer("end " + sender.runId(), Route.SCRIPT_END, RunView.class);
  }

  @Override
  public RunMedia media(String runId) {
    return backend.answer("media " + runId, Route.RUN_MEDIA, RunMedia.class);
  }

  @Override
  public ScriptMediaList media(String runId, String name, long step) {
    return backend.answer(
        "media " + name + " " + step, Route.RUN_MEDIA_STEP, ScriptMediaList.class);
  }

  @Override
  public ScriptFile storeFile(Sender sender, String name, Path content, @Nullable Long modifiedAt) {
    return backend.answer("store " + name, Route.SCRIPT_FILE_STORE, ScriptFile.class);
  }

  @Override
  public ScriptFile file(String runId, @Nullable Integer attempt, String name) {
    return new ScriptFile(name, "0".repeat(64), 1, null);
  }

  @Override
  public void copyTo(ScriptFile file, OutputStream out) throws IOException {
    out.write(0);
  }

  @Override
  public ScriptArchive storeArchive(Path zip, Person person) {
    return backend.answer("store archive", Route.SCRIPT_ARCHIVE_STORE, ScriptArchive.class);
  }

  @Override
  public ScriptArchive archive(String id, @Nullable String person) {
    return backend.answer("archive " + id, Route.SCRIPT_ARCHIVE, ScriptArchive.class);
  }

  @Override
  public RunView beginAgain(
      String runId, ScriptRequest request, @Nullable String person, @Nullable String key) {
    return backend.answer("begin again " + runId, Route.SCRIPT_BEGIN, RunView.class);
  }

  @Override
  public RunView resume(
      String runId, ResumeRequest request, @Nullable String person, @Nullable String key) {
    return backend.answer("resume " + runId, Route.RUN_RESUME, RunView.class);
  }

  @Override
  public void removeFile(Sender sender, String name) {
    var _ = backend.answer("remove file " + name, Route.SCRIPT_FILE_STORE, ScriptFile.class);
  }

  @Override
  public RankReport.Answer reportRanks(Sender sender, RankReport report) {
    return backend.answer("ranks " + sender.runId(), Route.SCRIPT_RANKS, RankReport.Answer.class);
  }

  @Override
  public RankHub hubOf(String ticket, int rank) {
    if (!ticket.equals("echo")) {
      throw new TrainyardException(ErrorCode.FORBIDDEN, "No script has this ticket.");
    }
    return (_, toRank) -> toRank;
  }
}
