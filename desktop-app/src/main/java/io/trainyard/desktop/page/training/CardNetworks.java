package io.trainyard.desktop.page.training;

import io.trainyard.contract.cluster.ClusterView;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.internal.layers.LayerText;
import io.trainyard.contract.internal.text.TimeText;
import io.trainyard.contract.run.CloneRequest;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.NetworkPreview;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.page.training.layers.LayerEditorDialog;
import io.trainyard.desktop.page.training.layers.LayerEditorViewModel;
import io.trainyard.desktop.shared.choice.ModelOption;
import io.trainyard.desktop.shared.network.NetworkPreviews;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javafx.beans.property.StringProperty;
import javafx.scene.Node;
import org.jspecify.annotations.Nullable;

/** The networks of the form's models, as the master describes them, and their editors. */
final class CardNetworks {
  private final PageContext context;
  private final NewTrainingViewModel form;
  private final Runnable onAnswer;
  private final Map<ModelOption, NetworkPreviews> previews = new HashMap<>();
  private final NetworkPreviews ofClone;

  /** The selected model with Quick, Standard and Best. */
  private final Map<String, NetworkPreviews> ofTimes = new HashMap<>();

  private long freeWorkers;

  CardNetworks(PageContext context, NewTrainingViewModel form, Runnable onAnswer) {
    this.context = context;
    this.form = form;
    this.onAnswer = onAnswer;
    this.ofClone = new NetworkPreviews(context, onAnswer);
    form.dataset().addListener((o, before, now) -> previews.clear());
    form.dataset().addListener((o, before, now) -> ofTimes.clear());
  }

  /** Asks about each model whose settings have changed, once the form has its defaults. */
  void update(boolean ready) {
    forgetIfWorkersChanged();
    boolean valid = ready && context.isConnected() && form.firstError().isEmpty();
    updateClone(valid);
    for (ModelOption model : ModelOption.all()) {
      NetworkPreviews preview =
          previews.computeIfAbsent(model, any -> new NetworkPreviews(context, onAnswer));
      if (ready && context.isConnected() && canTrain(model)) {
        preview.ask(model.type(), request(model, settingsOf(model)));
        preview
            .current()
            .map(NetworkPreview::hyperparameters)
            .ifPresent(answer -> form.fitDefaults(model, answer));
      } else {
        preview.pause();
      }
    }
    if (valid && form.additional().offersTime(form.model().get())) {
      TimeChoice.WORDS.forEach(this::askAboutTime);
    }
  }

  private void askAboutTime(String time) {
    NetworkPreviews preview =
        ofTimes.computeIfAbsent(time, any -> new NetworkPreviews(context, onAnswer));
    ModelOption model = form.model().get();
    // Standard is what the form has while it asks for no time.
    boolean asShown = time.equals(TimeText.STANDARD) && !form.additional().isTimed(model);
    CloneEdits clone = form.cloneEdits().orElse(null);
    if (clone == null) {
      TaskRequest request = request(model, form.additional().stated(model));
      preview.ask(model.type(), asShown ? request : request.withTime(time));
    } else {
      CloneRequest edits = clone.request(context.snapshot().datasets().of(clone.parent()), null);
      preview.askAboutClone(clone.parent().runId(), asShown ? edits : edits.withTime(time));
    }
  }

  /** The run that one of {@link TimeChoice#WORDS} gives; empty if the master would refuse it. */
  Optional<NetworkPreview> withTime(String time) {
    return Optional.ofNullable(ofTimes.get(time))
        .flatMap(NetworkPreviews::latest)
        .filter(preview -> preview.problem() == null);
  }

  /** The time and the default epochs depend on the computers that can help. */
  private void forgetIfWorkersChanged() {
    ClusterView cluster = context.snapshot().cluster();
    long free =
        cluster == null
            ? 0
            : cluster.workers().stream()
                .filter(one -> one.isUp() && one.freeSlots() > 0 && one.helpedRunId() == null)
                .count();
    if (free != freeWorkers) {
      freeWorkers = free;
      previews.values().forEach(NetworkPreviews::pause);
      ofTimes.values().forEach(NetworkPreviews::pause);
      ofClone.pause();
    }
  }

