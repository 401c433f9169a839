package io.trainyard.desktop.page.services;

import io.trainyard.contract.cluster.KafkaStatus;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.control.TitledCard;
import io.trainyard.desktop.text.Translations;
import javafx.geometry.HPos;
import javafx.scene.control.Label;
import javafx.scene.layout.ColumnConstraints;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.Priority;
import org.jspecify.annotations.Nullable;

/** The Kafka topics with their partitions and replicas. */
final class KafkaTopicsCard extends TitledCard {
  private final Translations texts;
  private final GridPane grid = new GridPane();

  KafkaTopicsCard(Translations texts) {
    super(texts.get("services.kafka"));
    this.texts = texts;
    grid.setHgap(14);
    grid.setVgap(9);
    for (int i = 0; i < 4; i++) {
      ColumnConstraints column = new ColumnConstraints();
      column.setHalignment(i == 0 ? HPos.LEFT : HPos.RIGHT);
      column.setHgrow(i == 0 ? Priority.ALWAYS : Priority.NEVER);
      grid.getColumnConstraints().add(column);
    }
    getChildren().add(grid);
  }

  private Label heading(String key) {
    return whole(LabelFactory.caption(texts.get("services." + key)));
  }

  /** Keeps a label from being shortened. */
  private static Label whole(Label label) {
    label.setMinWidth(Label.USE_PREF_SIZE);
    return label;
  }

  void show(@Nullable KafkaStatus kafka) {
    grid.getChildren().clear();
    if (kafka == null) {
      note().setText("");
      grid.add(LabelFactory.wrapped(texts.get("services.kafkaUnknown"), "muted"), 0, 0, 4, 1);
      return;
    }
    KafkaStatus.GroupLag lag = kafka.lag();
    note()
        .setText(
            lag == null
                ? texts.get("services.underReplicated", kafka.underReplicatedPartitions())
                : texts.get(
                    "services.kafkaFacts", kafka.underReplicatedPartitions(), lag.records()));
    grid.addRow(0, heading("topic"), heading("partitions"), heading("replicas"), heading("behind"));
    int row = 1;
    for (KafkaStatus.Topic topic : kafka.topics()) {
      Label behind = new Label(Integer.toString(topic.underReplicated()));
      Nodes.mark(behind, "warning-text", topic.underReplicated() > 0);
      grid.addRow(
          row++,
          whole(LabelFactory.of(topic.name(), "mono")),
          new Label(Integer.toString(topic.partitions())),
          new Label(Integer.toString(topic.replicationFactor())),
          behind);
    }
  }
}
