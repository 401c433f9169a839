package io.trainyard.desktop.shared.change;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.dataset.DatasetList;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.dataset.VersionChanges;
import io.trainyard.contract.dataset.VersionInfo;
import io.trainyard.desktop.WindowThread;
import io.trainyard.desktop.page.FakeWindow;
import io.trainyard.desktop.page.run.FakeConnection;
import io.trainyard.desktop.page.run.TestMaster;
import io.trainyard.desktop.shared.choice.ModelOptions;
import io.trainyard.desktop.theme.StyleSheets;
import io.trainyard.desktop.theme.Theme;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.Labeled;
import javafx.scene.layout.VBox;

/** A window that shows the dataset "own" with the classes a and b, whose master is the test's. */
final class ChangedDataset implements AutoCloseable {
  static final String VERSIONS = "/api/v1/datasets/id/versions";

  final TestMaster master = new TestMaster();
  final FakeWindow window = new FakeWindow();
  final List<DatasetView> versions = new ArrayList<>();
  final Deque<Object> savingAnswers = new ArrayDeque<>();
  final DatasetChanges changes;
  final VBox page = new VBox();
  private boolean saving;

  ChangedDataset(Path folder, ModelOptions kind) throws Exception {
    WindowThread.start();
    versions.add(Objects.requireNonNull(kind.dataset()));
    changes = new DatasetChanges(window.context(new FakeConnection(master.client()), folder));
    master.onEach(VERSIONS, this::answer);
    act(() -> {
      page.getChildren().add(new ChangeBar(changes, page, /* savesOnly= */ true));
      StyleSheets.apply(new Scene(page, 760, 520), Theme.LIGHT);
      changes.open("id", Optional.of("a"));
    });
  }

  /** Saving and listing share a path. */
  private Object answer() {
    Object answer = saving ? savingAnswers.pop() : new DatasetList(versions, List.of(), null);
    saving = false;
    return answer;
  }

  /** Stores the next version, which has corrected one label. */
  DatasetView addVersion() throws IOException {
    int number = versions.size() + 1;
    ObjectNode view = (ObjectNode) Json.tree(Json.bytes(versions.get(0)));
    view.put("id", "id" + number)
        .putPOJO(
            "version",
            new VersionInfo(number, "id", new VersionChanges(1, 0, 0, 0, 0, Map.of(), null), null));
    versions.add(0, Json.read(Json.bytes(view), DatasetView.class));
    return versions.get(0);
  }

  /** Presses a button that saves, and returns what it has sent. */
  String save(String button, Object answer) throws Exception {
    savingAnswers.add(answer);
    return WindowThread.get(() -> {
      window.tasks().doAll();
      saving = true;
      ((Button) page.lookup(button)).fire();
      while (saving) {
        window.tasks().doOne();
      }
      String sent = master.body(VERSIONS);
      window.tasks().doAll();
      return Objects.requireNonNull(sent);
    });
  }

  void act(Runnable action) throws Exception {
    WindowThread.get(() -> {
      action.run();
      window.tasks().doAll();
      page.applyCss();
      page.layout();
      return page;
    });
  }

  List<String> texts() throws Exception {
    return WindowThread.get(() ->
        visible(page)
            .filter(Labeled.class::isInstance)
            .map(node -> ((Labeled) node).getText())
            .toList());
  }

  private static Stream<Node> visible(Node node) {
    Stream<Node> children =
        node instanceof javafx.scene.Parent parent
            ? parent.getChildrenUnmodifiable().stream()
            : Stream.empty();
    return Stream.concat(
        Stream.of(node), children.filter(Node::isVisible).flatMap(ChangedDataset::visible));
  }

  @Override
  public void close() {
    master.close();
  }
}
