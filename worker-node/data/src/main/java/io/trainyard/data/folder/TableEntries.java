package io.trainyard.data.folder;

import io.trainyard.data.archive.ArchivePath;
import io.trainyard.data.archive.UntrustedZipFile;
import io.trainyard.data.detection.Shares;
import io.trainyard.data.item.Split;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;

/** Chooses the files of an archive that may list its items. */
final class TableEntries {
  /** A .txt file is seldom a table, and the training decides on the columns. */
  private static final Comparator<ArchivePath> LIKELY_FIRST =
      Comparator.comparing((ArchivePath path) -> path.ending().equals("txt"))
          .thenComparing(EdgeImpulseLabels::isIndex)
          .thenComparing(path -> FileListing.splitOf(path).orElse(Split.TRAINING));

  private static final int FEW = 8;
  private static final Pattern VOC_LIST =
      Pattern.compile("(^|/)ImageSets/(Main|Action|Layout|Segmentation)/[^/]+\\.txt$");

  private TableEntries() {}

  /** Returns the tables that may list the items, the most likely first. */
  static List<Map.Entry<ArchivePath, ZipEntry>> of(UntrustedZipFile zip, FileKind kind, int items)
      throws IOException {
    Map<ArchivePath, ZipEntry> tables = new LinkedHashMap<>();
    zip.forEach(
        (path, entry) -> {
          if (kind.isTable(path) && !onlySeemsLabelled(path)) {
            tables.put(path, entry);
          }
        });
    Set<String> unmatched =
        tables.keySet().stream()
            .map(TableEntries::stem)
            .collect(Collectors.toCollection(HashSet::new));
    zip.forEach(
        (path, entry) -> {
          if (kind.counts(path)) {
            unmatched.remove(kind.stem(path.file()));
          }
        });
    // Each item may have a file of its name, with its boxes, caption or transcript.
    List<ArchivePath> companions =
        tables.keySet().stream().filter(path -> !unmatched.contains(stem(path))).toList();
    if (companions.size() > FEW && Shares.reaches(companions.size(), items, 10)) {
      companions.forEach(tables::remove);
    }
    return tables.entrySet().stream().sorted(Map.Entry.comparingByKey(LIKELY_FIRST)).toList();
  }

  /** Recognises a competition's sample submission, and Pascal VOC's lists of objects. */
  private static boolean onlySeemsLabelled(ArchivePath path) {
    return path.file().toLowerCase(Locale.ROOT).contains("submission")
        || VOC_LIST.matcher(path.whole()).find();
  }

  private static String stem(ArchivePath table) {
    return table.file().substring(0, table.file().lastIndexOf('.'));
  }
}
