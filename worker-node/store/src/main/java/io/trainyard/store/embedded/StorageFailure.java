package io.trainyard.store.embedded;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteException;

/** Words a failure of the database or of a blob's file. */
final class StorageFailure {
  private static final int PRIMARY_CODE = 0xff;

  private StorageFailure() {}

  /** Has the code for which callers wait and try again. */
  static TrainyardException of(Path file, Exception cause) {
    return new TrainyardException(
        ErrorCode.CASSANDRA_UNAVAILABLE,
        "The data in %s cannot be read or written: %s.".formatted(file.getParent(), why(cause)),
        cause);
  }

  private static String why(Exception cause) {
    if (!(cause instanceof SQLiteException sqlite)) {
      return cause instanceof FileSystemException ? cause.toString() : "" + cause.getMessage();
    }
    return switch (SQLiteErrorCode.getErrorCode(sqlite.getResultCode().code & PRIMARY_CODE)) {
      case SQLITE_FULL -> "the disk is full";
      case SQLITE_BUSY -> "another process has locked the database";
      case SQLITE_CORRUPT, SQLITE_NOTADB -> "the database is damaged; restore a backup";
      default -> "" + cause.getMessage();
    };
  }
}
