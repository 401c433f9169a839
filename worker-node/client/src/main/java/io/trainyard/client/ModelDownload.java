package io.trainyard.client;

import io.trainyard.client.http.Call;
import io.trainyard.client.http.Calls;
import io.trainyard.contract.api.Route;
import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.zip.ZipFile;
import java.util.zip.ZipInputStream;

record ModelDownload(Calls calls, Duration patience) {
  void stored(String modelId, Path target, TransferProgress progress) {
    Call call = Call.of(Route.MODEL_CONTENT, modelId);
    new FileDownload(calls, call, (file, hash) -> check(modelId, hash), progress).saveTo(target);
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
            check(modelId, hash);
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

  private static void check(String modelId, String hash) {
    if (!hash.equals(modelId)) {
      throw new TrainyardException(
          ErrorCode.INTERNAL,
          "The downloaded bytes are not those of model " + modelId + "; please try again.");
    }
  }
}
