package io.trainyard.client;

import io.trainyard.client.http.Call;
import io.trainyard.client.http.Calls;
import io.trainyard.contract.api.Route;
import io.trainyard.system.file.PatientFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Locale;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

final class OnnxDownload {
  private static final String MODEL = "model.onnx";

  private OnnxDownload() {}

  /** Saves the zip that the master sends or, for a name that ends in .onnx, only the model. */
  static void save(Calls calls, String model, Path destination, TransferProgress progress) {
    boolean onlyModel = destination.toString().toLowerCase(Locale.ROOT).endsWith(".onnx");
    FileDownload.Check check = (file, hash) -> check(file, onlyModel);
    new FileDownload(calls, Call.of(Route.MODEL_ONNX, model), check, progress).saveTo(destination);
  }

  private static void check(Path zip, boolean onlyModel) throws IOException {
    Path unpacked = zip.resolveSibling(zip.getFileName() + ".onnx");
    try {
      unpack(zip, unpacked);
      if (onlyModel) {
        PatientFiles.move(unpacked, zip, StandardCopyOption.REPLACE_EXISTING);
      }
    } finally {
      PatientFiles.delete(unpacked);
    }
  }

  private static void unpack(Path file, Path destination) throws IOException {
    try (ZipFile zip = new ZipFile(file.toFile())) {
      ZipEntry entry = zip.getEntry(MODEL);
      if (entry == null) {
        throw new IOException("the answer has no " + MODEL);
      }
      try (InputStream in = zip.getInputStream(entry)) {
        Files.copy(in, destination);
      }
    }
  }
}
