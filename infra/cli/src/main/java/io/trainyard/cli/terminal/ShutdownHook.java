package io.trainyard.cli.terminal;

/** An action that runs if the program ends, as after Ctrl+C, before the hook is closed. */
public final class ShutdownHook {
  private final Thread thread;

  public ShutdownHook(String name, Runnable action) {
    thread = new Thread(action, name);
  }

  public void install() {
    Runtime.getRuntime().addShutdownHook(thread);
  }

  public void close() {
    try {
      Runtime.getRuntime().removeShutdownHook(thread);
    } catch (IllegalStateException shuttingDown) {
      // The action is running already.
      return;
    }
  }
}
