package io.trainyard.desktop.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.desktop.WindowThread;
import io.trainyard.desktop.theme.StyleSheets;
import io.trainyard.desktop.theme.Theme;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import javafx.scene.text.Text;
import javafx.stage.Stage;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class TableColumnsTest {
  private static final String LONG = "Testgenauigkeit";

  @BeforeAll
  static void startToolkit() throws Exception {
    WindowThread.start();
  }

  @Test
  void aSortedColumnShowsItsWholeHeading() throws Exception {
    assertThat(WindowThread.get(() -> headingOfSortedColumn(false))).isNotEqualTo(LONG);
    assertThat(WindowThread.get(() -> headingOfSortedColumn(true))).isEqualTo(LONG);
  }

  private static String headingOfSortedColumn(boolean inFull) {
    StyleSheets.loadFonts();
    TableColumn<String, String> column = new TableColumn<>(LONG);
    column.setPrefWidth(80);
    if (inFull) {
      TableColumns.showHeadingInFull(column);
    }
    TableView<String> table = new TableView<>();
    table.getColumns().add(column);
    table.getSortOrder().add(column);
    Scene scene = new Scene(table, 400, 200);
    StyleSheets.apply(scene, Theme.LIGHT);
    Stage stage = new Stage();
    stage.setScene(scene);
    stage.show();
    Node heading = table.lookup(".column-header > .label");
    String text = ((Text) heading.lookup(".text")).getText();
    stage.close();
    return text;
  }
}
