package io.trainyard.desktop.page.training;

import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.task.BackgroundTask;
import io.trainyard.desktop.text.FailureMessage;
import java.util.Optional;

/**
 * Asks the master whether it would accept the form's training, while the user types. At most one
 * question is under way. Use it on the JavaFX thread.
 */
final class MasterCheck {
  private record Question(ModelType model, TaskRequest request) {}

  private final PageContext context;
  private final NewTrainingViewModel form;
  private final Runnable onAnswer;
  private Optional<Question> wanted = Optional.empty();
  private Optional<Question> asked = Optional.empty();
  private Optional<TrainyardException> answer = Optional.empty();
  private boolean waiting;

  MasterCheck(PageContext context, NewTrainingViewModel form, Runnable onAnswer) {
    this.context = context;
    this.form = form;
    this.onAnswer = onAnswer;
  }

  /** Asks again if the settings have changed, and the form has the defaults of its dataset. */
  void update(boolean ready) {
    wanted =
        ready && context.isConnected() && form.firstError().isEmpty()
            ? Optional.of(new Question(form.model().get().type(), form.requests().request("check")))
            : Optional.empty();
    if (!waiting && !wanted.equals(asked)) {
      asked = wanted;
      answer = Optional.empty();
      asked.ifPresent(this::ask);
    }
  }

  /** Why the master refuses the present settings; empty until it has said so. */
  Optional<String> refusal() {
    return answer
        .filter(refusal -> wanted.equals(asked))
        .map(refusal -> FailureMessage.happened(context.texts(), refusal.problem()));
  }

  private void ask(Question question) {
    waiting = true;
    TrainingStarter starter = new TrainingStarter(context);
    context.start(
        BackgroundTask.unlisted(
                context.texts().get("training.settings"),
                progress -> starter.refusal(question.model(), question.request()))
            .onSuccess(this::answered)
            // The master checks the settings again when they are submitted.
            .onFailure(failure -> answered(Optional.empty())));
  }

  private void answered(Optional<TrainyardException> refusal) {
    answer = refusal;
    waiting = false;
    onAnswer.run();
  }
}
