package io.trainyard.data.extension.sound;

import static io.trainyard.data.extension.sound.ClipWindows.seconds;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.contract.dataset.SoundPreparation;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.model.HeardClip;
import io.trainyard.contract.model.PictureUse;
import io.trainyard.contract.model.PictureUse.Fit;
import io.trainyard.contract.model.PictureUse.Invert;
import io.trainyard.data.archive.UntrustedZipFile;
import io.trainyard.data.extension.sound.WindowStream.Window;
import io.trainyard.data.extension.sound.file.SoundFile;
import io.trainyard.data.extension.sound.file.UnreadableSoundException;
import io.trainyard.data.folder.NewFiles;
import io.trainyard.data.item.ItemContent;
import io.trainyard.data.kind.Item;
import io.trainyard.data.kind.ItemPreparer;
import io.trainyard.data.kind.ItemSink;
import io.trainyard.data.kind.PreparedItem;
import io.trainyard.data.staging.DatasetErrors;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.system.sound.PlainWav;
import io.trainyard.system.sound.SoundNames;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.apache.commons.io.function.IOSupplier;
import org.jspecify.annotations.Nullable;

/** Converts sound files, or their samples, for one request. */
final class SoundItemPreparer implements ItemPreparer {
  private static final List<String> COLUMNS = List.of("file", "from", "to");
  private static final int MAX_NOTES = 5;

  /** An archive may hold this much sound at any size, because silence packs to nearly nothing. */
  private static final Duration FREE_SOUND = Duration.ofHours(2);

  /** This is 2 kbit/s, which is less than any format needs for speech. */
  private static final int BYTES_PER_SECOND = 250;

  private final SoundPreparation sound;
  private final Set<String> notes = new LinkedHashSet<>();
  private final Duration freeSound;
  private long samplesLeft = Long.MAX_VALUE;

  SoundItemPreparer(SoundPreparation sound) {
    this(sound, FREE_SOUND);
  }

  SoundItemPreparer(SoundPreparation sound, Duration freeSound) {
    this.sound = sound;
    this.freeSound = freeSound;
  }

  @Override
  public SoundPreparation preparation() {
    return sound;
  }

  @Override
  public void checkKind(Class<? extends Item> kind) {
    if (kind == Item.Row.class) {
      throw noSound();
    }
  }

  private static TrainyardException noSound() {
    return TrainyardException.ofField(
        ErrorCode.INVALID_ITEM,
        "item",
        "This model was trained on sounds. Send a sound file, a zip file of them, or as \"item\" one list of samples from -1 to 1 at 16,000 Hz.");
  }

  private static TrainyardException refused(UnreadableSoundException why) {
    return new TrainyardException(ErrorCode.INVALID_ITEM, "The clip " + why.getMessage() + ".", why)
        .withReason(ReasonCode.INVALID_PICTURE, String.valueOf(why.getMessage()));
  }

  @Override
  public ItemSink.PendingItem start(Item item) {
    PreparedItem prepared = prepare(item);
    return () -> prepared;
  }

  @Override
  public PreparedItem prepare(Item item) {
    return loudest(item).item();
  }

  /** The window of a sound that is predicted. */
  private record Loudest(PreparedItem item, boolean ofSeveral) {}

