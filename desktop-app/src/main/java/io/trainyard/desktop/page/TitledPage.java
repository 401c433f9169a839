package io.trainyard.desktop.page;

import io.trainyard.desktop.text.Translations;
import javafx.beans.property.ReadOnlyStringWrapper;
import javafx.beans.value.ObservableValue;

/** A page whose title is that of its entry in the side bar, until it sets another. */
public abstract class TitledPage implements Page {
  private final PageName name;
  private final ReadOnlyStringWrapper title;

  protected TitledPage(PageName name, Translations texts) {
    this.name = name;
    this.title = new ReadOnlyStringWrapper(texts.get(name.titleKey()));
  }

  @Override
  public final PageName name() {
    return name;
  }

  @Override
  public final ObservableValue<String> title() {
    return title.getReadOnlyProperty();
  }

  protected final void setTitle(String text) {
    title.set(text);
  }
}
