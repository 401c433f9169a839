package io.trainyard.desktop.context;

import java.util.List;
import org.kordamp.ikonli.Ikon;
import org.kordamp.ikonli.material2.Material2OutlinedAL;
import org.kordamp.ikonli.material2.Material2OutlinedMZ;

/** The pages of the window. Each belongs to a place, which is an entry of the side bar. */
public enum PageName {
  HOME("home.title", Material2OutlinedAL.HOME),
  DATA("datasets.title", Material2OutlinedAL.LAYERS),
  MODELS("models.title", Material2OutlinedAL.ALL_INBOX),
  SERVICES("services.title", Material2OutlinedAL.DNS),
  SETTINGS("settings.title", Material2OutlinedMZ.SETTINGS),
  TRAINING("training.title", Material2OutlinedAL.ADD),
  COMPARE("compare.title", Material2OutlinedMZ.SHOW_CHART),
  SEARCH("search.new", Material2OutlinedMZ.TUNE);

  /** Ctrl+1 to Ctrl+4 open them. */
  public static final List<PageName> PLACES = List.of(HOME, DATA, MODELS, SERVICES);

  private final String titleKey;

  @SuppressWarnings("ImmutableEnumChecker") // Icons are enum constants.
  private final Ikon icon;

  PageName(String titleKey, Ikon icon) {
    this.titleKey = titleKey;
    this.icon = icon;
  }

  public PageName place() {
    return PLACES.contains(this) || this == SETTINGS ? this : MODELS;
  }

  public String titleKey() {
    return titleKey;
  }

  public Ikon icon() {
    return icon;
  }
}