  private Loudest loudest(Item item) {
    Window[] loudest = {new Window(0, new float[0], true)};
    WindowStream windows =
        new WindowStream(window ->
            loudest[0] =
                window.from() == 0 || window.energy() > loudest[0].energy() ? window : loudest[0]);
    List<String> own = new ArrayList<>();
    try {
      if (item instanceof Item.Picture file) {
        byte[] bytes = file.file(PictureUse.MAX_STORED_FILE_BYTES);
        if (!SoundFile.read(() -> new ByteArrayInputStream(bytes), sound.samples(), windows)) {
          own.add(ImportNote.CLIP_CUT_OFF.sentence());
        }
      } else {
        addSamples((Item.Values) item, windows);
      }
      windows.finish();
    } catch (UnreadableSoundException e) {
      throw refused(e);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    Window used = loudest[0];
    if (windows.count() > 1) {
      own.add(ImportNote.LOUDEST_WINDOW.sentence(seconds(used.from()), seconds(used.to())));
    }
    return new Loudest(item(used, own), windows.count() > 1);
  }

  @Override
  public HeardClip heard(byte[] file) {
    Loudest loudest = loudest(Item.Picture.of(file, Invert.AUTO, Fit.AUTO));
    float[] samples = loudest.item().content().numbers();
    byte[] wav = PlainWav.of(Arrays.copyOf(samples, SoundPreparation.length(samples)));
    return new HeardClip(
        Base64.getEncoder().encodeToString(wav), loudest.ofSeveral(), loudest.item().notes());
  }

  private void addSamples(Item.Values item, WindowStream windows) throws IOException {
    List<@Nullable Object> values = item.values();
    for (int from = 0; from < values.size(); from += sound.samples()) {
      float[] piece = new float[Math.min(sound.samples(), values.size() - from)];
      for (int i = 0; i < piece.length; i++) {
        piece[i] = values.get(from + i) instanceof Number number ? number.floatValue() : Float.NaN;
      }
      // Resampling and lossy formats overshoot a little, so only far larger values are a mistake.
      if (item.lists() > 1 || !(ClipWindows.peak(piece) <= 2)) {
        throw noSound();
      }
      windows.accept(piece);
    }
  }

  private PreparedItem item(Window window, List<String> others) {
    List<String> all = new ArrayList<>(others);
    if (ClipWindows.peak(window.samples()) < ClipWindows.SILENT) {
      all.add(ImportNote.CLIP_SILENT.sentence());
    }
    return new PreparedItem(
        ItemContent.of(Arrays.copyOf(window.samples(), sound.samples())), null, all, null);
  }

  @Override
  public List<String> read(DatasetFile file, Path scratch, List<String> classes, ItemSink sink)
      throws IOException {
    byte[] start = file.start(2);
    if (Arrays.equals(start, new byte[] {'P', 'K'})) {
      long seconds = freeSound.toSeconds() + Files.size(file.path()) / BYTES_PER_SECOND;
      samplesLeft = seconds * SoundPreparation.RATE;
      try (UntrustedZipFile zip = UntrustedZipFile.open(file)) {
        readArchive(zip, scratch, classes, sink);
      }
    } else if (SoundNames.matches(file.name())
        || SoundFile.isSound(() -> Files.newInputStream(file.path()))) {
      sink.begin(COLUMNS, null);
      answer(file.name(), UnaryOperator.identity(), () -> Files.newInputStream(file.path()), sink);
    } else {
      throw noSound();
    }
    return notes();
  }

  private void readArchive(UntrustedZipFile zip, Path scratch, List<String> classes, ItemSink sink)
      throws IOException {
    NewFiles clips = new NewFiles(zip, ClipFiles.kindIn(zip.file()), classes, sink);
    NewFiles.Answerer windows =
        (file, entry, row) -> answer(file, row, () -> zip.open(entry), sink);
    List<String> listed = clips.byTable(scratch, COLUMNS, windows);
    notes.addAll(listed);
    if (listed.isEmpty()) {
      clips.byFolders(COLUMNS, windows);
    }
  }

  /** Adds an item for each window of a file, and one without a prediction if it cannot be read. */
  private void answer(
      String file, UnaryOperator<List<String>> row, IOSupplier<InputStream> source, ItemSink sink)
      throws IOException {
    WindowStream windows =
        new WindowStream(window -> {
          count(window);
          String from = seconds(window.from());
          String to = seconds(window.to());
          String name = window.whole() ? file : file + ", " + from + " to " + to + " s";
          sink.add(name, row.apply(List.of(file, from, to)), () -> item(window, List.of()));
        });
    try {
      if (!SoundFile.read(source, sound.samples(), windows) && notes.size() < MAX_NOTES) {
        notes.add(Words.printable(file) + ": " + ImportNote.CLIP_CUT_OFF.sentence());
      }
      windows.finish();
    } catch (UnreadableSoundException e) {
      sink.add(
          file,
          row.apply(List.of(file, "", "")),
          () -> {
            throw refused(e);
          });
    }
    if (windows.count() > 1) {
      notes.add(ImportNote.SOUND_WINDOWS.sentence(seconds(sound.samples())));
    }
  }

  /** Counting makes a zip bomb cost no more than a large upload. */
  private void count(Window window) {
    samplesLeft -= window.samples().length;
    if (samplesLeft < 0) {
      throw DatasetErrors.invalidFile(
          "The archive unpacks to far more sound than recordings of its size do. Send its files in several parts.");
    }
  }

  @Override
  public List<String> notes() {
    return List.copyOf(notes);
  }
}