  private void updateClone(boolean ready) {
    CloneEdits clone = form.cloneEdits().filter(any -> ready).orElse(null);
    if (clone == null) {
      ofClone.pause();
      return;
    }
    RunView parent = clone.parent();
    ofClone.askAboutClone(
        parent.runId(), clone.request(context.snapshot().datasets().of(parent), null));
    ofClone.current().map(NetworkPreview::hyperparameters).ifPresent(clone::follow);
  }

  private boolean canTrain(ModelOption model) {
    return form.offers(model) && form.unsuitableReason(model).isEmpty();
  }

  /** Empty if the master has described no network. */
  Optional<NetworkPreview> of(ModelOption model) {
    // What Quick and Best mean for a clone depends on what its parent has stated.
    boolean cloned = form.parent().isPresent() && model.equals(form.model().get());
    return Optional.ofNullable(
            cloned && form.additional().isTimed(model) ? ofClone : previews.get(model))
        .flatMap(NetworkPreviews::latest)
        .filter(preview -> canTrain(model) && !preview.table().isEmpty());
  }

  Optional<Duration> timeOf(ModelOption model) {
    return of(model)
        .filter(preview -> preview.problem() == null)
        .map(preview -> Duration.ofSeconds(preview.expectedSeconds()));
  }

  /** Opens the editor. It selects the model, whose epochs the expected time needs. */
  void edit(ModelOption model, Node over) {
    form.choose(model);
    AdditionalSettings settings = form.additional();
    String usual = settings.usual(HyperparameterCatalog.LAYERS, model);
    LayerEditorViewModel editor =
        new LayerEditorViewModel(
            context,
            model.type(),
            layers -> request(model, settingsWith(model, layers)),
            usual,
            ownLayers(model));
    new LayerEditorDialog(context.texts(), editor, model.pretrained())
        .show(over, settings.typed(HyperparameterCatalog.LAYERS, model)::set);
  }

  /** The layers that the user has set in place of the model's default. */
  Optional<String> ownLayers(ModelOption model) {
    return Optional.ofNullable(form.additional().changed(model).get(LayerText.KEY))
        .map(String::valueOf)
        .filter(layers -> !layers.equals(LayerText.AUTO));
  }

  /** A clone's default layers are stated, too, because the dataset's may be others. */
  private Map<String, Object> settingsOf(ModelOption model) {
    if (form.parent().isEmpty() && form.additional().isTimed(model)) {
      return form.additional().stated(model);
    }
    return form.additional().fineTunes(model)
        ? form.additional().request(model)
        : settingsWith(model, form.additional().value(HyperparameterCatalog.LAYERS, model));
  }

  /** Units and filters count only without own layers, also if the form hides them just now. */
  private Map<String, Object> settingsWith(ModelOption model, String layers) {
    Map<String, Object> settings = new HashMap<>(form.additional().request(model));
    settings.put(LayerText.KEY, layers);
    for (var sizes : List.of(HyperparameterCatalog.UNITS, HyperparameterCatalog.FILTERS)) {
      settings.remove(sizes.key());
      if (layers.equals(LayerText.AUTO) && model.has(sizes)) {
        settings.put(sizes.key(), form.additional().value(sizes, model));
      }
    }
    return settings;
  }

  /** Has only what changes the network or its time. The basic fields are the selected model's. */
  private TaskRequest request(ModelOption model, Map<String, Object> settings) {
    Map<String, Object> additional = new HashMap<>(settings);
    // The answer then has the defaults that suit the other settings.
    form.options().dependent().forEach(additional::remove);
    boolean typed =
        model.equals(form.model().get()) && form.epochsError().or(form::batchError).isEmpty();
    DatasetView stored = form.options().dataset();
    return new TaskRequest(
        stored == null ? form.dataset().get() : stored.id(),
        typed ? stated(form.epochs()) : null,
        typed ? stated(form.batchSize()) : null,
        null,
        null,
        null,
        null,
        null,
        null,
        additional);
  }

  /** The master fills in the unedited fields of a new run, but a clone has them from its parent. */
  private @Nullable Integer stated(StringProperty field) {
    return form.parent().isEmpty()
        ? form.basic().edited(field)
        : Integer.valueOf((int) BasicSettings.whole(field));
  }
}
