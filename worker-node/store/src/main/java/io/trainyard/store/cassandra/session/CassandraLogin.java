package io.trainyard.store.cassandra.session;

/** The user name and password for Cassandra. */
public record CassandraLogin(String user, String password) {
  @Override
  public String toString() {
    return "CassandraLogin[" + user + "]";
  }
}
