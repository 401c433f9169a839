package io.trainyard.desktop.page.datasets;

import io.trainyard.client.DatasetFiles;
import io.trainyard.client.NewDataset;
import io.trainyard.contract.dataset.DatasetList;
import io.trainyard.contract.dataset.SampleList;
import io.trainyard.contract.dataset.StagedUpload;
import io.trainyard.contract.dataset.UploadList;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.team.Person;
import io.trainyard.desktop.cluster.ClusterSnapshot;
import io.trainyard.desktop.page.datasets.preview.UploadPreviewViewModel;
import io.trainyard.desktop.page.datasets.preview.WarningRemedy;
import io.trainyard.desktop.shared.dataset.DatasetApi;
import io.trainyard.desktop.shared.dataset.DatasetEntry;
import io.trainyard.desktop.task.BackgroundTask;
import io.trainyard.desktop.task.BlockingWork;
import io.trainyard.desktop.task.CoalescingRequest;
import io.trainyard.desktop.task.RunningTask;
import io.trainyard.desktop.task.Selection;
import io.trainyard.desktop.task.TaskProgressReporter;
import io.trainyard.desktop.task.TaskRunner;
import io.trainyard.desktop.text.Translations;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import org.jspecify.annotations.Nullable;

/** The stored datasets, the uploads and the selected entry. */
public final class DatasetsViewModel implements UploadPreviewViewModel.UploadList {
  private final DatasetApi api;
  private final TaskRunner tasks;
  private final Translations texts;
  private final BiConsumer<String, Exception> failureListener;
  private final ReadOnlyObjectWrapper<List<DatasetEntry>> entries =
      new ReadOnlyObjectWrapper<>(List.of());
  private final ReadOnlyObjectWrapper<Optional<DatasetEntry>> selected =
      new ReadOnlyObjectWrapper<>(Optional.empty());
  private final ReadOnlyObjectWrapper<Optional<SampleList>> samples =
      new ReadOnlyObjectWrapper<>(Optional.empty());

  private final ReadOnlyBooleanWrapper loaded = new ReadOnlyBooleanWrapper(false);
  private final List<DatasetEntry.Uploading> uploading = new ArrayList<>();
  private final List<DatasetEntry.Failed> failed = new ArrayList<>();
  private final Map<String, UploadOptions> options = new HashMap<>();
  private final CoalescingRequest<DatasetListing> listingQuery;
  private DatasetList stored = new DatasetList(List.of(), List.of(), null);
  private UploadList stagedUploads = new UploadList(List.of());
  private final Selection selection = new Selection();
  private @Nullable String savedId;
  private Person me = ClusterSnapshot.HOST.person();
  private boolean onlyMine;

  /** {@code failureListener} receives the title and the cause of each failed action. */
  public DatasetsViewModel(
      DatasetApi api,
      TaskRunner tasks,
      Translations texts,
      BiConsumer<String, Exception> failureListener) {
    this.api = api;
    this.tasks = tasks;
    this.texts = texts;
    this.failureListener = failureListener;
    this.listingQuery =
        new CoalescingRequest<>(
            tasks,
            BackgroundTask.unlisted(
                    texts.get("datasets.asking"),
                    progress -> new DatasetListing(api.list(), api.uploads()))
                .onSuccess(this::listingLoaded)
                // Keeps the last known state; a banner reports a lost connection.
                .onFailure(failure -> {}));
  }

  /** Failed, running and unsaved uploads, then datasets; newest first. */
  ReadOnlyObjectProperty<List<DatasetEntry>> entries() {
    return entries.getReadOnlyProperty();
  }

  ReadOnlyObjectProperty<Optional<DatasetEntry>> selected() {
    return selected.getReadOnlyProperty();
  }

  /** Sample items of the selected dataset, once loaded. */
  ReadOnlyObjectProperty<Optional<SampleList>> samples() {
    return samples.getReadOnlyProperty();
  }

  ReadOnlyBooleanProperty loaded() {
    return loaded.getReadOnlyProperty();
  }

  private record DatasetListing(DatasetList stored, UploadList waiting) {}

