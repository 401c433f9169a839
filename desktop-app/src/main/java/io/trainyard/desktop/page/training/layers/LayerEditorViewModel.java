package io.trainyard.desktop.page.training.layers;

import io.trainyard.contract.error.Problem;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.internal.layers.LayerFault;
import io.trainyard.contract.internal.layers.LayerPreset;
import io.trainyard.contract.internal.layers.LayerSpec;
import io.trainyard.contract.internal.layers.LayerText;
import io.trainyard.contract.internal.layers.LayerWords;
import io.trainyard.contract.model.LayerView;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.NetworkPreview;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.page.training.layers.LayerDraft.Edit;
import io.trainyard.desktop.shared.network.NetworkPreviews;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javafx.beans.property.ReadOnlyIntegerProperty;
import javafx.beans.property.ReadOnlyIntegerWrapper;
import org.jspecify.annotations.Nullable;

/**
 * The layers that a user edits, their history, and what the master says about them. Use it on the
 * JavaFX thread.
 */
public final class LayerEditorViewModel {
  /** A pasted text may be the option of a command line. */
  private static final Pattern OPTION = Pattern.compile("^\\s*--layers[= ]|[\"']");

  private static final Set<String> OF_PICTURES =
      Set.of("conv", "maxpool", "avgpool", "globalavgpool", "whiten", "flatten");

  private static final String DENSE_BLOCK = "(dense 128, relu, dense 128)";

  private final ModelType model;
  private final Function<String, TaskRequest> requests;
  private final NetworkPreviews usual;
  private final NetworkPreviews edited;
  private final Deque<Edit> undone = new ArrayDeque<>();
  private final Deque<Edit> history = new ArrayDeque<>();
  private final ReadOnlyIntegerWrapper changes = new ReadOnlyIntegerWrapper();
  private Edit now = new Edit(LayerDraft.EMPTY, -1);

  /** The field that the last change was typed into. Its further keystrokes are the same step. */
  private String typingIn = "";

  private @Nullable Problem unreadable;
  private @Nullable Problem mistyped;
  private LayerDraft described = LayerDraft.EMPTY;
  private @Nullable NetworkPreview network;

  /**
   * @param requests returns the form's request with a value of the hyperparameter {@code layers}
   * @param usualLayers its default
   * @param ownLayers its value if the user has set one
   */
  public LayerEditorViewModel(
      PageContext context,
      ModelType model,
      Function<String, TaskRequest> requests,
      String usualLayers,
      Optional<String> ownLayers) {
    this.model = model;
    this.requests = requests;
    usual = new NetworkPreviews(context, this::defaultArrived);
    edited = new NetworkPreviews(context, this::previewArrived);
    usual.ask(model, requests.apply(usualLayers));
    ownLayers.ifPresent(text -> show(atEnd(LayerDraft.parse(text))));
  }

  private static Edit atEnd(LayerDraft draft) {
    return new Edit(draft, draft.rows().size() - 1);
  }

  private void defaultArrived() {
    if (history.isEmpty() && draft().rows().isEmpty()) {
      defaultDraft().ifPresent(draft -> show(atEnd(draft)));
    }
    changed();
  }

  private Optional<LayerDraft> defaultDraft() {
    return usual
        .current()
        .map(NetworkPreview::layers)
        .filter(text -> !text.isEmpty())
        .map(LayerDraft::parse);
  }

  private void previewArrived() {
    NetworkPreview answer = edited.current().orElseThrow();
    if (!answer.table().isEmpty()) {
      network = answer;
      described = draft();
    }
    changed();
  }

  /** The number of changes so far, to listen to. */
  ReadOnlyIntegerProperty changes() {
    return changes.getReadOnlyProperty();
  }

  private void changed() {
    changes.set(changes.get() + 1);
  }

  ModelType model() {
    return model;
  }

  LayerDraft draft() {
    return now.draft();
  }

  /** The index of the selected row; -1 if there are no rows. */
  int selected() {
    return now.index();
  }

  void select(int index) {
    if (index >= 0 && index < draft().rows().size() && index != selected()) {
      now = new Edit(draft(), index);
      changed();
    }
  }

  /** The examples of the layers that networks of the model type can have. */
  List<LayerSpec> addable() {
    return LayerWords.EXAMPLES.stream()
        .map(example ->
            model == ModelType.CNN
                ? example
                : example.replace("(conv 32, relu, conv 32)", DENSE_BLOCK))
        .map(example -> LayerText.parse(example).get(0))
        .filter(layer -> model == ModelType.CNN || !OF_PICTURES.contains(layer.keyword()))
        .filter(layer -> model == ModelType.LSTM || !(layer instanceof LayerSpec.Lstm))
        .filter(layer -> model != ModelType.MLP || !(layer instanceof LayerSpec.GlobalPool))
        .toList();
  }

  List<LayerPreset> presets() {
    return model == ModelType.CNN ? List.of(LayerPreset.values()) : List.of();
  }

  void add(LayerSpec layer) {
    withAdded(layer).ifPresent(edit -> apply(edit, ""));
  }

  /** Empty if the layer fits nowhere, such as a second global pooling. */
  Optional<Edit> withAdded(LayerSpec layer) {
    return new LayerPlace(draft(), layer, model == ModelType.LSTM).addBelow(selected());
  }

  void duplicate(int index) {
    apply(draft().add(index, draft().span(index)), "");
  }

  void remove(int index) {
    apply(draft().remove(index), "");
  }

