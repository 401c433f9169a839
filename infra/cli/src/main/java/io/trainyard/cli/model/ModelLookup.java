package io.trainyard.cli.model;

import io.trainyard.cli.command.UsageException;
import io.trainyard.cli.run.RunLookup;
import io.trainyard.client.TrainyardClient;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.model.ModelView;
import io.trainyard.contract.run.RunView;
import java.util.List;
import java.util.Optional;

/**
 * Finds the model that a user names by {@code last} for their newest, a label, the first characters
 * of its id, or the id or name of its run.
 */
public final class ModelLookup {
  private ModelLookup() {}

  static ModelView find(TrainyardClient client, String reference) {
    List<ModelView> models = client.models().list().models();
    return findAmong(client, models, reference).orElseGet(() -> ofRun(client, models, reference));
  }

  /** Replaces {@code last}, which the REST API does not know, by the id of the newest model. */
  public static String withoutLast(TrainyardClient client, String reference) {
    return reference.equals(RunLookup.LAST) ? find(client, reference).id() : reference;
  }

  /** The id of the run that has trained the model or is still training it. */
  public static String runId(TrainyardClient client, String reference) {
    return findAmong(client, client.models().list().models(), reference)
        .map(ModelView::runId)
        .orElseGet(() -> RunLookup.find(client, reference).runId());
  }

  /** The model that has this label. */
  static ModelView labelled(TrainyardClient client, String label) {
    return withLabel(client.models().list().models(), label)
        .orElseThrow(() ->
            new TrainyardException(
                ErrorCode.MODEL_NOT_FOUND,
                "No model has the label \"" + Words.printable(label) + "\"."));
  }

  private static Optional<ModelView> findAmong(
      TrainyardClient client, List<ModelView> models, String reference) {
    if (reference.equals(RunLookup.LAST)) {
      return client.people().own(models, ModelView::submittedBy).stream().findFirst();
    }
    if (models.stream().anyMatch(model -> model.submittedBy() != null)
        || client.people().submitter() != null) {
      return askMaster(client, reference);
    }
    Optional<ModelView> labelled = withLabel(models, reference);
    if (labelled.isPresent()) {
      return labelled;
    }
    Optional<ModelView> named = withName(models, reference);
    if (named.isPresent()) {
      return named;
    }
    List<ModelView> fitting =
        models.stream().filter(model -> model.id().startsWith(reference)).toList();
    if (fitting.stream().map(ModelView::id).distinct().count() > 1) {
      throw new UsageException(
          "\"" + Words.printable(reference) + "\" matches several models; give more of the id.");
    }
    return fitting.stream().findFirst();
  }

  /** Only the master has the rule for names that several people use. */
  private static Optional<ModelView> askMaster(TrainyardClient client, String reference) {
    try {
      return Optional.of(client.models().find(reference));
    } catch (TrainyardException e) {
      if (e.code() != ErrorCode.MODEL_NOT_FOUND) {
        throw e;
      }
      return Optional.empty();
    }
  }

  private static Optional<ModelView> withLabel(List<ModelView> models, String label) {
    return models.stream().filter(model -> model.labels().contains(label)).findFirst();
  }

  /** The model whose run has this name; runs can share a name. */
  private static Optional<ModelView> withName(List<ModelView> models, String name) {
    List<ModelView> named = models.stream().filter(model -> name.equals(model.runName())).toList();
    if (named.size() > 1) {
      throw new UsageException(
          "%d models come from runs called \"%s\", such as %s and %s; use the id of one run."
              .formatted(
                  named.size(), Words.printable(name), named.get(0).runId(), named.get(1).runId()));
    }
    return named.stream().findFirst();
  }

  private static ModelView ofRun(TrainyardClient client, List<ModelView> models, String reference) {
    RunView run = RunLookup.find(client, reference);
    return models.stream()
        .filter(model -> model.runId().equals(run.runId()))
        .findFirst()
        .orElseThrow(() ->
            new TrainyardException(
                ErrorCode.MODEL_NOT_FOUND,
                "Run "
                    + run.runId()
                    + (run.script() == null
                        ? " is " + run.state().name() + " and has no model."
                        : " is that of a script; `trainyard files` downloads what it has saved.")));
  }
}
