package io.trainyard.desktop.shared.command;

import io.trainyard.client.RunsClient;
import io.trainyard.client.TrainyardClient;
import io.trainyard.contract.run.AnnotateRequest;
import io.trainyard.contract.run.ContinueRequest;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.SteerRequest;
import io.trainyard.contract.score.Remedy;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.context.UserNotifications.Action;
import io.trainyard.desktop.context.UserNotifications.Kind;
import io.trainyard.desktop.shared.choice.RunStarter;
import io.trainyard.desktop.shared.runs.RunEntry;
import io.trainyard.desktop.shared.script.ResumeDialog;
import io.trainyard.desktop.shared.script.ScriptDialog;
import io.trainyard.desktop.task.BackgroundTask;
import io.trainyard.desktop.task.BlockingWork;
import io.trainyard.desktop.text.RunTexts;
import io.trainyard.desktop.text.Translations;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import javafx.stage.Window;
import org.jspecify.annotations.Nullable;

/** Executes commands on runs. Confirms destructive ones and offers to undo archiving. */
public final class RunCommandExecutor {
  private final PageContext context;
  private final Translations texts;
  private final RunDialogs dialogs;
  private final RunStarter starter;
  private final RunImportExport files;
  private final Set<List<Object>> pending = new HashSet<>();

  public RunCommandExecutor(PageContext context) {
    this.context = context;
    this.texts = context.texts();
    this.starter = new RunStarter(context);
    this.dialogs = new RunDialogs(texts);
    this.files = new RunImportExport(context, texts);
  }

  /** Imports a file that another cluster exported. */
  public void importRuns(@Nullable Window over) {
    files.importRuns(over);
  }

  /** Returns why the user may not do this with one of the runs; empty if they may with all. */
  public String refusal(RunCommand command, List<RunView> runs) {
    return runs.stream()
        .map(run -> context.access().refusal(command.route(), run))
        .filter(why -> !why.isEmpty())
        .findFirst()
        .orElse("");
  }

  private boolean permits(RunCommand command, List<RunView> runs) {
    return context.access().permits(refusal(command, runs));
  }

  static boolean areScripts(List<RunView> runs) {
    return runs.stream().allMatch(run -> run.script() != null);
  }

  private String namingOwners(List<RunView> runs, String key) {
    return context.access().naming(runs.stream().map(RunView::submittedBy), texts.get(key));
  }

  public void execute(RunCommand command, List<RunView> runs, @Nullable Window over) {
    if (runs.isEmpty() || !permits(command, runs)) {
      return;
    }
    RunView first = runs.get(0);
    switch (command) {
      case OPEN -> context.navigation().openRun(first.runId());
      case CLONE -> context.navigation().cloneWithEdits(first);
      case PAUSE -> callForEach(command, runs, RunsClient::pause);
      case RESUME -> callForEach(command, runs, RunsClient::resume);
      case RETRY -> callForEach(command, runs, (client, id) -> starter.retry(id));
      case RESUME_SCRIPT -> ResumeDialog.show(context, over, first.runId());
      case RUN_AGAIN -> ScriptDialog.again(context, over, first);
      case SEARCH -> ScriptDialog.search(context, over, first);
      case STOP ->
          dialogs.confirm(
              over,
              texts.get("runs.confirm.stop", runs.size(), RunTexts.name(first)),
              namingOwners(runs, "runs.confirm.stopText"),
              texts.get("run.action.stop"),
              () -> callForEach(command, runs, RunsClient::stop));
      case CANCEL ->
          dialogs.confirm(
              over,
              texts.get("runs.confirm.cancel", runs.size(), RunTexts.name(first)),
              namingOwners(
                  runs, areScripts(runs) ? "script.cancelText" : "runs.confirm.cancelText"),
              texts.get(command.key()),
              () -> callForEach(command, runs, RunsClient::cancel));
      case REMOVE -> remove(runs.stream().map(RunEntry::of).toList(), over);
      case STEER -> dialogs.steer(over, first, request -> steer(first, request));
      case CONTINUE -> dialogs.continueRun(over, first, request -> proceed(runs, request));
      case EDIT ->
          dialogs.edit(
              over,
              first,
              request -> callForEach(command, runs, (client, id) -> client.annotate(id, request)));
      case ARCHIVE -> archive(runs, true);
      case UNARCHIVE -> archive(runs, false);
      case EXPORT ->
          dialogs.export(
              over,
              texts.get("runs.exportTitle", runs.size(), RunTexts.name(first)),
              runs,
              what -> files.export(what, over));
    }
  }

  public void proceed(List<RunView> runs, ContinueRequest request) {
    callForEach(RunCommand.CONTINUE, runs, (client, id) -> starter.proceed(id, request));
  }

