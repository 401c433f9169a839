package io.trainyard.desktop.page.run;

import io.trainyard.contract.run.ModelChoice;
import io.trainyard.contract.run.RunView;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.ProgressMeter;
import io.trainyard.desktop.text.PreparationProgress;
import io.trainyard.desktop.text.ReasonTexts;
import io.trainyard.desktop.text.Translations;
import java.time.Duration;
import java.util.Optional;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;

/** The download of an encoder's weights and the encoding of the items; invisible at other times. */
final class PreparationCard extends VBox {
  private final Translations texts;
  private final Label step = LabelFactory.strong("");
  private final Label left = LabelFactory.muted("");
  private final ProgressMeter meter = new ProgressMeter();
  private final Label choice = LabelFactory.optional("muted");

  PreparationCard(Translations texts) {
    this.texts = texts;
    getStyleClass().add("card");
    setId("preparation");
    setMinHeight(USE_PREF_SIZE);
    getChildren().addAll(LabelFactory.line(10, step, LabelFactory.spacer(), left), meter, choice);
    managedProperty().bind(visibleProperty());
    setVisible(false);
  }

  void show(RunView run) {
    Optional<PreparationProgress> progress = PreparationProgress.of(run);
    setVisible(progress.isPresent());
    progress.ifPresent(now -> show(run, now));
  }

  private void show(RunView run, PreparationProgress now) {
    step.setText(
        switch (now.step()) {
          case WEIGHTS -> ReasonTexts.sentence(texts, run);
          case ENCODING -> texts.get("run.encoding", now.done(), now.total());
        });
    Duration time = now.left();
    left.setText(time == null ? "" : texts.get("home.left", texts.formats().duration(time)));
    meter.show(now.share());
    ModelChoice why = run.choice();
    choice.setText(why == null ? "" : ReasonTexts.of(texts, why));
  }
}
