package io.trainyard.store.embedded;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.sqlite.SQLiteConfig;

/** One connection to the database. For one thread at a time. */
final class Sql implements AutoCloseable {
  /** This is longer than any transaction, and shorter than the time limit of a journal event. */
  private static final int BUSY_TIMEOUT_MILLIS = 5_000;

  private final Connection connection;

  /** Preparing a statement takes longer than running it, and there are only a few dozen. */
  private final Map<String, PreparedStatement> prepared = new HashMap<>();

  interface RowReader<T> {
    T read(ResultSet row) throws SQLException;
  }

  Sql(Path file) throws SQLException {
    this(file, new SQLiteConfig());
  }

  /** Neither creates the file nor changes it. */
  static Sql readOnly(Path file) throws SQLException {
    SQLiteConfig config = new SQLiteConfig();
    config.setReadOnly(true);
    return new Sql(file, config);
  }

  private Sql(Path file, SQLiteConfig config) throws SQLException {
    config.setBusyTimeout(BUSY_TIMEOUT_MILLIS);
    config.setGetGeneratedKeys(false);
    // The system's file cache does this work for all connections.
    config.setCacheSize(-512);
    // A URI is used, because the driver takes a question mark in a path for its own options.
    this.connection = config.createConnection("jdbc:sqlite:" + file.toUri().toASCIIString());
  }

  /** Runs statements without parameters, separated by semicolons. */
  void script(String statements) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.executeUpdate(statements);
    }
  }

  /** Returns the number of changed rows. */
  int update(String sql, @Nullable Object... values) throws SQLException {
    try {
      return bind(sql, values).executeUpdate();
    } catch (SQLException e) {
      throw forget(sql, e);
    }
  }

  <T> List<T> query(String sql, RowReader<T> reader, @Nullable Object... values)
      throws SQLException {
    return queryWhile(row -> true, sql, reader, values);
  }

  /** Stops after the first row for which {@code more} is false. */
  <T> List<T> queryWhile(
      Predicate<T> more, String sql, RowReader<T> reader, @Nullable Object... values)
      throws SQLException {
    List<T> rows = new ArrayList<>();
    try (ResultSet result = bind(sql, values).executeQuery()) {
      for (boolean wanted = true; wanted && result.next(); ) {
        T row = reader.read(result);
        rows.add(row);
        wanted = more.test(row);
      }
    } catch (SQLException e) {
      throw forget(sql, e);
    }
    return rows;
  }

  <T> Optional<T> first(String sql, RowReader<T> reader, @Nullable Object... values)
      throws SQLException {
    return queryWhile(row -> false, sql, reader, values).stream().findFirst();
  }

  long number(String sql, @Nullable Object... values) throws SQLException {
    return first(sql, row -> row.getLong(1), values).orElseThrow();
  }

  private PreparedStatement bind(String sql, @Nullable Object... values) throws SQLException {
    PreparedStatement statement = prepared.get(sql);
    if (statement == null) {
      statement = connection.prepareStatement(sql);
      prepared.put(sql, statement);
    }
    for (int i = 0; i < values.length; i++) {
      statement.setObject(i + 1, values[i]);
    }
    return statement;
  }

  /** The driver closes a statement after some failures. */
  private SQLException forget(String sql, SQLException failure) {
    PreparedStatement statement = prepared.remove(sql);
    if (statement != null) {
      try {
        statement.close();
      } catch (SQLException e) {
        failure.addSuppressed(e);
      }
    }
    return failure;
  }

  @Override
  public void close() throws SQLException {
    connection.close();
  }
}
