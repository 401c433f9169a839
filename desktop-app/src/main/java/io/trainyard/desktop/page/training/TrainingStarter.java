package io.trainyard.desktop.page.training;

import io.trainyard.client.RunsClient;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.CloneRequest;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.shared.choice.LongRunQuestion;
import io.trainyard.desktop.shared.choice.ModelOption;
import io.trainyard.desktop.shared.choice.RunStarter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Submits trainings. Its calls block, so use it in background tasks. */
record TrainingStarter(PageContext context) {
  private static final Set<ErrorCode> REFUSALS =
      Set.of(ErrorCode.UNSUPPORTED_SHAPE, ErrorCode.INVALID_HYPERPARAMETER);

  /**
   * Submits a clone. If its parent or the dataset was deleted in the meantime, submits a normal
   * training on the dataset that has this name now. Returns the id of the run.
   */
  String submitClone(ModelType model, TaskRequest request, RunView parent, CloneRequest edits) {
    RunStarter starter = new RunStarter(context);
    try {

      return starter.vary(parent.runId(), edits).runId();
    } catch (TrainyardException e) {
      if (e.code() != ErrorCode.RUN_NOT_FOUND && e.code() != ErrorCode.DATASET_NOT_FOUND) {
        throw e;
      }
      return starter.submit(model, request);
    }
  }

  /**
   * Why the master would refuse the training. Empty if it would not, or if it cannot say; then the
   * submission decides.
   */
  Optional<TrainyardException> refusal(ModelType model, TaskRequest request) {
    try {
      runs().check(model, request);
      return Optional.empty();
    } catch (TrainyardException e) {
      return Optional.of(e).filter(failure -> REFUSALS.contains(failure.code()));
    }
  }

  /** Submits one run for each model, or none if one does not fit, and returns their ids. */
  List<String> submitAll(Map<ModelOption, TaskRequest> requests) {
    requests.forEach((model, request) ->
        refusal(model.type(), request)
            .ifPresent(refusal -> {
              throw refusal;
            }));
    Duration all =
        requests.entrySet().stream()
            .map(run -> new RunStarter(context).timeOf(run.getKey().type(), run.getValue()))
            .reduce(Duration.ZERO, Duration::plus);
    new LongRunQuestion(context).takesShorter(all, Optional.empty());
    List<String> ids = new ArrayList<>();
    requests.forEach((model, request) -> ids.add(runs().submit(model.type(), request).runId()));
    return ids;
  }

  private RunsClient runs() {
    return context.client().runs();
  }
}
