package io.trainyard.desktop.page.training;

import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.Hyperparameters;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.desktop.shared.choice.ModelOption;
import io.trainyard.desktop.text.LocalFormats;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Turns the form into requests. Use it only while the form has no error. */
record TrainingRequests(NewTrainingViewModel form) {
  /** Returns the request to submit. A name that the user has typed replaces the suggested one. */
  TaskRequest request(String suggestedName) {
    String typed = form.name().get().strip();
    return request(form.model().get(), typed.isEmpty() ? suggestedName : typed, form.tagList());
  }

  /** A request for a model of a race: the same input, but its own default learning rate. */
  TaskRequest raceRequest(ModelOption model, String name, String raceTag) {
    List<String> tags = new ArrayList<>(form.tagList());
    tags.add(raceTag);
    return request(model, name, tags);
  }

  private TaskRequest request(ModelOption model, String name, List<String> tags) {
    ModelOption selected = form.model().get();
    Hyperparameters usual = form.defaultsOf(model);
    Double rate = model.equals(selected) ? LocalFormats.parse(form.learningRate().get()) : null;
    Map<String, Object> additional = form.additional().request(model);
    // Epochs and batches are not shared across the use of an encoder.
    boolean alike = model.pretrained() == selected.pretrained();
    Integer epochs = alike ? (int) BasicSettings.whole(form.epochs()) : usual.epochs();
    Integer batch = alike ? (int) BasicSettings.whole(form.batchSize()) : usual.batchSize();
    if (form.parent().isEmpty()
        && (form.hasPreview(model)
            || form.additional().isTimed(model)
            || form.additional().changed(model).isEmpty())) {
      // The master chooses the same, and again for a clone on other data.
      epochs = ifChanged(usual.epochs(), epochs);
      batch = ifChanged(usual.batchSize(), batch);
    }
    if (form.parent().isEmpty()) {
      // The defaults that the form shows may still be those for its previous input.
      rate = ifChanged(usual.learningRate(), rate);
      form.options().dependent().forEach(additional::remove);
      additional.putAll(form.additional().changed(model));
    }
    TaskRequest request =
        new TaskRequest(
            form.dataset().get().strip(),
            epochs,
            batch,
            rate,
            BasicSettings.whole(form.seed()),
            null,
            name,
            tags,
            null,
            additional);
    return form.parent().isEmpty() && form.additional().isTimed(model)
        ? withTime(request, model, form.additional().value(HyperparameterCatalog.TIME, model))
        : request;
  }

  /** Leaves out the defaults that the form shows, so that the master fits them to the time. */
  TaskRequest withTime(TaskRequest request, ModelOption model, String time) {
    return request.withAdditional(form.additional().stated(model)).withTime(time);
  }

  /** Whether the master is to choose the encoder, so that the run records why it was chosen. */
  boolean leavesModelOpen() {
    return (form.model().get().pretrained() || form.usesTabularRecipe())
        && form.choice().isPresent();
  }

  /**
   * Like {@link #request}, but only with what the user has changed: without weights, the master
   * chooses another model, which the defaults of this one would not suit.
   */
  TaskRequest openRequest(String suggestedName) {
    TaskRequest all = request(suggestedName);
    Hyperparameters usual = form.defaultsOf(form.model().get());
    return new TaskRequest(
        all.dataset(),
        ifChanged(usual.epochs(), all.epochs()),
        ifChanged(usual.batchSize(), all.batchSize()),
        all.learningRate(),
        all.seed(),
        null,
        all.name(),
        all.tags(),
        null,
        form.additional().changed(form.model().get()));
  }

  static <T> @Nullable T ifChanged(T before, @Nullable T after) {
    return Objects.equals(before, after) ? null : after;
  }
}
