package io.trainyard.desktop.page.training;

import io.trainyard.client.RunsClient;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.shared.choice.ModelOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Submits trainings. Its calls block, so use it in background tasks. */
record TrainingStarter(PageContext context) {
  private static final Set<ErrorCode> REFUSALS =
      Set.of(ErrorCode.UNSUPPORTED_SHAPE, ErrorCode.INVALID_HYPERPARAMETER);

  /**
   * Submits the training, as a clone if it has a parent run. If that run or its dataset was deleted
   * in the meantime, submits a normal training on the dataset that has this name now. Returns the
   * id of the run.
   */
  String submit(ModelType model, TaskRequest request, @Nullable RunView parent) {
    if (parent != null) {
      try {
        String parentDataset = context.snapshot().datasets().of(parent);
        return runs()
            .vary(parent.runId(), CloneRequestBuilder.of(parent, parentDataset, model, request))
            .runId();
      } catch (TrainyardException e) {
        if (e.code() != ErrorCode.RUN_NOT_FOUND && e.code() != ErrorCode.DATASET_NOT_FOUND) {
          throw e;
        }
      }
    }
    return runs().submit(model, request).runId();
  }

  /** Submits a training whose model the master chooses. Returns the id of the run. */
  String submit(TaskRequest request) {
    return runs().submit(request).runId();
  }

  /**
   * Why the master would refuse the training. Empty if it would not, or if it cannot say, as an
   * older master cannot: then the submission decides.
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
    requests.forEach(
        (model, request) ->
            refusal(model.type(), request)
                .ifPresent(
                    refusal -> {
                      throw refusal;
                    }));
    List<String> ids = new ArrayList<>();
    requests.forEach((model, request) -> ids.add(runs().submit(model.type(), request).runId()));
    return ids;
  }

  private RunsClient runs() {
    return context.client().runs();
  }
}
