package io.trainyard.contract.script;

import java.util.List;

/** The media of one name and step, in the order in which they were logged. */
public record ScriptMediaList(List<ScriptMedia> items) {
  public ScriptMediaList {
    items = List.copyOf(items);
  }
}
