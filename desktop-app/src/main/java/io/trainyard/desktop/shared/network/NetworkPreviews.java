package io.trainyard.desktop.shared.network;

import io.trainyard.client.RunsClient;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.Problem;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.CloneRequest;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.NetworkPreview;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.task.BackgroundTask;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Asks the master for the network of settings that keep changing. At most one question is under
 * way, and an answer to earlier settings is dropped. Use it on the JavaFX thread.
 */
public final class NetworkPreviews {
  private sealed interface Question {
    NetworkPreview ask(RunsClient runs);
  }

  private record OfRun(ModelType model, TaskRequest request) implements Question {
    @Override
    public NetworkPreview ask(RunsClient runs) {
      return runs.preview(model, request);
    }
  }

  private record OfClone(String parentId, CloneRequest changes) implements Question {
    @Override
    public NetworkPreview ask(RunsClient runs) {
      return runs.previewClone(parentId, changes);
    }
  }

  private final PageContext context;
  private final Runnable onAnswer;
  private @Nullable Question wanted;
  private @Nullable Question answered;
  private @Nullable NetworkPreview answer;
  private boolean waiting;

  public NetworkPreviews(PageContext context, Runnable onAnswer) {
    this.context = context;
    this.onAnswer = onAnswer;
  }

  /** Asks about these settings, unless they are the last ones. */
  public void ask(ModelType model, TaskRequest request) {
    wanted = new OfRun(model, request);
    send();
  }

  public void askAboutClone(String parentId, CloneRequest changes) {
    wanted = new OfClone(parentId, changes);
    send();
  }

  /** Waits for no answer. The next question is sent even if it repeats the last one. */
  public void pause() {
    wanted = null;
    answered = null;
  }

  /** The answer to the present settings. A failed call is an answer with a problem. */
  public Optional<NetworkPreview> current() {
    return latest().filter(known -> wanted != null && wanted.equals(answered));
  }

  /** Like {@link #current}, but the previous answer stays until the next one has arrived. */
  public Optional<NetworkPreview> latest() {
    return Optional.ofNullable(answer);
  }

  private void send() {
    Question question = wanted;
    if (waiting || question == null || question.equals(answered)) {
      return;
    }
    waiting = true;
    context.start(
        BackgroundTask.unlisted(
                context.texts().get("layers.edit"),
                progress -> question.ask(context.client().runs()))
            .onSuccess(preview -> receive(question, preview))
            .onFailure(failure ->
                receive(question, NetworkPreview.refused(null, null, problemOf(failure)))));
  }

  private static Problem problemOf(Exception failure) {
    return failure instanceof TrainyardException known
        ? known.problem()
        : Problem.of(ErrorCode.INTERNAL, failure.toString());
  }

  private void receive(Question question, NetworkPreview preview) {
    waiting = false;
    if (question.equals(wanted)) {
      answered = question;
      answer = preview;
      onAnswer.run();
    } else {
      send();
    }
  }
}
