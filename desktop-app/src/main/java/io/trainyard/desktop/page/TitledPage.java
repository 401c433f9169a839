package io.trainyard.desktop.page;

import io.trainyard.desktop.text.Translations;
import java.util.List;
import javafx.beans.property.ReadOnlyStringWrapper;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;

/** A page whose title is that of its entry in the side bar, until it sets another. */
public abstract class TitledPage implements Page {
  private final PageName name;
  private final ReadOnlyStringWrapper title;
  private List<Node> titleExtras = List.of();
  private List<Node> actions = List.of();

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

  protected final void setBar(List<Node> besideTitle, List<? extends Node> buttons) {
    titleExtras = besideTitle;
    actions = List.copyOf(buttons);
  }

  @Override
  public final List<Node> titleExtras() {
    return titleExtras;
  }

  @Override
  public final List<Node> actions() {
    return actions;
  }
}