  /** Reloads the datasets, unless a reload is already running. */
  void refresh() {
    listingQuery.request();
  }

  /** Reloads after a change and discards any answer that is older than the change. */
  private void reload() {
    listingQuery.invalidate();
    listingQuery.request();
  }

  private void listingLoaded(DatasetListing listing) {
    stored = listing.stored();
    stagedUploads = listing.waiting();
    loaded.set(true);

    updateEntries();
  }

  /** Unsaved uploads of other people are never listed, because only their owners can save them. */
  void filter(Person user, boolean onlyOwn) {
    me = user;
    onlyMine = onlyOwn;
    updateEntries();
  }

  private void updateEntries() {
    List<DatasetEntry> all = new ArrayList<>(failed);
    all.addAll(uploading);
    stored.storing().stream()
        .filter(storing -> !isListed(storing.name()))
        .map(DatasetEntry.BeingStored::new)
        .forEach(all::add);
    stagedUploads.uploads().stream()
        .filter(upload -> me.owns(upload.submittedBy()))
        .forEach(upload -> all.add(new DatasetEntry.Staged(upload)));
    stored.datasets().stream()
        .filter(view -> !onlyMine || me.owns(view.submittedBy()))
        .forEach(view -> all.add(new DatasetEntry.Stored(view)));

    entries.set(List.copyOf(all));
    if (selectSaved(all)) {
      return;
    }
    Optional<DatasetEntry> still =
        selected
            .get()
            .flatMap(old -> all.stream().filter(e -> e.key().equals(old.key())).findFirst());
    if (still.isPresent()) {
      selected.set(still);
    } else {
      show(
          all.stream()
              .filter(e -> !(e instanceof DatasetEntry.BeingStored))
              .findFirst()
              .orElse(null));
    }
  }

  /** The master also reports an upload as being stored while it reads or saves it. */
  private boolean isListed(String name) {
    return uploading.stream()
            .anyMatch(
                mine -> mine.name().equals(name) || name.endsWith(Person.SEPARATOR + mine.name()))
        || stagedUploads.uploads().stream().anyMatch(upload -> upload.name().equals(name))
        || stored.datasets().stream().anyMatch(dataset -> dataset.hasName(name));
  }

  /** Selects the dataset that was just saved, as soon as it is listed. */
  private boolean selectSaved(List<DatasetEntry> all) {
    Optional<DatasetEntry> saved =
        all.stream().filter(entry -> entry.key().equals("dataset " + savedId)).findFirst();
    if (saved.isPresent()) {
      savedId = null;
      show(saved.get());
    }
    return saved.isPresent();
  }

  @Override
  public Selection selection() {
    return selection;
  }

  void select(DatasetEntry entry) {
    if (!isSelected(entry)) {
      selection.changed();
      savedId = null;
    }
    show(entry);
  }

  private void show(@Nullable DatasetEntry entry) {
    samples.set(Optional.empty());

    selected.set(Optional.ofNullable(entry));
    if (entry instanceof DatasetEntry.Stored dataset) {
      loadSamples(dataset);
    }
  }

  private void loadSamples(DatasetEntry.Stored dataset) {
    tasks.start(
        BackgroundTask.unlisted(
                texts.get("datasets.samples"), progress -> api.samples(dataset.view()))
            .onSuccess(answer -> {
              if (isSelected(dataset)) {
                samples.set(Optional.of(answer));
              }
            })
            .onFailure(failure -> failureListener.accept(texts.get("datasets.samples"), failure)));
  }

  private boolean isSelected(DatasetEntry entry) {
    return selected.get().filter(now -> now.key().equals(entry.key())).isPresent();
  }

  /** Uploads files or folders for a preview. Lists those that are refused, with the reason. */
  void upload(List<Path> files, UnaryOperator<NewDataset> withOptions) {
    List<NewDataset> datasets;
    try {
      datasets = DatasetFiles.of(files).stream().map(withOptions).toList();
    } catch (TrainyardException e) {
      select(listFailed(String.valueOf(files.get(0).getFileName()), e, null));
      return;
    }
    datasets.forEach(this::startUpload);
  }

