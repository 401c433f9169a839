package io.trainyard.data.table.file;

import io.trainyard.contract.codec.Words;
import io.trainyard.contract.dataset.SystemFiles;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.data.archive.ArchiveContent;
import io.trainyard.data.archive.ZipDirectorySize;
import io.trainyard.data.staging.DatasetErrors;
import io.trainyard.data.staging.DatasetFile;
import io.trainyard.data.table.file.ConvertedFile.Origin;
import io.trainyard.data.table.format.ExcelWorkbook;
import io.trainyard.data.table.format.OpenDocumentSheet;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/** Finds the table in a zip archive, which may also be a spreadsheet or another document. */
final class ZippedTable {
  /** This is enough for 20,000 parts with the long names that Spark gives them. */
  static final long MAX_DIRECTORY_BYTES = 4 << 20;

  private ZippedTable() {}

  static ConvertedFile convert(DatasetFile file, Path folder) throws IOException {
    if (ZipDirectorySize.of(file.path()).orElse(0) > MAX_DIRECTORY_BYTES) {
      throw DatasetErrors.invalidFile(file.name() + " has too many entries for a table.");
    }
    // Names may be in any code page; those that are marked as UTF-8 are still read as such.
    try (ZipFile zip = new ZipFile(file.path().toFile(), StandardCharsets.ISO_8859_1)) {
      refuseDocuments(file.name(), zip);
      if (ExcelWorkbook.isIn(zip)) {
        return ConvertedFile.convert(
            Origin.SHEET, folder, text -> ExcelWorkbook.convert(file.name(), zip, text));
      }
      if (OpenDocumentSheet.isIn(zip)) {
        return ConvertedFile.convert(
            Origin.SHEET, folder, text -> OpenDocumentSheet.convert(file.name(), zip, text));
      }
      if (zip.stream().anyMatch(entry -> PartPath.isParquet(entry.getName()))
          && ParquetParts.areIn(file)) {
        return ParquetParts.convert(file, folder, null);
      }
      ZipEntry table = findTable(file.name(), zip);
      ConvertedFile.checkSize(file.name(), table.getSize());
      try (InputStream in = zip.getInputStream(table)) {
        return ConvertedFile.unpack(file, in, folder);
      }
    } catch (ZipException e) {
      throw DatasetErrors.damagedFile(file.name(), e);
    }
  }

  private static void refuseDocuments(String name, ZipFile zip) {
    if (zip.getEntry("word/document.xml") != null) {
      throw OtherFormat.refusal(name, "a Word document");
    }
    if (zip.getEntry("xl/workbook.bin") != null) {
      throw OtherFormat.refusal(name, "a binary Excel workbook");
    }
    if (zip.getEntry("Index/Document.iwa") != null || zip.getEntry("Index.zip") != null) {
      throw OtherFormat.refusal(name, "a document of Apple Numbers or Pages");
    }
    if (zip.getEntry("ppt/presentation.xml") != null) {
      throw OtherFormat.refusal(name, "a presentation");
    }
  }

  private static ZipEntry findTable(String name, ZipFile zip) {
    List<? extends ZipEntry> files = zip.stream().filter(ZippedTable::isOwnFile).toList();
    List<String> archives =
        files.stream().map(ZipEntry::getName).filter(ArchiveContent::isArchive).toList();
    String first = archives.isEmpty() ? "" : Words.printable(archives.get(0));
    ArchiveContent.fault(name, files.size(), archives.size(), first)
        .ifPresent(sentence -> {
          throw DatasetErrors.invalidFile(sentence)
              .withReason(files.isEmpty() ? ReasonCode.FILE_EMPTY : ReasonCode.FILE_PACKED, name);
        });
    List<? extends ZipEntry> tables =
        files.size() == 1
            ? files
            : files.stream().filter(entry -> hasTableName(entry.getName())).toList();
    if (tables.size() == 1) {
      return tables.get(0);
    }
    if (tables.isEmpty()) {
      throw DatasetErrors.invalidFile(name + " holds no table.")
          .withReason(ReasonCode.NO_ROWS, name);
    }
    String names =
        tables.stream()
            .limit(3)
            .map(entry -> Words.printable(entry.getName()))
            .collect(Collectors.joining(", "));
    throw DatasetErrors.invalidFile(
            "%s holds %d tables, such as %s. Unpack it and choose one."
                .formatted(name, tables.size(), names))
        .withReason(ReasonCode.SEVERAL_TABLES, name);
  }

  private static boolean isOwnFile(ZipEntry entry) {
    return !entry.isDirectory() && !SystemFiles.isSystemPath(entry.getName());
  }

  static boolean hasTableName(String name) {
    return name.toLowerCase(Locale.ROOT)
        .matches(".*\\.(csv|tsv|tab|data|arff|jsonl|ndjson|parquet)");
  }
}
