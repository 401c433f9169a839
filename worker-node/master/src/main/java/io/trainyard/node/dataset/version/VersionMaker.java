package io.trainyard.node.dataset.version;

import static io.trainyard.node.dataset.stored.VersionErrors.refused;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.VersionChanges;
import io.trainyard.contract.dataset.VersionInfo;
import io.trainyard.contract.dataset.VersionRequest;
import io.trainyard.node.dataset.DatasetPacker.PackedDataset;
import io.trainyard.node.dataset.ParallelChunkWriter;
import io.trainyard.node.dataset.stored.ChangeRules;
import io.trainyard.node.dataset.stored.DatasetDetails;
import io.trainyard.node.dataset.stored.NoteCodes;
import io.trainyard.node.dataset.stored.StoredItems;
import io.trainyard.node.dataset.stored.VersionChain;
import io.trainyard.node.dataset.stored.VersionErrors;
import io.trainyard.node.service.UploadedFile;
import io.trainyard.store.blob.Checksums;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Applies a request to a version of a dataset. The result is not visible until it is published.
 * Blocking.
 *
 * @param manifests by the ids of their datasets
 */
public record VersionMaker(
    Function<String, DatasetManifest> manifests, Function<String, byte[]> blobs) {
  private static final int MAX_NOTE = 500;
  private static final Set<ImportNote> ABOUT_CLASSES =
      EnumSet.of(
          ImportNote.CLASSES_ONLY_TESTED,
          ImportNote.CLASS_WITH_ONE_ITEM,
          ImportNote.CLASSES_WITH_ONE_ITEM,
          ImportNote.RARE_CLASS,
          ImportNote.RARE_CLASSES,
          ImportNote.SIMILAR_CLASSES,
          ImportNote.EQUAL_ITEMS_OTHER_CLASS);

  private static final Set<ImportNote> ABOUT_TEST_ITEMS =
      EnumSet.of(
          ImportNote.EQUAL_ITEMS_TESTED,
          ImportNote.NEAR_COPIES_TESTED,
          ImportNote.IDS_TESTED,
          ImportNote.SPEAKERS_TESTED,
          ImportNote.PERSONS_TESTED);

  public record Made(PackedDataset packed, DatasetDetails details, List<String> notes) {}

  /**
   * Returns empty if the changes were made to an earlier version, and the parent has them already.
   *
   * @param chain the versions from the one that the request was written for to the parent
   */
  public Optional<Made> make(
      List<DatasetView> chain,
      VersionRequest request,
      List<UploadedFile> files,
      Path scratch,
      ParallelChunkWriter writer)
      throws IOException {
    DatasetView parent = chain.getLast();
    check(parent, request, !files.isEmpty() || !request.additions().isEmpty());
    VersionPlan plan = plan(chain, request);
    try (AddedItems added = new AddedItems(plan, scratch)) {
      List<String> notes =
          new ArrayList<>(plan.texts().add(plan, added, request.additions(), files, scratch));
      added.dropCopies(() -> leftOut(plan));
      String note =
          request.note() == null || request.note().isBlank()
              ? null
              : Words.safe(request.note().strip());
      VersionChanges changes = plan.changes(added.all().size(), added.copies(), note);
      if (changes.equals(new VersionChanges(0, 0, 0, 0, added.copies(), Map.of(), note))) {
        if (chain.size() > 1) {
          return Optional.empty();
        }
        List<String> why = added.copies() > 0 ? added.notes() : notes;
        throw refused(
            (added.copies() > 0
                    ? "Nothing would change: the dataset has these items already. To change the label of one, correct it."
                    : "Nothing would change, so no version was made. Correct a label, rename a class or add items.")
                + why.stream().map(text -> " " + text).collect(Collectors.joining()));
      }
      new RelatedItems(plan, added).find(scratch);
      VersionLayout layout = new VersionLayout(plan, added);
      ChangeRules.checkSize(layout.items());
      notes.addAll(notes(plan, added, layout));
      VersionInfo info = new VersionInfo(parent.versionNumber() + 1, parent.id(), changes, null);
      PackedDataset packed =
          new VersionPacker(plan, added, layout, writer)
              .pack(info, layout.preparation(notes), scratch);
      // What the first upload found about the classes may no longer be true.
      List<String> warnings = NoteCodes.without(ABOUT_CLASSES, parent.warnings());
      if (plan.parent().testsLearnedGroups()
          && !new StoredItems(packed.manifest(), blobs).testsLearnedGroups()) {
        warnings = NoteCodes.without(ABOUT_TEST_ITEMS, warnings);
      }
      return Optional.of(
          new Made(
              packed,
              new DatasetDetails(
                  parent.source(),
                  warnings,
                  List.copyOf(layout.classItems().values()),
                  packed.bytesBeyond(plan.parent().manifest())),
              notes));
    }
  }

  private void check(DatasetView parent, VersionRequest request, boolean adds) {
    if (request.note() != null && request.note().length() > MAX_NOTE) {
      throw VersionErrors.invalid("note", "A note can have at most %d characters.", MAX_NOTE);
    }
    ChangeRules.check(parent, manifests.apply(parent.id()), adds);
  }

  private VersionPlan plan(List<DatasetView> chain, VersionRequest request) throws IOException {
    StoredItems parent = new StoredItems(manifests.apply(chain.getLast().id()), blobs);
    StoredItems base =
        chain.size() == 1 ? parent : new StoredItems(manifests.apply(chain.get(0).id()), blobs);
    List<Map<String, String>> between =
        chain.stream()
            .skip(1)
            .map(view -> Objects.requireNonNull(view.version()).changes().classes())
            .toList();
    return new VersionPlan(
        base,
        parent,
        new ClassChanges(base.manifest(), parent.manifest(), between, request.classes()),
        request.corrections());
  }

  /** The hashes of what the plan and the stored versions leave out. Reads only those chunks. */
  private Set<String> leftOut(VersionPlan plan) {
    Set<String> hashes = new HashSet<>();
    Iterator<VersionChain> versions =
        VersionChain.of(plan.parent().manifest(), manifests, blobs).newestFirst().iterator();
    for (VersionChain later = null; versions.hasNext(); ) {
      VersionChain version = versions.next();
      StoredItems items = new StoredItems(version.manifest(), blobs);
      for (int at = 0; at < items.count(); at++) {
        if (later == null ? !plan.keeps(at) : version.positionIn(later, at) < 0) {
          hashes.add(Checksums.sha256(items.content(at)));
        }
      }
      later = version;
    }
    return hashes;
  }

  private static List<String> notes(VersionPlan plan, AddedItems added, VersionLayout layout) {
    List<String> notes = new ArrayList<>();
    DatasetManifest before = plan.parent().manifest();
    List<String> fresh = new ArrayList<>(layout.classItems().keySet());
    fresh.removeAll(before.labels().stream().map(plan.classes()::renamed).toList());
    if (!fresh.isEmpty()) {
      notes.add(ImportNote.ADDED_CLASSES.sentence(Words.some(fresh, 10)));
    }
    notes.addAll(added.notes());
    return notes;
  }
}
