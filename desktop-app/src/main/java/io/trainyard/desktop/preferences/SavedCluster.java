package io.trainyard.desktop.preferences;

/**
 * A cluster that the user added by its address.
 *
 * @param name unique name for users
 * @param address URL of the master, such as {@code http://10.0.0.5:5000}
 * @param token access token; empty if the cluster requires none
 */
public record SavedCluster(String name, String address, String token) {
  @Override
  public String toString() {
    return "SavedCluster[" + name + ", " + address + ", token=secret]";
  }
}
