package io.trainyard.contract.api;

/** Values of the header User-Agent that the master knows. They grant nothing. */
public final class UserAgents {
  /** The control center. The master counts its predictions apart from those of other programs. */
  public static final String DESKTOP = "trainyard-desktop";

  private UserAgents() {}
}
