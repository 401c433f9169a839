package io.trainyard.desktop.page.datasets.preview;

import io.trainyard.contract.dataset.ColumnPreview;
import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.dataset.StagedUpload;
import io.trainyard.contract.dataset.StoreAnswer;
import io.trainyard.contract.dataset.UploadChange;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.contract.dataset.UploadPreview;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.forecast.Horizon;
import io.trainyard.contract.run.RunNames;
import io.trainyard.desktop.shared.dataset.DatasetApi;
import io.trainyard.desktop.shared.dataset.DatasetEntry;
import io.trainyard.desktop.task.BackgroundTask;
import io.trainyard.desktop.task.Selection;
import io.trainyard.desktop.task.TaskRunner;
import io.trainyard.desktop.text.FailureMessage;
import io.trainyard.desktop.text.Translations;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;

/**
 * The preview of an upload and the changes that the user makes before saving it. Sends one request
 * at a time; a failed one leaves the preview as it is.
 */
public final class UploadPreviewViewModel {
  private final DatasetApi api;
  private final UploadRequests requests;
  private final Translations texts;
  private final UploadList datasets;
  private final ReadOnlyObjectWrapper<Optional<StagedUpload>> upload =
      new ReadOnlyObjectWrapper<>(Optional.empty());
  private final StringProperty name = new SimpleStringProperty("");
  private final ReadOnlyObjectWrapper<Optional<ControlError>> error =
      new ReadOnlyObjectWrapper<>(Optional.empty());
  private final ReadOnlyBooleanWrapper saving = new ReadOnlyBooleanWrapper(false);
  private final ReadOnlyBooleanWrapper undoable = new ReadOnlyBooleanWrapper(false);
  private final Deque<UploadOptions> earlier = new ArrayDeque<>();
  private UploadOptions options = UploadOptions.NONE;
  private boolean nameTyped;

  public UploadPreviewViewModel(
      DatasetApi api, TaskRunner tasks, Translations texts, UploadList datasets) {
    this.api = api;
    this.requests = new UploadRequests(tasks);
    this.texts = texts;
    this.datasets = datasets;
    name.addListener((o, before, now) -> nameTyped = true);
  }

  /** The list from which the user selected the upload. */
  public interface UploadList {
    /** Returns the selection, which changes when the user selects another entry. */
    Selection selection();

    /** Returns the options with which this window sent or changed an upload. */
    Optional<UploadOptions> optionsOf(String uploadId);

    /** Shows an upload as it was read with other options, and returns its entry. */
    DatasetEntry uploadChanged(StagedUpload upload, UploadOptions options);

    /** Lists and selects the dataset that an upload has become. */
    void uploadSaved(String uploadId, String datasetId);

    /** Lists the dataset that an upload has become, and keeps the selection. */
    void uploadGone(String uploadId);
  }

  public enum Control {
    NAME,
    COLUMN,
    SAVE
  }

  /** An error to show beside a control. The column is empty unless the control is a column. */
  public record ControlError(Control control, String column, String text) {
    public boolean isAt(ColumnPreview other) {
      return control == Control.COLUMN && column.equals(other.name());
    }
  }

  public ReadOnlyObjectProperty<Optional<StagedUpload>> upload() {
    return upload.getReadOnlyProperty();
  }

  /** The name of the future dataset as the user types it. */
  public StringProperty name() {
    return name;
  }

  public ReadOnlyObjectProperty<Optional<ControlError>> error() {
    return error.getReadOnlyProperty();
  }

  /** Whether a request is running. Changes and saving wait for it. */
  public ReadOnlyBooleanProperty busy() {
    return requests.busy();
  }

  public ReadOnlyBooleanProperty saving() {
    return saving.getReadOnlyProperty();
  }

  public ReadOnlyBooleanProperty undoable() {
    return undoable.getReadOnlyProperty();
  }

  /** Shows an upload. If it is the same one as before, the user's input stays. */
  public void show(StagedUpload next) {
    if (!isShown(next)) {
      name.set(next.name());
      nameTyped = false;
      error.set(Optional.empty());
      earlier.clear();
      undoable.set(false);
      options = datasets.optionsOf(next.id()).orElseGet(() -> ColumnChoice.of(next.preview()));
    }
    upload.set(Optional.of(next));
  }

  public void use(ColumnPreview column, ColumnRole use) {
    if (ColumnRole.of(column) != use) {
      change(column.name(), preview -> ColumnChoice.with(options, preview, column.name(), use));
    }
  }

  /** Makes a column the label. */
  public void predict(String column) {
    change("", preview -> ColumnChoice.with(options, preview, column, ColumnRole.CLASS));
  }

  /** Reads the label as classes or as a number. */
  public void predict(LabelKind kind) {
    change("", preview -> ColumnChoice.predicting(ForecastChoice.without(options), preview, kind));
  }

  /** Predicts the next values of the label. */
  public void forecast(int steps) {
    whileShown(now -> {
      Horizon horizon = now.preview().horizon();
      // Enter and leaving the field both ask for the steps.
      if (horizon == null || horizon.steps() != steps) {
        change(now, "", ForecastChoice.with(options, now.preview(), steps));
      }
    });
  }

