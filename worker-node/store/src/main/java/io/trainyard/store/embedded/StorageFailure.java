package io.trainyard.store.embedded;

import io.trainyard.contract.error.ErrorCode;
import io.trainyard.contract.error.TrainyardException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteException;

/** Turns a failure of the database or of a blob's file into an error for people. */
final class StorageFailure {
  private static final int PRIMARY_CODE = 0xff;
  private static final String REMEDY =
      "; `trainyard recover` brings your models and datasets back.";

  private StorageFailure() {}

  /** Returns an error with the code for which callers wait and try again. */
  static TrainyardException of(Path file, Exception cause) {
    if (isDamage(cause)) {
      return new TrainyardException(
          ErrorCode.CASSANDRA_UNAVAILABLE, "The database " + file + " is damaged" + REMEDY, cause);
    }
    return new TrainyardException(
        ErrorCode.CASSANDRA_UNAVAILABLE,
        "The data in %s cannot be read or written: %s.".formatted(file.getParent(), why(cause)),
        cause);
  }

  static TrainyardException missing(Path file) {
    return new TrainyardException(
        ErrorCode.CASSANDRA_UNAVAILABLE, "The database " + file + " is missing or empty" + REMEDY);
  }

  /** False for a full disk, a lock or a missing permission, which say nothing about the content. */
  static boolean isDamage(Exception cause) {
    return cause instanceof SQLiteException sqlite
        && switch (primaryCode(sqlite)) {
          case SQLITE_CORRUPT, SQLITE_NOTADB -> true;
          case SQLITE_ERROR ->
              String.valueOf(cause.getMessage())
                  .matches("(?s).*(no such table|unsupported file format).*");
          default -> false;
        };
  }

  private static String why(Exception cause) {
    if (!(cause instanceof SQLiteException sqlite)) {
      return cause instanceof FileSystemException ? cause.toString() : "" + cause.getMessage();
    }
    return switch (primaryCode(sqlite)) {
      case SQLITE_FULL -> "the disk is full";
      case SQLITE_BUSY -> "another process has locked the database";
      default -> "" + cause.getMessage();
    };
  }

  private static SQLiteErrorCode primaryCode(SQLiteException failure) {
    return SQLiteErrorCode.getErrorCode(failure.getResultCode().code & PRIMARY_CODE);
  }
}
