package io.trainyard.store.move;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.store.Stores;
import io.trainyard.store.blob.CorruptBlobException;
import io.trainyard.store.log.LogRestorer;
import io.trainyard.store.move.MoveListener.Stage;
import io.trainyard.store.table.TokenStore;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Copies all data into empty stores, then reads both sides again and compares them. It deletes
 * nothing in the source. No node may use either side meanwhile.
 */
public record StoreCopy(Stores from, Stores to, MoveListener listener) {

  /** Returns normally if the copy is complete and on the disk. If it throws, discard the target. */
  public void run() {
    from.createTables();
    to.createTables();
    requireEmptyTarget();
    try (LogRestorer restorer = to.log().restorer()) {
      List<Piece> copied = new ArrayList<>();
      forEach(Stage.COPY, pieces(restorer), piece -> copy(piece, copied));
      forEach(Stage.AUDIT, copied, this::compare);
    }
    if (from.isDegraded() || to.isDegraded() || to.countUnderReplicated() > 0) {
      throw new TrainyardException(
          ErrorCode.CASSANDRA_UNAVAILABLE, "A Cassandra node was down, so the copy may lack data.");
    }
  }

  private void requireEmptyTarget() {
    TokenStore.Content tokens = to.tokens().read();
    if (PartitionPiece.MOVED.stream().anyMatch(p -> LogRetry.await(() -> to.log().endOffset(p)) > 0)
        || !to.blobs().all().isEmpty()
        || !to.datasets().allWithQuorum().isEmpty()
        || !to.history().runIds().isEmpty()
        || !tokens.valid().isEmpty()
        || !tokens.revoked().isEmpty()) {
      throw new TrainyardException(ErrorCode.INTERNAL, "The target of the move has data already.");
    }
  }

  /** The log comes first, before Kafka deletes more of its old records. */
  private List<Piece> pieces(LogRestorer restorer) {
    List<Piece> pieces = new ArrayList<>(PartitionPiece.allOf(from.log(), restorer));
    from.blobs().allWithRestored().forEach(blob -> pieces.add(new BlobPiece(blob)));
    int fragments = from.blobs().idsWithoutRecord().size();
    if (fragments > 0) {
      listener.note(
          "Unfinished or damaged blobs without a record are left out: " + fragments + ".");
    }
    from.otherDatabases()
        .forEach(name -> listener.note("The earlier database " + name + " is left out."));
    from.blobs().embeddings().rows().chunkIds().forEach(id -> pieces.add(new EmbeddingsPiece(id)));
    from.history().runIds().forEach(id -> pieces.add(new HistoryPiece(id)));
    pieces.add(new TablesPiece());
    return pieces;
  }

  /** A blob that is lost already must not keep all other data from moving. */
  private void copy(Piece piece, List<Piece> copied) {
    try {
      piece.copy(from, to);
      copied.add(piece);
    } catch (CorruptBlobException e) {
      listener.note("The " + piece.name() + " is damaged, and is left out.");
    }
  }

  private void compare(Piece piece) {
    String original = piece.original(from).toString();
    String copy = piece.fingerprint(to).toString();
    if (!copy.equals(original)) {
      throw new TrainyardException(
          ErrorCode.INTERNAL,
          "The copy of %s differs: it has %s instead of %s."
              .formatted(piece.name(), copy, original));
    }
  }

  private void forEach(Stage stage, List<Piece> pieces, Consumer<Piece> action) {
    long total = pieces.stream().mapToLong(Piece::weight).sum();
    long done = 0;
    int reported = 0;
    listener.progress(stage, 0);
    for (Piece piece : pieces) {
      action.accept(piece);
      done += piece.weight();
      int percent = (int) (100 * done / total);
      if (percent > reported) {
        reported = percent;
        listener.progress(stage, percent);
      }
    }
  }
}
