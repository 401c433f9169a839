package io.trainyard.store.move;

import io.trainyard.store.Stores;

/** A part of the data that is copied and checked as a whole, such as one blob. */
interface Piece {
  String name();

  /** Returns the approximate bytes of the piece, for the progress. */
  long weight();

  void copy(Stores from, Stores to);

  /** Reads all of it from the source, unless {@link #copy} has remembered it. */
  default Fingerprint original(Stores from) {
    return fingerprint(from);
  }

  default Fingerprint fingerprint(Stores stores) {
    Fingerprint fingerprint = new Fingerprint();
    addTo(fingerprint, stores);
    return fingerprint;
  }

  void addTo(Fingerprint fingerprint, Stores stores);
}
