package io.trainyard.data.extension.sound;

import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.NumberFormat;
import io.trainyard.contract.dataset.SoundPreparation;
import io.trainyard.contract.dataset.UploadOptions;
import io.trainyard.contract.internal.kind.DatasetKind;
import io.trainyard.data.archive.SplitAndClass;
import io.trainyard.data.folder.FileStaging;
import io.trainyard.data.item.ItemShape;
import io.trainyard.data.origin.ItemOrigin;
import io.trainyard.data.split.SplitItems;
import io.trainyard.data.staging.ParsedDataset;
import io.trainyard.data.staging.StagedItemSource;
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

  private final FileStaging files;
  private final DecodedClips decoded;
  private final List<Clip> clips;
  private final ClipGroups groups;
  private final int length;
  private final long cut;
  private final int[] pieces;

  ClipStaging(FileStaging files, DecodedClips decoded, UploadOptions options) {
    this.files = files;
    this.decoded = decoded;
    clips = decoded.clips();
    groups =
        new ClipGroups(
            clips, files.labelKind().isOneClass(), !files.hasGroups() && options.group() == null);
    int samples = ClipWindows.choose(clips.stream().mapToInt(Clip::samples));
    length = samples;
    cut = clips.stream().filter(clip -> clip.samples() > samples).count();
    pieces = new int[clips.size()];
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
            add(clip, groups.of(index, clip.samples() > length), from[0], piece);
            pieces[index]++;
          }
          from[0] += piece.length;
        });
  }

  private void add(Clip clip, long group, long from, float[] piece) throws IOException {
    ByteBuffer item = ByteBuffer.allocate(length * Float.BYTES);
    item.asFloatBuffer().put(piece);
    List<String> times =
        List.of(ClipWindows.seconds(from), ClipWindows.seconds(from + piece.length));
    ItemOrigin origin = new ItemOrigin(clip.path().whole(), 0, cut > 0 ? times : List.of());
    files.add(
        new SplitAndClass(clip.split(), Optional.of(clip.label()), group), item.array(), origin);
  }

  ParsedDataset toDataset() throws IOException {
    for (int clip = 0; clip < clips.size(); clip++) {
      stage(clip);
    }
    // The folders of speakers are not meant as classes.
    List<String> deeperFolders = files.takeDeeperFolderNotes();
    files.notes().addAll(groups.hasSpeakers() ? List.of() : deeperFolders);
    files.notes().addAll(notes());
    files.warnings().addAll(groups.warnings(pieces));
    SplitItems staged =
        files.split(
            length * Float.BYTES, cut > 0 ? List.of("from", "to") : List.of(), new SoundSketcher());
    return files.toDataset(
        staged,
        DatasetKind.SOUND.key(),
        items -> StagedItemSource.unchanged(items, ItemShape.of(length), NumberFormat.FLOAT),
        new SoundPreparation(length, files.numberLabel(), files.tagLabel()),
        SplitItems.Preview.NONE);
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
