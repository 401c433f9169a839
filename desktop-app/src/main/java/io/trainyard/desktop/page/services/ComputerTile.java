package io.trainyard.desktop.page.services;

import io.trainyard.contract.cluster.ComputerView;
import io.trainyard.contract.cluster.ScriptOffer;
import io.trainyard.contract.codec.Words;
import io.trainyard.contract.run.RunView;
import io.trainyard.contract.team.Person;
import io.trainyard.desktop.cluster.ClusterSnapshot;
import io.trainyard.desktop.cluster.WorkerActivity;
import io.trainyard.desktop.control.Buttons;
import io.trainyard.desktop.control.ClickableNode;
import io.trainyard.desktop.control.LabelFactory;
import io.trainyard.desktop.control.Nodes;
import io.trainyard.desktop.control.StatePill;
import io.trainyard.desktop.control.StatusTone;
import io.trainyard.desktop.text.RunTexts;
import io.trainyard.desktop.text.Translations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.javafx.FontIcon;
import org.kordamp.ikonli.material2.Material2AL;

/** One computer: what it has, what it does, and what it has contributed. */
final class ComputerTile extends VBox {
  private static final double WIDTH = 300;
  private static final double COMPACT_WIDTH = 270;
  private static final int MAX_CHOICES = 16;

  private final Translations texts;
  private final ComputerActions actions;
  private final Label role = LabelFactory.caption("");
  private final StatePill state = new StatePill();
  private final Label activity = LabelFactory.wrapped("");
  private final Label facts = LabelFactory.wrapped("", "caption");
  private final Label gpus = LabelFactory.optional("caption");
  private final Label scripts = LabelFactory.optional("caption");
  private final Label contribution = LabelFactory.optional("caption");
  private final MenuButton cores = new MenuButton();
  private final Button pause;
  private final Button remove;
  private final HBox buttons;

  ComputerTile(Translations texts, String name, ComputerActions actions, Runnable showLoad) {
    this.texts = texts;
    this.actions = actions;
    pause = Buttons.small(texts.get("computers.pause"), actions::pause);
    pause.setId("pause-computer");
    cores.setId("limit-cores");
    cores.getStyleClass().add("small");
    remove = Buttons.small(texts.get("people.remove"), () -> actions.remove(name));
    buttons = LabelFactory.line(8, cores, pause, remove);
    buttons.addEventHandler(MouseEvent.MOUSE_CLICKED, MouseEvent::consume);
    buttons.addEventHandler(
        KeyEvent.KEY_PRESSED,
        key -> {
          if (key.getCode() == KeyCode.ENTER || key.getCode() == KeyCode.SPACE) {
            key.consume();
          }
        });
    getChildren()
        .addAll(
            LabelFactory.line(
                8,
                LabelFactory.strong(name),
                role,
                LabelFactory.spacer(),
                state,
                new FontIcon(Material2AL.CHEVRON_RIGHT)),
            activity,
            facts,
            gpus,
            scripts,
            contribution,
            buttons);
    getStyleClass().addAll("service-node", "pickable");
    setId("computer-" + name);
    ClickableNode.makeClickable(this, texts.get("computers.load.title", name), showLoad);
  }

  /** Only its own user can limit or pause a computer. A compact tile, one of many, has no past. */
  void show(ComputerView computer, boolean own, boolean compact, ClusterSnapshot snapshot) {
    role.setText(
        own ? texts.get("computers.own") : computer.hasMaster() ? texts.get("computers.host") : "");
    showWork(computer, snapshot);
    Nodes.fixWidth(this, compact ? COMPACT_WIDTH : WIDTH);
    facts.setText(facts(computer));
    showOffer(
        Objects.requireNonNullElse(computer.scripts(), ScriptOffer.NONE), snapshot.me().name());
    contribution.setText(
        compact || computer.helpedRuns() == 0
            ? ""
            : texts.get(
                "computers.helped",
                computer.helpedRuns(),
                texts.formats().duration(Duration.ofSeconds(Math.round(computer.savedSeconds())))));
    Nodes.setShown(cores, own && computer.cores() > 1);
    Nodes.setShown(pause, own && !computer.hasMaster());
    Nodes.setShown(remove, !own && !computer.hasMaster() && actions.hosts());
    Nodes.setShown(buttons, buttons.getChildren().stream().anyMatch(Node::isVisible));
    showCores(computer);
  }

