package io.trainyard.store.blob;

/** What a blob holds. The kind decides how the bytes are encoded. */
public enum BlobKind {
  CHUNK(BlobCompression.ZSTD),
  /** The manifest of a dataset, the held-out predictions of a model, or a file of a script. */
  MANIFEST(BlobCompression.NONE),
  /** The file of a trained model. Compression would not make it smaller. */
  MODEL(BlobCompression.NONE),
  CHECKPOINT(BlobCompression.NONE),
  WEIGHTS(BlobCompression.NONE);

  private final BlobCompression codec;

  BlobKind(BlobCompression codec) {
    this.codec = codec;
  }

  public BlobCompression codec() {
    return codec;
  }
}
