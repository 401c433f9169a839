package io.trainyard.node.http;

import io.trainyard.contract.api.Route;
import io.trainyard.contract.transfer.ImportAnswer;
import io.trainyard.node.service.ClusterImportExport;
import io.trainyard.node.service.ExportRequest;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Fake transfers, whose export contains a description of the request. */
record FakeTransfers(FakeBackend backend) implements ClusterImportExport {

  @Override
  public void exportTo(ExportRequest what, OutputStream out) throws IOException {
    backend.record("export " + what);
    out.write(what.toString().getBytes(StandardCharsets.UTF_8));
  }

  @Override
  public ImportAnswer importFrom(Path file) throws IOException {
    return backend.answer("import " + Files.readString(file), Route.IMPORT, ImportAnswer.class);
  }
}
