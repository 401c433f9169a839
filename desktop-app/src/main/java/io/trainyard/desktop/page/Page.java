package io.trainyard.desktop.page;

import io.trainyard.contract.api.Route;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.context.PageName;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.KeyboardFocus;
import io.trainyard.desktop.text.Translations;
import java.util.List;
import javafx.beans.property.ReadOnlyStringWrapper;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.layout.Region;
import org.kordamp.ikonli.material2.Material2AL;

/**
 * A page of the window, created once and reused. Its title is that of its entry in the side bar,
 * until it sets another. All methods run on the JavaFX thread and must not block.
 */
public abstract class Page implements AutoCloseable {
  protected final PageContext context;
  protected final Translations texts;
  private final PageName name;
  private final ReadOnlyStringWrapper title;
  private List<Node> titleExtras = List.of();
  private List<Node> actions = List.of();
  private Node content = new Region();

  protected Page(PageName name, PageContext context) {
    this.context = context;
    this.texts = context.texts();
    this.name = name;
    this.title = new ReadOnlyStringWrapper(texts.get(name.titleKey()));
  }

  /** Returns the page's name. The page of a run has that of its place, {@link PageName#MODELS}. */
  public final PageName name() {
    return name;
  }

  /** The title in the top bar, which follows changes. */
  public final ObservableValue<String> title() {
    return title.getReadOnlyProperty();
  }

  protected final void setTitle(String text) {
    title.set(text);
  }

  /** Short additions beside the title, such as a count or a state. */
  public final List<Node> titleExtras() {
    return titleExtras;
  }

  /** Buttons at the right end of the top bar; the most important one is last. */
  public final List<Node> actions() {
    return actions;
  }

  protected final void setBar(List<Node> besideTitle, List<? extends Node> buttons) {
    titleExtras = besideTitle;
    actions = List.copyOf(buttons);
  }

  /** The content, which the constructor of each page sets once. */
  public final Node node() {
    return content;
  }

  protected final void setContent(Node node) {
    content = node;
  }

  /** Moves the keyboard focus to the control that is most likely needed first. */
  public void focus() {
    KeyboardFocus.moveInto(content);
  }

  /** Called each time the user asks for the page, even if it is visible. */
  public void onOpened() {}

  /** Called when the page becomes visible. Starts timers and streams. */
  public void onShown() {}

  /** Called when the page is no longer visible. Stops timers and streams. */
  public void onHidden() {}

  /** Called when the window closes or changes its language. */
  @Override
  public void close() {
    onHidden();
  }

  /** Returns the main button of the pages that list models. */
  protected static Button newTrainingButton(PageContext context) {
    Button button =
        Buttons.primary(
            Material2AL.ADD,
            context.texts().get("training.title"),
            () -> context.navigation().open(PageName.TRAINING));
    button.setId("new-training");
    return context.access().onlyFor(Route.SEND_TASK, button);
  }
}
