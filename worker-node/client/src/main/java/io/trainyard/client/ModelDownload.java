package io.trainyard.client;

import io.trainyard.client.http.Call;
import io.trainyard.client.http.Calls;
import io.trainyard.contract.api.Route;
import io.trainyard.system.file.PatientFiles;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Locale;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipInputStream;

/** Downloads a model in one of its formats, and checks the file. */
record ModelDownload(Calls calls, Duration patience) {
  private static final String ONNX_ENTRY = "model.onnx";

  void stored(String modelId, Path target, TransferProgress progress) {
    Call call = Call.of(Route.MODEL_CONTENT, modelId);
    new FileDownload(calls, call, isStoredFile(modelId), progress).saveTo(target);
  }

  void withEncoder(String modelId, Path target, TransferProgress progress) {
    // The master may first have to copy the weights from Cassandra.
    Call call =
        Call.of(Route.MODEL_CONTENT, modelId)
            .query("withEncoder", "true")
            .query("withoutItems", "true")
            .within(patience);
    FileDownload.Check check =
        (file, hash) -> {
          if (hash.equals(modelId) || !isCopy(file, modelId)) {
            isStoredFile(modelId).check(file, hash);
          }
        };
    new FileDownload(calls, call, check, progress).saveTo(target);
  }

  /** Throws if the zip is damaged: only the stream checks entries, only ZipFile finds the end. */
  private static boolean isCopy(Path file, String modelId) throws IOException {
    try (ZipFile directory = new ZipFile(file.toFile());
        ZipInputStream entries =
            new ZipInputStream(new BufferedInputStream(Files.newInputStream(file)))) {
      while (entries.getNextEntry() != null) {
        entries.closeEntry();
      }
      return directory.getEntry("encoder.onnx") != null || modelId.equals(directory.getComment());
    }
  }

  private static FileDownload.Check isStoredFile(String modelId) {
    return FileDownload.Check.hashIs(
        modelId, "The downloaded bytes are not those of model " + modelId);
  }

  /** Saves the zip that the master sends or, for a name that ends in .onnx, only the model. */
  void onnx(String model, Path destination, TransferProgress progress) {
    boolean onlyModel = destination.toString().toLowerCase(Locale.ROOT).endsWith(".onnx");
    FileDownload.Check check = (file, hash) -> checkOnnx(file, onlyModel);
    new FileDownload(calls, Call.of(Route.MODEL_ONNX, model), check, progress).saveTo(destination);
  }

  private static void checkOnnx(Path zip, boolean onlyModel) throws IOException {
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
      ZipEntry entry = zip.getEntry(ONNX_ENTRY);
      if (entry == null) {
        throw new IOException("the answer has no " + ONNX_ENTRY);
      }
      try (InputStream in = zip.getInputStream(entry)) {
        Files.copy(in, destination);
      }
    }
  }
}
