package io.trainyard.node.service;

import io.trainyard.contract.transfer.ImportAnswer;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;

/** Exports and imports runs and datasets. Blocking; failures are TrainyardExceptions. */
public interface ClusterImportExport {

  /** Writes an export. Fails before the first byte if something cannot be exported. */
  void exportTo(ExportRequest what, OutputStream out) throws IOException;

  /**
   * Imports an export. Reads the whole file before it stores anything; importing a file again
   * changes nothing.
   *
   * @param file its folder is also used to unpack files
   */
  ImportAnswer importFrom(Path file) throws IOException;
}
