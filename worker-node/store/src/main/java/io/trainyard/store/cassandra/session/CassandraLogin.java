package io.trainyard.store.cassandra.session;

public record CassandraLogin(String user, String password) {
  @Override
  public String toString() {
    return "CassandraLogin[" + user + "]";
  }
}