  void move(int index, boolean up) {
    if (draft().canMove(index, up)) {
      apply(draft().move(index, up), "");
    }
  }

  void set(int index, LayerValue value, double number) {
    apply(draft().set(index, value.with().apply(number)), index + value.key());
  }

  /** Gives a row, or all rows that have its activation, another one. */
  void replaceActivation(int index, LayerSpec.Activation other, boolean everywhere) {
    List<LayerDraft.Row> rows = draft().rows();
    LayerDraft changed = draft();
    for (int i = 0; i < rows.size(); i++) {
      if (i == index || (everywhere && rows.get(i).layer().equals(rows.get(index).layer()))) {
        changed = changed.set(i, other).draft();
      }
    }
    apply(new Edit(changed, index), "");
  }

  void use(LayerPreset preset) {
    apply(new Edit(LayerDraft.parse(preset.text()), 0), "");
  }

  /** Takes the layers of a text. If it cannot be read, the rows stay, but cannot be applied. */
  void type(String text) {
    try {
      apply(atEnd(LayerDraft.parse(OPTION.matcher(text).replaceAll(""))), LayerText.KEY);
    } catch (TrainyardException fault) {
      mistyped = fault.problem();
      changed();
    }
  }

  boolean canReset() {
    return defaultDraft().filter(draft -> mistyped != null || !draft.equals(draft())).isPresent();
  }

  void reset() {
    defaultDraft().ifPresent(draft -> apply(atEnd(draft), ""));
  }

  /** Whether the layers or their text differ from those that the editor began with. */
  boolean isEdited() {
    return mistyped != null || (!history.isEmpty() && !history.getLast().draft().equals(draft()));
  }

  boolean canUndo() {
    return mistyped != null || !history.isEmpty();
  }

  void undo() {
    if (mistyped != null) {
      show(now);
    } else {
      step(history, undone);
    }
  }

  boolean canRedo() {
    return !undone.isEmpty();
  }

  void redo() {
    step(undone, history);
  }

  private void step(Deque<Edit> from, Deque<Edit> to) {
    if (!from.isEmpty()) {
      typingIn = "";
      to.push(now);
      show(from.pop());
    }
  }

  private void apply(Edit edit, String field) {
    if (!edit.draft().equals(draft())) {
      if (field.isEmpty() || !field.equals(typingIn)) {
        history.push(now);
      }
      typingIn = field;
      undone.clear();
    }
    show(edit);
  }

  private void show(Edit edit) {
    now = edit;
    mistyped = null;
    unreadable = null;
    try {
      edited.ask(model, requests.apply(LayerText.canonical(LayerText.parse(draft().text()))));
    } catch (TrainyardException fault) {
      // No request can carry these layers, such as a value that is out of range.
      unreadable = draft().rows().isEmpty() ? null : fault.problem();
      edited.pause();
    }
    changed();
  }

  /** Why the text that the user has typed cannot be read. */
  Optional<Problem> textProblem() {
    return Optional.ofNullable(mistyped);
  }

  /** Why the rows cannot be trained or, while there are none, why the default is unknown. */
  Optional<Problem> problem() {
    NetworkPreviews source = draft().rows().isEmpty() ? usual : edited;
    return Optional.ofNullable(unreadable).or(() -> source.current().map(NetworkPreview::problem));
  }

  /** The index of the row that the problem is about; -1 if there is none. */
  int faultyRow() {
    return faultyLayer() <= draft().rows().size() ? faultyLayer() - 1 : -1;
  }

  /** Counts from 1, and may be the output layer, which has no row; 0 if there is none. */
  private int faultyLayer() {
    return problem()
        .map(Problem::codedReason)
        .map(why -> LayerFault.layerOf(why).orElse(0))
        .orElse(0);
  }

  /** The last network that the master has described. */
  Optional<NetworkPreview> lastNetwork() {
    return Optional.ofNullable(network);
  }

  /** The default network is submitted without layers, and its run then has other defaults. */
  Optional<Duration> expectedTime() {
    return (defaultDraft().filter(draft()::equals).isPresent() ? usual.current() : lastNetwork())
        .filter(known -> known.problem() == null)
        .map(known -> Duration.ofSeconds(known.expectedSeconds()));
  }

  /** The network of the present rows; empty while it is awaited, and if they do not fit. */
  Optional<NetworkPreview> network() {
    return edited.current().filter(answer -> !answer.table().isEmpty());
  }

  /**
   * What the master has said about a row: one layer, or a block with the layers of its shortcut.
   * The rows above a change keep it.
   */
  List<LayerView> figuresOf(int index) {
    List<LayerView> table = network == null ? List.of() : network.table();
    return table.stream()
        .filter(layer -> Objects.equals(layer.number(), index + 1) && !layer.shortcut())
        .filter(layer -> index < draft().sharedRows(described))
        .limit(1)
        .flatMap(own ->
            Stream.concat(
                Stream.of(own),
                table.stream().filter(it -> it.shortcut() && own.name().equals(it.block()))))
        .toList();
  }

  /** A problem of another setting does not prevent it; the form shows that one. */
  boolean canApply() {
    return mistyped == null && network().isPresent() && faultyLayer() == 0;
  }

  /** The value for the hyperparameter {@code layers}; empty for the default network. */
  String result() {
    return defaultDraft().filter(draft()::equals).isPresent()
        ? ""
        : LayerText.canonical(LayerText.parse(draft().text()));
  }
}