  /** Steers a run as a finding proposes, or starts the run that it proposes and opens that. */
  public void follow(Remedy remedy, RunView run, @Nullable Window over) {
    List<Object> key = List.of(remedy, run.runId());
    if (remedy.steerRequest().isPresent()) {
      steer(run, remedy.steerRequest().get());
    } else if (permits(RunCommand.CLONE, List.of(run)) && pending.add(key)) {
      Map<String, Object> request = new HashMap<>(remedy.request());
      request.put("name", context.snapshot().nameOfClone(run));
      Remedy named = remedy.action().equals(Remedy.CLONE) ? Remedy.cloneWith(request) : remedy;
      context
          .run(
              texts.get("result.remedy.train"),
              progress -> start(named, run.runId()),
              started -> {
                context.openNewRun(started);
                offerToCancel(run, over);
              })
          .onEnd(() -> pending.remove(key));
    }
  }

  private RunView start(Remedy remedy, String runId) {
    RunsClient runs = context.client().runs();
    return remedy
        .continueRequest()
        .map(more -> starter.proceed(runId, more))
        .or(() -> remedy.cloneRequest().map(changes -> starter.vary(runId, changes)))
        .orElseGet(() -> runs.find(starter.submit(null, remedy.trainRequest().orElseThrow())));
  }

  private void offerToCancel(RunView replaced, @Nullable Window over) {
    List<RunView> runs = List.of(context.snapshot().run(replaced.runId()).orElse(replaced));
    if (RunCommand.CANCEL.appliesTo(runs) && context.snapshot().me().owns(replaced.submittedBy())) {
      dialogs.offerToCancel(over, () -> callForEach(RunCommand.CANCEL, runs, RunsClient::cancel));
    }
  }

  private interface RunCall {
    RunView send(RunsClient client, String runId);
  }

  private void callForEach(RunCommand command, List<RunView> runs, RunCall call) {
    if (permits(command, runs)) {
      run(command, runs, call, () -> {});
    }
  }

  private void run(RunCommand command, List<RunView> runs, RunCall call, Runnable then) {
    List<Object> key = List.of(command, runs.stream().map(RunView::runId).toList());
    // A double click must not start two runs.
    if ((command == RunCommand.RETRY || command == RunCommand.CONTINUE) && !pending.add(key)) {
      return;
    }
    AtomicInteger done = new AtomicInteger();
    BlockingWork<List<RunView>> work =
        progress -> {
          RunsClient client = context.client().runs();
          List<RunView> answers = new ArrayList<>();
          for (RunView run : runs) {
            progress.report((double) answers.size() / runs.size(), RunTexts.name(run));
            answers.add(call.send(client, run.runId()));
            done.set(answers.size());
          }
          return answers;
        };
    context
        .start(
            BackgroundTask.of(texts.get(command.key()), work)
                .onSuccess(answers -> {
                  answers.forEach(context.connection()::updateRun);
                  if (answers.size() == 1
                      && (command == RunCommand.RETRY || command == RunCommand.CONTINUE)) {
                    context.navigation().openRun(answers.get(0).runId());
                  }
                  then.run();
                })
                .onFailure(failure -> failed(command, runs.get(done.get()), failure)))
        .onEnd(() -> pending.remove(key));
  }

  /** Names the run in the failure, because the user may be on another page by now. */
  private void failed(RunCommand command, RunView run, Exception failure) {
    String request = new RunTexts(texts).request(texts.get(command.key()), run);
    context.notifications().failed(request, failure);
  }

  public void steer(RunView run, SteerRequest request) {
    callForEach(RunCommand.STEER, List.of(run), (client, id) -> client.steer(id, request));
  }

  private void archive(List<RunView> runs, boolean away) {
    RunCommand command = away ? RunCommand.ARCHIVE : RunCommand.UNARCHIVE;
    run(
        command,
        runs,
        (client, id) -> client.annotate(id, AnnotateRequest.archived(away)),
        () -> {
          if (away) {
            context
                .notifications()
                .show(
                    Kind.INFO,
                    texts.get("runs.archived", runs.size(), RunTexts.name(runs.get(0))),
                    "",
                    List.of(new Action(texts.get("runs.undo"), () -> archive(runs, false))));
          }
        });
  }

  /** Deletes runs and searches after a confirmation. */
  public void remove(List<RunEntry> entries, @Nullable Window over) {
    List<RunView> runs = entries.stream().flatMap(entry -> entry.runs().stream()).toList();
    if (permits(RunCommand.REMOVE, runs)) {
      dialogs.confirm(
          over,
          texts.get("runs.confirm.remove", runs.size(), RunTexts.name(runs.get(0))),
          namingOwners(runs, areScripts(runs) ? "script.removeText" : "runs.confirm.removeText"),
          texts.get(RunCommand.REMOVE.key()),
          () -> removeConfirmed(entries));
    }
  }

  private void removeConfirmed(List<RunEntry> entries) {
    context.perform(
        texts.get(RunCommand.REMOVE.key()),
        () -> entries.forEach(entry -> remove(context.client(), entry)),
        context.connection()::refresh);
  }

  /** A search keeps its best model, which has a label, as an ordinary run. */
  private static void remove(TrainyardClient client, RunEntry entry) {
    entry
        .searchId()
        .ifPresentOrElse(
            client.searches()::remove,
            () -> entry.runs().forEach(run -> client.runs().remove(run.runId())));
  }
}
