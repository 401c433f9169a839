package io.trainyard.data.recording.folder;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.ImportNote;
import io.trainyard.data.archive.ArchivePath;
import io.trainyard.data.archive.FolderLayout;
import io.trainyard.data.archive.LeftOutFiles;
import io.trainyard.data.archive.SplitAndClass;
import io.trainyard.data.archive.SplitName;
import io.trainyard.data.archive.Unpacker;
import io.trainyard.data.archive.UntrustedZipFile;
import io.trainyard.data.heuristics.Shares;
import io.trainyard.data.item.Split;
import io.trainyard.data.staging.DatasetErrors;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.table.file.PartPath;
import io.trainyard.system.file.PatientFiles;
import io.trainyard.system.sound.SoundNames;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import org.apache.commons.io.function.IOBiConsumer;

/**
 * The tables of an untrusted zip archive. Folders tell their splits and classes as they do for
 * pictures; a pair such as ECG_TRAIN.ts and ECG_TEST.ts has its splits in its names. Not
 * thread-safe.
 */
public final class TableArchive implements Closeable {
  /** A published set has the same pair in several formats, of which the first one is read. */
  private static final List<String> ENDINGS =
      List.of("ts", "tsv", "csv", "txt", "arff", "xlsx", "ods", "parquet", "jsonl", "dat", "data");

  private static final Pattern PAIR = Pattern.compile("(.+)_(TRAIN|TEST)\\.\\w+");
  private static final int MIN_FILES = 4;
  private static final int START_BYTES = 4096;
  private static final Pattern SEPARATORS = Pattern.compile("[,;\"\\t\\r\\n]+");

  private final UntrustedZipFile zip;
  private final FolderLayout layout;
  private final List<Entry> tables = new ArrayList<>();
  private final LeftOutFiles others = new LeftOutFiles();
  private boolean pictures;
  private int clips;

  private record Entry(ArchivePath path, ZipEntry entry) {
    int format() {
      return ENDINGS.indexOf(path.ending());
    }

    /** The path without the split and the ending; empty unless the file belongs to a pair. */
    String pair() {
      Matcher name = PAIR.matcher(path.whole());
      return name.matches() ? name.group(1) : "";
    }
  }

  private TableArchive(UntrustedZipFile zip, Collection<String> knownClasses) {
    this.zip = zip;
    this.layout = new FolderLayout(knownClasses);
  }

  /**
   * Opens an archive; empty if the file is none, or has fewer than two tables.
   *
   * @param knownClasses the classes of the training data, if these are other recordings
   * @param apart whether the Parquet parts of one table count as several tables
   */
  public static Optional<TableArchive> open(
      DatasetFile file, Collection<String> knownClasses, boolean apart) throws IOException {
    if (!UntrustedZipFile.startsLikeOne(file)) {
      return Optional.empty();
    }
    TableArchive archive = new TableArchive(UntrustedZipFile.open(file), knownClasses);
    boolean kept = false;
    try {
      kept = archive.list(apart);
      return kept ? Optional.of(archive) : Optional.empty();
    } finally {
      if (!kept) {
        archive.close();
      }
    }
  }

  static boolean isTable(ArchivePath path) {
    return ENDINGS.contains(path.ending());
  }

  private boolean list(boolean apart) throws IOException {
    zip.forEach((path, entry) -> {
      pictures |= path.hasEnding() && path.isPicture();
      if (isTable(path)) {
        tables.add(new Entry(path, entry));
      } else {
        others.add(path);
        clips += SoundNames.matches(path.file()) ? 1 : 0;
      }
    });
    tables.sort(Comparator.comparing(table -> table.path().whole()));
    return tables.size() > 1 && (apart || !PartPath.areOneTable(tables.stream().map(Entry::path)));
  }