  /** Forecasts the number of rows. */
  public void count(int steps) {
    change("", preview -> ForecastChoice.counting(options, preview, steps));
  }

  /** The value of an option that the user has set; empty if there is none. */
  public String option(String field) {
    return options.fields().getOrDefault(field, "");
  }

  /** Sets an option that says how rows become series; an empty value leaves it to the master. */
  public void read(String field, String value) {
    change("", preview -> ForecastChoice.reading(options, preview, field, value));
  }

  /** Reads the text files in another encoding. */
  public void readAs(String encoding) {
    change("", preview -> WarningRemedy.with(options, "encoding", encoding));
  }

  public void apply(WarningRemedy remedy) {
    change("", preview -> remedy.change().apply(options));
  }

  /** An error stands at the column, or below the name if the column is empty. */
  private void change(String column, Function<UploadPreview, UploadOptions> next) {
    whileShown(now -> change(now, column, next.apply(now.preview())));
  }

  private void change(StagedUpload now, String column, UploadOptions next) {
    UploadOptions before = options;
    readAgain(now, next, column, () -> earlier.push(before));
  }

  public void undo() {
    whileShown(now -> {
      if (!earlier.isEmpty()) {
        readAgain(now, earlier.element(), "", earlier::poll);
      }
    });
  }

  /** A change starts from the options, which are those of the shown upload. */
  private void whileShown(Consumer<StagedUpload> action) {
    upload
        .get()
        .ifPresent(asked ->
            requests.inTurn(
                asked,
                now -> {
                  if (isShown(now)) {
                    action.accept(now);
                  } else {
                    requests.giveUp(now);
                  }
                }));
  }

  private void readAgain(StagedUpload now, UploadOptions next, String column, Runnable onSuccess) {
    error.set(Optional.empty());
    requests.start(
        now,
        BackgroundTask.of(
                texts.get("datasets.readAgain", now.name()),
                progress -> api.change(now.id(), new UploadChange(null, next.fields())))
            .onSuccess(changed -> {
              if (isShown(now)) {
                options = next;
                onSuccess.run();
                undoable.set(!earlier.isEmpty());
                upload.set(Optional.of(changed));
              }
              requests.changed(changed);
              datasets.uploadChanged(changed, next);
            })
            .onFailure(failure ->
                fail(now, column.isEmpty() ? Control.SAVE : Control.COLUMN, column, failure)));
  }

  /** Saves the upload as a dataset with the typed name, without its faulty items. */
  public void save() {
    save(saved -> {});
  }

  /** Saves the upload, and then passes on the name of the dataset. */
  public void save(Consumer<String> next) {
    String wanted = name.get().strip();
    boolean typed = nameTyped;
    BooleanSupplier selected = datasets.selection().unchanged();
    BiConsumer<StagedUpload, StoreAnswer> saved =
        (now, answer) -> {
          requests.giveUp(now);
          next.accept(answer.reference());
          if (selected.getAsBoolean()) {
            datasets.uploadSaved(now.id(), answer.id());
          } else {
            datasets.uploadGone(now.id());
          }
        };
    upload.get().ifPresent(asked -> requests.inTurn(asked, now -> save(now, wanted, typed, saved)));
  }

  private void save(
      StagedUpload now, String wanted, boolean typed, BiConsumer<StagedUpload, StoreAnswer> saved) {
    error.set(Optional.empty());
    saving.set(true);
    requests
        .start(
            now,
            BackgroundTask.of(
                    texts.get("datasets.publish", wanted),
                    progress -> typed ? saveAs(now, wanted) : saveUnderFreeName(now, wanted))
                .onSuccess(answer -> saved.accept(now, answer))
                .onFailure(failure -> fail(now, controlOf(failure), "", failure)))
        .onEnd(() -> saving.set(false));
  }

  /** Finds a free name, so that the same file with another label needs no new name typed. */
  private StoreAnswer saveUnderFreeName(StagedUpload now, String wanted) {
    try {
      return saveAs(now, wanted);
    } catch (TrainyardException e) {
      if (e.code() != ErrorCode.NAME_TAKEN) {
        throw e;
      }
      Stream<String> taken =
          api.list().datasets().stream().flatMap(dataset -> dataset.allNames().stream());
      return saveAs(now, RunNames.ofClone(wanted, taken));
    }
  }

  private StoreAnswer saveAs(StagedUpload now, String wanted) {
    // A save that failed may have renamed the upload already.
    api.change(now.id(), new UploadChange(wanted, null));
    return api.publish(now.id(), now.preview().faults() > 0);
  }

  private static Control controlOf(Exception failure) {
    boolean ofName =
        failure instanceof TrainyardException known
            && (known.code() == ErrorCode.NAME_TAKEN || "name".equals(known.problem().field()));
    return ofName ? Control.NAME : Control.SAVE;
  }

  private void fail(StagedUpload now, Control control, String column, Exception failure) {
    if (isShown(now)) {
      String text = FailureMessage.of(texts, failure).happened();
      error.set(Optional.of(new ControlError(control, column, text)));
    }
  }

  private boolean isShown(StagedUpload now) {
    return upload.get().filter(shown -> shown.id().equals(now.id())).isPresent();
  }
}
