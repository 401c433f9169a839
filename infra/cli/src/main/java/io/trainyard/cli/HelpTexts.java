package io.trainyard.cli;

import io.trainyard.contract.run.ModelType;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Locale;
import java.util.ResourceBundle;

/** The texts of {@code help.properties}, and the list of model types, to which they refer. */
final class HelpTexts extends ResourceBundle {
  private static final String MODEL_TYPES = "model-types";

  private final ResourceBundle file = getBundle("io.trainyard.cli.help", Locale.ROOT);

  @Override
  protected Object handleGetObject(String key) {
    return key.equals(MODEL_TYPES) ? ModelType.overview(Locale.ROOT) : file.getObject(key);
  }

  @Override
  public Enumeration<String> getKeys() {
    List<String> keys = Collections.list(file.getKeys());
    keys.add(MODEL_TYPES);
    return Collections.enumeration(keys);
  }
}
