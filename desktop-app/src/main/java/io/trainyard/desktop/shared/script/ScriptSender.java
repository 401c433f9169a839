package io.trainyard.desktop.shared.script;

import io.trainyard.client.ScriptsClient;
import io.trainyard.client.TransferProgress;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.script.ResumeRequest;
import io.trainyard.contract.script.ScriptArchive;
import io.trainyard.contract.script.ScriptJob;
import io.trainyard.contract.script.ScriptRequest;
import io.trainyard.contract.script.ScriptSpec;
import io.trainyard.contract.search.SearchView;
import io.trainyard.desktop.cluster.LocalComputer;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.task.TaskProgressReporter;
import io.trainyard.desktop.text.LocalFormats;
import io.trainyard.localcluster.script.ScriptUpload;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/** The requests of the dialogs for scripts. Blocking. */
public final class ScriptSender {
  private ScriptSender() {}

  /**
   * Blocks while it sends the draft's folder. Without one, the request has the masked job of {@code
   * from}, and the master must take the secrets from that run.
   *
   * @param say receives the progress, in the user's language
   */
  public static ScriptRequest request(PageContext context, ScriptDraft draft, Consumer<String> say)
      throws IOException {
    if (draft.folder() == null) {
      return new ScriptRequest(draft.earlier().withCommand(draft.command()), null, null);
    }
    say.accept(context.texts().get("script.packing"));
    ScriptUpload.Store store = new Archives(context.client().scripts(), progress(context, say));
    LocalComputer local = context.computer();
    // The form has shown what is sent, in the user's language.
    ScriptSpec spec = draft.upload().send(local.environment(), local.home(), store, _ -> {});
    ScriptJob job = Objects.requireNonNull(spec.job()).with(draft.ranks());
    ScriptArguments.remember(job, draft);
    return new ScriptRequest(spec.withJob(job), null, null);
  }

  private record Archives(ScriptsClient scripts, TransferProgress progress)
      implements ScriptUpload.Store {
    @Override
    public Optional<String> find(String sha256) {
      return scripts.findArchive(sha256).map(ScriptArchive::id);
    }

    @Override
    public String store(String what, String sha256, Path zip) {
      return scripts.storeArchive(sha256, zip, progress).id();
    }
  }

  static SearchView search(PageContext context, ScriptSearchDraft search, Consumer<String> say)
      throws IOException {
    ScriptRequest sent = request(context, search.template(), say);
    return context.client().searches().submit(search.request(sent));
  }

  /** A run from a list lacks its files. */
  static RunView withFiles(PageContext context, String runId) {
    return context.client().runs().find(runId);
  }

  static RunView resume(
      PageContext context, String runId, ResumeRequest request, TaskProgressReporter progress) {
    String waiting = context.texts().get("script.resume.arriving");
    return context
        .client()
        .runs()
        .resume(runId, request, () -> progress.report(TaskProgressReporter.UNKNOWN, waiting));
  }

  private static TransferProgress progress(PageContext context, Consumer<String> say) {
    LocalFormats formats = context.texts().formats();
    return (done, all) ->
        say.accept(context.texts().get("script.sending", formats.bytes(done), formats.bytes(all)));
  }
}
