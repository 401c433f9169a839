package io.trainyard.store.blob;

import io.trainyard.contract.encoder.Encoder;
import io.trainyard.system.file.Digests;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** Rebuilds the record of a blob from its file, except for the attributes. */
public final class BlobRecognition {
  private static final int ZIP_NAME_OFFSET = 30;
  private static final String FIRST_ENTRY_OF_MODEL = "configuration.json";
  private static final String FIRST_ENTRY_OF_CHECKPOINT = "checkpoint.json";

  private BlobRecognition() {}

  /** Returns empty if the content does not have this id. */
  public static Optional<BlobRecord> of(String id, Path file) throws IOException {
    long size = Files.size(file);
    Instant at = Files.getLastModifiedTime(file).toInstant();
    BiFunction<BlobKind, Long, BlobRecord> record =
        (kind, raw) ->
            new BlobRecord(
                id,
                kind,
                kind.codec(),
                raw,
                size,
                BlobRecord.countParts(size),
                false,
                at,
                Map.of());
    if (Digests.sha256OfFile(file).equals(id)) {
      return Optional.of(record.apply(uncompressedKind(id, file), size));
    }
    if (size == 0 || size > BlobCompression.MAX_RAW_BYTES) {
      return Optional.empty();
    }
    return new EncodedBlob(id, BlobKind.CHUNK.codec(), ByteBuffer.wrap(Files.readAllBytes(file)))
        .raw()
        .map(raw -> record.apply(BlobKind.CHUNK, (long) raw.remaining()));
  }

  private static BlobKind uncompressedKind(String id, Path file) throws IOException {
    if (Stream.of(Encoder.values())
        .flatMap(encoder -> encoder.files().stream())
        .anyMatch(weights -> weights.sha256().equals(id))) {
      return BlobKind.WEIGHTS;
    }
    try (InputStream in = Files.newInputStream(file)) {
      String head =
          new String(
              in.readNBytes(ZIP_NAME_OFFSET + FIRST_ENTRY_OF_MODEL.length()),
              StandardCharsets.ISO_8859_1);
      if (!head.startsWith("PK")) {
        return BlobKind.MANIFEST;
      }
      if (head.endsWith(FIRST_ENTRY_OF_MODEL)) {
        return BlobKind.MODEL;
      }
      // The folder of a script is a zip file too, and so are the weights that PyTorch saves.
      return head.startsWith(FIRST_ENTRY_OF_CHECKPOINT, ZIP_NAME_OFFSET)
          ? BlobKind.CHECKPOINT
          : BlobKind.MANIFEST;
    }
  }
}
