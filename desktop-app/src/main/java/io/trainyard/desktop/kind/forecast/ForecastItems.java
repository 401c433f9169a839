package io.trainyard.desktop.kind.forecast;

import io.trainyard.contract.dataset.ForecastPreparation;
import io.trainyard.contract.forecast.ForecastSource;
import io.trainyard.desktop.context.PageContext;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.EmptyStatePanel;
import io.trainyard.desktop.control.TitledCard;
import io.trainyard.desktop.kind.ExampleRequest;
import io.trainyard.desktop.kind.FileButtons;
import io.trainyard.desktop.kind.GivenFiles;
import io.trainyard.desktop.kind.ItemInput;
import io.trainyard.desktop.kind.ModelItems;
import io.trainyard.desktop.kind.Questions;
import io.trainyard.desktop.text.Translations;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.layout.FlowPane;
import org.kordamp.ikonli.material2.Material2MZ;

/** A forecast goes on from its own history, or from a table with a newer one. */
public record ForecastItems(ForecastPreparation forecast) implements ModelItems {
  /** Writes an empty table, which makes a forecast go on from its own history. Blocks. */
  public static Path ownHistory() {
    try {
      Path empty = Files.createTempFile("trainyard-history", ".csv");
      empty.toFile().deleteOnExit();
      return empty;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public String hintKey() {
    return "models.takes.forecast";
  }

  @Override
  public Optional<String> labelName() {
    return Optional.of(forecast.source().label());
  }

  /** Each model has its own weights, but those of one table take the same newer rows. */
  @Override
  public boolean sameAs(ModelItems other) {
    return other instanceof ForecastItems items
        && items.forecast.source().equals(forecast.source());
  }

  @Override
  public ExampleRequest exampleRequest() {
    return new ExampleRequest(true, "text/csv", "");
  }

  @Override
  public ItemInput newInput(PageContext context, FileButtons files, Questions questions) {
    Translations texts = context.texts();
    ForecastSource source = forecast.source();
    String columns =
        Stream.of(
                forecast.namingColumns(List.of()),
                source.inputColumns(true),
                source.inputColumns(false),
                List.of(source.label()))
            .flatMap(List::stream)
            .collect(Collectors.joining(", "));
    Node hint =
        new EmptyStatePanel(
            Material2MZ.SHOW_CHART,
            texts.get("models.forecast.drop"),
            texts.get("models.forecast.hint", columns));
    Button own =
        Buttons.withId(
            "own-history", texts.get("models.forecast.own"), () -> files.open().accept(List.of()));
    Node card =
        new TitledCard(
            texts.get("models.forecast.title"), hint, new FlowPane(8, 8, own, files.file()));
    card.getStyleClass().add("drawing-card");
    return () -> card;
  }

  @Override
  public GivenFiles recognise(List<Path> given) {
    return given.size() > 1
        ? new GivenFiles.Unfit()
        : new GivenFiles.Whole(given.isEmpty() ? ownHistory() : given.get(0));
  }
}
