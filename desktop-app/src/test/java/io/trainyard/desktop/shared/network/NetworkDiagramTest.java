package io.trainyard.desktop.shared.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.model.LayerView;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.run.NetworkPreview;
import io.trainyard.desktop.page.SampleNetworks;
import java.util.List;
import java.util.stream.IntStream;
import javafx.scene.Group;
import javafx.scene.text.Text;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.testfx.api.FxToolkit;

class NetworkDiagramTest {
  @BeforeAll
  static void startToolkit() throws Exception {
    FxToolkit.registerPrimaryStage();
  }

  @Test
  void namesWidthsOnACardAndShapesWhereThereIsRoom() {
    assertThat(captions(draw(SampleNetworks.plain(), 210, 92))).containsExactly("8", "24", "2");
    assertThat(captions(draw(SampleNetworks.plain(), 760, 128)))
        .containsSequence("conv", "8×32×32", "maxpool", "8×16×16", "dense", "24");
  }

  @Test
  void drawsAShortcutAsASkipConnectionAndNotAsALayer() {
    NetworkDiagram diagram = draw(SampleNetworks.residual(), 760, 128);

    assertThat(diagram.lookupAll(".art-skip")).hasSize(1);
    assertThat(captions(diagram)).containsOnlyOnce("conv");
  }

  @Test
  void sixtyLayersStayInsideACard() {
    LayerView[] layers =
        IntStream.rangeClosed(1, 60)
            .mapToObj(number -> SampleNetworks.layer("conv", number, null, 1, 128, 32, 32))
            .toArray(LayerView[]::new);

    NetworkDiagram diagram = draw(SampleNetworks.of("", layers), 210, 92);

    assertThat(diagram.lookupAll(".art-box"))
        .hasSize(60)
        .allMatch(box -> diagram.getLayoutBounds().contains(box.getBoundsInParent()));
    assertThat(captions(diagram)).hasSizeBetween(2, 10);
  }

  private static NetworkDiagram draw(NetworkPreview network, double width, double height) {
    NetworkDiagram diagram = new NetworkDiagram(ModelType.CNN, false);
    diagram.show(network.inputShape(), network.table());
    diagram.resize(width, height);
    return diagram;
  }

  private static List<String> captions(NetworkDiagram diagram) {
    return ((Group) diagram.getChildren().get(0))
        .getChildren().stream()
            .filter(Text.class::isInstance)
            .map(text -> ((Text) text).getText())
            .toList();
  }
}