  /** Whether the names of the files show that they are recordings, and no texts or pictures. */
  public boolean looksLikeRecordings() throws IOException {
    if (tables.stream().anyMatch(table -> table.format() == 0 || !table.pair().isEmpty())) {
      return !pictures || tables.stream().anyMatch(table -> table.format() == 0);
    }
    List<ArchivePath> paths =
        tables.stream().map(Entry::path).filter(path -> !path.ending().equals("txt")).toList();
    return !pictures
        && paths.size() >= MIN_FILES
        && Shares.isMost(paths.size(), tables.size())
        && paths.stream().map(ArchivePath::folders).distinct().count() > 1
        && !listsClips();
  }

  /** Each folder of clips may have a table with their labels and measurements. */
  private boolean listsClips() throws IOException {
    if (clips <= tables.size()) {
      return false;
    }
    Entry first = tables.stream().min(Comparator.comparingInt(Entry::format)).orElseThrow();
    try (InputStream in = zip.open(first.entry())) {
      String start = new String(in.readNBytes(START_BYTES), StandardCharsets.UTF_8);
      return SEPARATORS.splitAsStream(start).filter(SoundNames::matches).distinct().count() > 1;
    } catch (ZipException | EOFException e) {
      throw DatasetErrors.damagedFile(zip.file().name(), e);
    }
  }

  /** Chooses the tables to read. Must be called once, before they are visited. */
  public TableArchive interpret() {
    Optional<Entry> pair =
        tables.stream()
            .filter(table -> !table.pair().isEmpty())
            .min(
                Comparator.<Entry>comparingInt(table -> table.pair().length())
                    .thenComparingInt(Entry::format));
    if (pair.isPresent()) {
      keep(
          entry -> entry.pair().equals(pair.get().pair()) && entry.format() == pair.get().format());
      return this;
    }
    tables.forEach(table -> layout.add(table.path()));
    layout.interpret();
    keep(table ->
        layout.hasClasses()
            ? layout.find(table.path()).className().isPresent()
            : !table.path().file().toLowerCase(Locale.ROOT).startsWith("readme"));
    return this;
  }

  private void keep(Predicate<Entry> wanted) {
    tables.stream().filter(wanted.negate()).forEach(table -> others.add(table.path()));
    tables.removeIf(wanted.negate());
  }

  public int size() {
    return tables.size();
  }

  public Optional<String> note() {
    return others.count() == 0
        ? Optional.empty()
        : Optional.of(ImportNote.FILES_NOT_READ.sentence(others.count(), others.first()));
  }

  /** Returns a note if the tables of a folder could also be the sensors of one recording. */
  public Optional<String> doubt() {
    return SensorGroup.arePossible(tables.stream().map(Entry::path).toList())
        ? Optional.of(ImportNote.FILES_APART.sentence(tables.get(0).path(), tables.get(1).path()))
        : Optional.empty();
  }

  /** Unpacks each table into the folder; its file is deleted after the visit. */
  public void forEach(Path folder, IOBiConsumer<DatasetFile, SplitAndClass> visitor)
      throws IOException {
    Unpacker unpacker = new Unpacker(zip.file().name());
    Path copy = Files.createTempFile(folder, "recording-", ".staged");
    try {
      for (Entry table : tables) {
        unpacker.unpack(zip, table.entry(), copy);
        visitor.accept(zip.file().unpacked(copy, Words.safe(table.path().whole())), placeOf(table));
      }
    } finally {
      PatientFiles.delete(copy);
    }
  }

  private SplitAndClass placeOf(Entry table) {
    SplitAndClass place = layout.find(table.path());
    if (place.className().isPresent() || place.split() != Split.TRAINING) {
      return place;
    }
    // Names such as test_01.csv count the trials of an experiment.
    boolean named =
        tables.size() <= Split.values().length
            && tables.stream().anyMatch(entry -> splitOf(entry).equals(Optional.of(place.split())));
    return named ? SplitAndClass.of(splitOf(table).orElse(place.split()), Optional.empty()) : place;
  }

  private static Optional<Split> splitOf(Entry table) {
    Matcher pair = PAIR.matcher(table.path().file());
    return SplitName.of(pair.matches() ? pair.group(2) : table.path().file());
  }

  @Override
  public void close() throws IOException {
    zip.close();
  }
}
