package io.trainyard.store.move;

import io.trainyard.store.Stores;
import io.trainyard.store.blob.BlobRecord;
import java.util.Map;
import java.util.TreeMap;

record BlobPiece(BlobRecord blob) implements Piece {
  @Override
  public String name() {
    return blob.describe();
  }

  @Override
  public long weight() {
    return blob.storedBytes();
  }

  @Override
  public void copy(Stores from, Stores to) {
    to.blobs().copyFrom(from.blobs(), blob);
  }

  @Override
  public void addTo(Fingerprint fingerprint, Stores stores) {
    stores.blobs().verify(blob.id());
    add(fingerprint, stores.blobs().find(blob.id()).orElseThrow());
  }

  /** The id is the hash of the bytes, so the source need not be read again. */
  @Override
  public Fingerprint original(Stores from) {
    Fingerprint fingerprint = new Fingerprint();
    add(fingerprint, blob);
    return fingerprint;
  }

  private static void add(Fingerprint fingerprint, BlobRecord found) {
    Map<String, String> origin = found.withAttribute(BlobRecord.DAMAGED_SINCE, null).attributes();
    fingerprint.add(
        found.kind(), found.rawBytes(), found.storedAt().toEpochMilli(), new TreeMap<>(origin));
  }
}
