package io.trainyard.cli.text;

import io.trainyard.contract.run.RunState;
import io.trainyard.contract.search.SearchState;

/** Adds colours to text with ANSI escape codes, if colours are enabled. */
public record Style(boolean colour) {
  public static final Style PLAIN = new Style(false);

  public String bold(String text) {
    return with("1", text);
  }

  public String dim(String text) {
    return with("2", text);
  }

  public String good(String text) {
    return with("32", text);
  }

  public String caution(String text) {
    return with("33", text);
  }

  public String alarm(String text) {
    return with("31", text);
  }

  public String state(RunState state) {
    return switch (state) {
      case SUCCEEDED -> good(state.name());
      case FAILED -> alarm(state.name());
      case CANCELLED, PAUSED, PAUSING -> caution(state.name());
      case QUEUED, STARTING -> state.name();
      case RUNNING -> with("36", state.name());
    };
  }

  public String state(SearchState state) {
    return switch (state) {
      case RUNNING -> with("36", state.name());
      case PAUSED, CANCELLED -> caution(state.name());
      case FINISHED -> good(state.name());
    };
  }

  private String with(String code, String text) {
    return colour ? "\u001b[" + code + "m" + text + "\u001b[0m" : text;
  }
}