  private void showWork(ComputerView computer, ClusterSnapshot snapshot) {
    boolean lost = computer.state().equals("LOST");
    List<RunView> running =
        lost
            ? List.of()
            : snapshot.runs().stream()
                .filter(run -> WorkerActivity.isScriptOn(computer.name(), computer.workers(), run))
                .toList();
    Optional<RunView> run = Optional.ofNullable(computer.runId()).flatMap(snapshot::run);
    boolean onlyScripts = !running.isEmpty() && run.flatMap(RunView::asTraining).isEmpty();
    String shown = onlyScripts ? "SCRIPT" : computer.state();
    state.show(
        lost ? StatusTone.DANGER : StatusTone.SUCCESS,
        texts.find("computers.state." + shown).orElse(shown));
    String reason = Objects.requireNonNullElse(computer.idleReason(), shown);
    activity.setText(
        onlyScripts
            ? texts.get(
                "computers.does.SCRIPT", RunTexts.name(running.getFirst()), running.size() - 1)
            : texts
                .find("computers.does." + reason, run.map(RunTexts::name).orElse(""))
                .orElse(""));
  }

  private String facts(ComputerView computer) {
    List<String> all =
        new ArrayList<>(
            List.of(
                texts.get("computers.cores", computer.cores()),
                texts.formats().bytes(computer.memoryBytes())));
    if (computer.threads() != null && computer.threads() < computer.cores()) {
      all.add(1, texts.get("computers.gives", computer.threads()));
    }
    if (computer.linkMegabits() != null) {
      all.add(texts.get("computers.link", Math.round(computer.linkMegabits())));
    }
    if (computer.roundTripMillis() != null && !computer.hasMaster()) {
      all.add(texts.formats().millis(computer.roundTripMillis()));
    }
    return String.join(" · ", all);
  }

  private void showOffer(ScriptOffer offer, String me) {
    Map<String, Long> equal =
        offer.gpus().stream()
            .collect(Collectors.groupingBy(this::name, LinkedHashMap::new, Collectors.counting()));
    gpus.setText(
        equal.entrySet().stream()
            .map(gpu -> texts.get("computers.gpus", gpu.getValue(), gpu.getKey()))
            .collect(Collectors.joining("\n")));
    scripts.setText(whoseScripts(offer.people(), me));
  }

  private String whoseScripts(List<String> people, String me) {
    String others =
        people.stream()
            .filter(person -> !person.equals(me))
            .map(person ->
                person.equals(Person.HOST)
                    ? texts.get("computers.scripts.host")
                    : Words.safe(person))
            .collect(Collectors.joining(", "));
    if (people.contains(me)) {
      return others.isEmpty()
          ? texts.get("computers.scripts.yours")
          : texts.get("computers.scripts.yoursAnd", others);
    }
    return others.isEmpty()
        ? texts.get("computers.scripts.off")
        : texts.get("computers.scripts.for", others);
  }

  private String name(ScriptOffer.Gpu gpu) {
    return Words.safe(gpu.name())
        + (gpu.memoryBytes() == 0 ? "" : ", " + texts.formats().bytes(gpu.memoryBytes()));
  }

  private void showCores(ComputerView computer) {

    cores.setText(texts.get("computers.limit"));
    if (cores.getItems().isEmpty()) {
      int step = (computer.cores() + MAX_CHOICES - 1) / MAX_CHOICES;
      IntStream.iterate(computer.cores(), count -> count > 0, count -> count - step)
          .forEach(count ->
              cores
                  .getItems()
                  .add(
                      Buttons.menuItem(
                          texts.get("computers.cores", count), () -> actions.limit(count))));
    }
  }
}
