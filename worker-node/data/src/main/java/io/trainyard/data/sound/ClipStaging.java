package io.trainyard.data.sound;

import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.dataset.NumberFormat;
import io.trainyard.contract.dataset.NumberLabel;
import io.trainyard.contract.dataset.SoundPreparation;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.contract.internal.kind.DatasetKind;
import io.trainyard.data.item.IndexedItems;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.origin.ItemOrigin;
import io.trainyard.data.split.SplitChoice;
import io.trainyard.data.staging.Arrangement;
import io.trainyard.data.staging.DatasetCheck;
import io.trainyard.data.staging.ItemStaging;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.data.staging.StagedItemSource;
import io.trainyard.data.staging.StagedItems;
import io.trainyard.data.table.NumberedItems;
import io.trainyard.data.table.StagedNumberLabels;
import io.trainyard.data.tags.StagedTags;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Cuts decoded clips into items of one length and stages them. Not thread-safe. */
final class ClipStaging {
  /** A piece is a pause if its peak lies 40 dB below that of its clip. */
  private static final float PAUSE = 0.01f;

  /** The rest of a clip is an item if it has this length, or half that of an item. */
  private static final int LONG_REST = 2 * SoundPreparation.RATE;

  private final ItemStaging staging;
  private final DecodedClips decoded;
  private final UploadOptions options;
  private final List<Clip> clips;
  private final Optional<String> numberName;
  private final Optional<StagedTags> tags;
  private final int length;
  private final int itemBytes;
  private final long cut;
  private final int[] pieces;

  ClipStaging(ItemStaging staging, DecodedClips decoded, UploadOptions options) {
    this.staging = staging;
    this.decoded = decoded;
    this.options = options;
    clips = decoded.clips();
    numberName = decoded.numberName();
    tags = decoded.tagLabel().map(label -> new StagedTags(label, options.mergesClasses()));
    int samples = ClipWindows.choose(clips.stream().mapToInt(Clip::samples));
    length = samples;
    itemBytes = length * Float.BYTES + (numberName.isPresent() ? Double.BYTES : 0);
    cut = clips.stream().filter(clip -> clip.samples() > samples).count();
    pieces = new int[clips.size()];
    staging.classes().mergeSimilar(options.mergesClasses());
  }

  private void stage(int index) throws IOException {
    Clip clip = clips.get(index);
    long[] from = {0};
    decoded.take(
        index,
        length,
        piece -> {
          float peak = ClipWindows.peak(piece);
          boolean useful =
              peak >= Math.max(ClipWindows.SILENT, PAUSE * clip.peak())
                  && piece.length >= Math.min(length / 2, LONG_REST);
          // Each clip gives an item, also one for a class of silence.
          if (useful || (pieces[index] == 0 && peak == clip.peak())) {
            add(clip, from[0], piece);
            pieces[index]++;
          }
          from[0] += piece.length;
        });
  }

  private void add(Clip clip, long from, float[] piece) throws IOException {
    ByteBuffer item = ByteBuffer.allocate(itemBytes);
    item.asFloatBuffer().put(piece);
    if (numberName.isPresent()) {
      item.putDouble(length * Float.BYTES, StagedNumberLabels.ofName(clip.label()));
    }
    List<String> times =
        List.of(ClipWindows.seconds(from), ClipWindows.seconds(from + piece.length));
    ItemOrigin origin = new ItemOrigin(clip.path().whole(), 0, cut > 0 ? times : List.of());
    String label = tags.map(all -> all.add(clip.split(), clip.label())).orElse(clip.label());
    staging.add(clip.split(), numberName.orElse(label), item.array(), origin);
  }

  ParsedDataset toDataset() throws IOException {
    for (int clip = 0; clip < clips.size(); clip++) {
      stage(clip);
    }
    boolean classes = decoded.labelKind() == LabelKind.CLASSES;
    List<String> warnings =
        new ArrayList<>(DatasetCheck.check(staging, decoded.faults(), !classes));
    ClipGroups groups = new ClipGroups(clips, classes, options);
    for (String note : decoded.notes()) {
      Optional<ImportNote.Found> deeper =
          ImportNote.find(note).filter(found -> found.note() == ImportNote.DEEPER_FOLDERS);
      if (deeper.isEmpty()) {
        warnings.add(note);
      } else if (!groups.hasSpeakers()) {
        // The folders of speakers are not meant as classes, and other ones hold no pictures.
        warnings.add(ImportNote.DEEPER_CLIPS.sentence(deeper.get().values().toArray()));
      }
    }
    warnings.addAll(notes());
    SplitChoice choice =
        new SplitChoice(staging.pool(itemBytes, numberName.isPresent()), staging.holdOut());
    Arrangement arrangement =
        groups.arrange(staging, choice, pieces, cut > 0 ? List.of("from", "to") : List.of());
    StagedItems training = staging.trainingItems(itemBytes);
    Optional<StagedItems> validation = staging.validationItems(itemBytes);
    Optional<StagedItems> test = staging.testItems(itemBytes);
    NumberLabel number = null;
    if (numberName.isPresent()) {
      String name = numberName.get();
      number = StagedNumberLabels.fit(name, training, arrangement.splits(), validation, test);
      warnings.addAll(StagedNumberLabels.warnings(name, number));
    }
    ParsedDataset dataset =
        new ParsedDataset(
            DatasetKind.SOUND.key(),
            items(training),
            validation.map(this::items),
            test.map(this::items),
            choice.previewBalance(arrangement.splits()),
            List.of(),
            List.of(),
            List.of(),
            decoded.faults().count(),
            decoded.faults().first(),
            warnings,
            new SoundPreparation(length, number, decoded.tagLabel().orElse(null)),
            List.of(),
            arrangement,
            staging::close);
    return tags.map(all -> all.applyTo(dataset)).orElse(dataset);
  }

  private IndexedItems items(StagedItems staged) {
    ItemShape shape = ItemShape.of(length);
    return numberName.isPresent()
        ? new NumberedItems(staged, shape, NumberFormat.FLOAT)
        : new StagedItemSource(staged, shape, NumberFormat.FLOAT);
  }

  private List<String> notes() {
    List<String> notes = new ArrayList<>();
    if (cut > 0) {
      notes.add(
          ImportNote.CLIPS_IN_PIECES.sentence(cut, clips.size(), ClipWindows.seconds(length)));
    }
    List<Clip> silent = clips.stream().filter(clip -> clip.peak() < ClipWindows.SILENT).toList();
    if (!silent.isEmpty()) {
      String first = silent.get(0).path().toString();
      notes.add(ImportNote.CLIPS_SILENT.sentence(silent.size(), clips.size(), first));
    }
    return notes;
  }
}