  private void startUpload(NewDataset dataset) {
    String what = texts.get("datasets.upload", dataset.name());
    // The outcome takes the place of the upload, but not of an entry that was selected meanwhile.
    AtomicBoolean watched = new AtomicBoolean();
    Consumer<DatasetEntry> follow =
        outcome -> {
          if (watched.get()) {
            show(outcome);
          }
        };
    RunningTask task =
        tasks.start(
            BackgroundTask.of(
                    what,
                    progress ->
                        api.stage(dataset, (done, of) -> reportProgress(progress, done, of)))
                .onSuccess(staged -> follow.accept(uploadChanged(staged, dataset.options())))
                .onFailure(failure -> follow.accept(listFailed(dataset.name(), failure, dataset))));
    DatasetEntry.Uploading entry = new DatasetEntry.Uploading(dataset.name(), task);
    failed.removeIf(old -> old.name().equals(dataset.name()));
    uploading.add(0, entry);
    updateEntries();
    select(entry);
    task.onEnd(() -> {
      watched.set(isSelected(entry));
      uploading.remove(entry);
      updateEntries();
    });
  }

  private void reportProgress(TaskProgressReporter progress, long done, long total) {
    if (done < total) {
      double fraction = (double) done / total;
      progress.report(fraction, texts.get("datasets.sent", texts.formats().percent(fraction)));
    } else {
      progress.report(TaskProgressReporter.UNKNOWN, texts.get("datasets.checked"));
    }
  }

  private DatasetEntry listFailed(String name, Exception failure, @Nullable NewDataset dataset) {
    DatasetEntry.Failed entry = new DatasetEntry.Failed(name, failure, dataset);
    dismiss(entry);
    failed.add(0, entry);
    updateEntries();
    return entry;
  }

  /** Uploads a table again whose class column was not clear. */
  void selectClass(DatasetEntry.Failed entry, String column) {
    uploadAgain(entry, "label", column);
  }

  void uploadAgain(DatasetEntry.Failed entry, String option, String value) {
    NewDataset dataset = entry.dataset();
    if (dataset != null) {
      startUpload(dataset.with(WarningRemedy.with(dataset.options(), option, value)));
    }
  }

  void dismiss(DatasetEntry.Failed entry) {
    failed.removeIf(old -> old.name().equals(entry.name()));
    updateEntries();
  }

  @Override
  public Optional<UploadOptions> optionsOf(String uploadId) {
    return Optional.ofNullable(options.get(uploadId));
  }

  @Override
  public DatasetEntry uploadChanged(StagedUpload staged, UploadOptions readWith) {
    options.put(staged.id(), readWith);
    listingQuery.invalidate();
    List<StagedUpload> all = new ArrayList<>(List.of(staged));
    stagedUploads.uploads().stream().filter(u -> !u.id().equals(staged.id())).forEach(all::add);
    stagedUploads = new UploadList(all);
    updateEntries();
    return new DatasetEntry.Staged(staged);
  }

  @Override
  public void uploadSaved(String uploadId, String datasetId) {
    savedId = datasetId;
    selected.set(Optional.empty());
    uploadGone(uploadId);
  }

  @Override
  public void uploadGone(String uploadId) {
    stagedUploads =
        new UploadList(
            stagedUploads.uploads().stream()
                .filter(staged -> !staged.id().equals(uploadId))
                .toList());
    reload();
  }

  void discard(DatasetEntry.Staged entry) {
    String what = texts.get("datasets.discard", entry.name());
    runAndReload(what, () -> api.discard(entry.upload().id()));
  }

  /** Deletes a dataset. Fails and names the run if a run still uses it. */
  void remove(String name, String reference) {
    runAndReload(texts.get("datasets.remove", name), () -> api.remove(reference));
  }

  private void runAndReload(String what, BlockingWork.Command call) {
    tasks.start(
        BackgroundTask.unlisted(what, BlockingWork.of(call))
            .onSuccess(done -> reload())
            .onFailure(failure -> failureListener.accept(what, failure)));
  }
}
