package io.trainyard.desktop.page.settings;

import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.context.PageName;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.ChoiceNames;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.control.ShortcutTexts;
import io.trainyard.desktop.control.TitledCard;
import io.trainyard.desktop.page.Page;
import io.trainyard.desktop.preferences.DesktopSettings;
import io.trainyard.desktop.text.Language;
import io.trainyard.desktop.text.Translations;
import io.trainyard.desktop.theme.Theme;
import io.trainyard.localcluster.home.TrainyardHome;
import java.util.Locale;
import java.util.function.BiConsumer;
import javafx.scene.Node;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.Slider;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.ToggleGroup;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/** Settings for clusters, theme, language and charts. Changes apply immediately. */
public final class SettingsPage extends Page {
  private static final double WIDTH = 760;

  public SettingsPage(PageContext context, TrainyardHome home) {
    super(PageName.SETTINGS, context);

    TitledCard look =
        new TitledCard(
            texts.get("settings.look"),
            line(texts.get("settings.theme"), themes()),
            line(texts.get("settings.language"), languages()),
            line(texts.get("settings.charts"), charts()));
    TitledCard about =
        new TitledCard(
            texts.get("settings.about"),
            line(texts.get("settings.home"), LabelFactory.of(home.folder().toString(), "mono")),
            LabelFactory.wrapped(texts.get("settings.fonts"), "caption"));
    VBox page = new VBox(new ClustersCard(context, home), look, shortcuts(texts), about);
    page.getStyleClass().add("page");
    page.setMaxWidth(WIDTH + 48);
    setContent(Nodes.scrolling(page));
  }

  private static HBox line(String name, Node value) {
    var label = LabelFactory.of(name, "medium");
    label.setMinWidth(200);
    return LabelFactory.line(16, label, value);
  }

  private Node themes() {
    ToggleGroup group = new ToggleGroup();
    HBox buttons = new HBox(8);
    for (Theme theme : Theme.values()) {
      String word = theme.name().toLowerCase(Locale.ROOT);
      ToggleButton button = Buttons.toggle("theme-" + word, texts.get("settings.theme." + word));
      button.setToggleGroup(group);
      button.setSelected(context.activeTheme().theme().get() == theme);
      button.setOnAction(event -> {
        button.setSelected(true);
        context.preferences().change(settings -> settings.withTheme(theme));
      });
      buttons.getChildren().add(button);
    }
    return buttons;
  }

  private Node languages() {
    ComboBox<Language> choice = new ComboBox<>();
    choice.getItems().setAll(Language.values());
    choice.setValue(texts.language());
    choice.setId("language");
    choice.setAccessibleText(texts.get("settings.language"));
    choice.setConverter(new ChoiceNames<>(Language::ownName));
    choice.setOnAction(event ->
        context.preferences().change(settings -> settings.withLanguage(choice.getValue())));
    return choice;
  }

  private Node charts() {
    DesktopSettings now = context.preferences().get();
    Slider slider = new Slider(1, 20, now.chartsPerSecond());
    slider.setBlockIncrement(1);
    slider.setAccessibleText(texts.get("settings.charts"));
    slider.setPrefWidth(180);
    var value = LabelFactory.muted(texts.get("settings.perSecond", now.chartsPerSecond()));
    slider
        .valueProperty()
        .addListener((o, before, moved) -> {
          int times = (int) Math.round(moved.doubleValue());
          value.setText(texts.get("settings.perSecond", times));
          context.preferences().change(settings -> settings.withChartsPerSecond(times));
        });
    return LabelFactory.line(12, slider, value);
  }

  private static TitledCard shortcuts(Translations texts) {
    GridPane grid = new GridPane();
    grid.setHgap(20);
    grid.setVgap(7);
    BiConsumer<String, String> row =
        (name, keys) -> {
          Label label = LabelFactory.of(keys, "mono");
          label.setMinWidth(Label.USE_PREF_SIZE);
          grid.addRow(
              grid.getRowCount(), label, LabelFactory.wrapped(texts.get("help." + name), "muted"));
        };
    row.accept("places", ShortcutTexts.of(texts, "1") + " … " + ShortcutTexts.of(texts, "4"));
    row.accept("find", ShortcutTexts.of(texts, "K"));
    row.accept("train", ShortcutTexts.of(texts, "N"));
    row.accept("settings", ShortcutTexts.of(texts, ","));
    row.accept("this", "F1");
    row.accept("command", "trainyard --help");
    return new TitledCard(texts.get("help.title"), grid);
  }
}
