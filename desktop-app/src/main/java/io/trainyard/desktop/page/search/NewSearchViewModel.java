package io.trainyard.desktop.page.search;

import io.trainyard.contract.dataset.LabelKind;
import io.trainyard.contract.encoder.Encoder;
import io.trainyard.contract.error.Problem;
import io.trainyard.contract.error.TrainyardException;
import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.HyperparameterDefinition;
import io.trainyard.contract.run.ModelDefaultsView;
import io.trainyard.contract.run.TabularRecipe;
import io.trainyard.contract.run.TaskRequest;
import io.trainyard.contract.search.SearchMethod;
import io.trainyard.contract.search.SearchRequest;
import io.trainyard.contract.search.SearchSpec;
import io.trainyard.desktop.control.hyperparameter.SettingCheck;
import io.trainyard.desktop.control.hyperparameter.SettingCheck.Fault;
import io.trainyard.desktop.shared.choice.ModelOption;
import io.trainyard.desktop.shared.choice.ModelOptions;
import io.trainyard.desktop.text.FailureMessage;
import io.trainyard.desktop.text.Translations;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javafx.beans.Observable;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;
import org.jspecify.annotations.Nullable;

/**
 * The input for a new search, and what is wrong with it. The checks are those of the cluster, which
 * also knows the dataset.
 */
final class NewSearchViewModel {
  static final String SPACE = "space";

  /** The fields that can show an error, besides the varied hyperparameters. */
  private static final Set<String> FIELDS =
      Set.of("model", "dataset", "method", "runs", "minutes", "name", SPACE);

  private final Translations texts;
  private final ObjectProperty<ModelOption> model =
      new SimpleObjectProperty<>(ModelOptions.UNKNOWN.best());
  private final StringProperty dataset = new SimpleStringProperty(TaskRequest.DEFAULT_DATASET);
  private final ObjectProperty<SearchMethod> method = new SimpleObjectProperty<>(SearchMethod.ASHA);
  private final StringProperty runs = new SimpleStringProperty("");
  private final StringProperty minutes = new SimpleStringProperty("");
  private final StringProperty name = new SimpleStringProperty("");
  private final ObservableList<VariedHyperparameter> varied =
      FXCollections.observableArrayList(
          row -> new Observable[] {row.hyperparameter(), row.values()});
  private final ReadOnlyObjectWrapper<@Nullable Problem> problem = new ReadOnlyObjectWrapper<>();
  private boolean passesCheck;
  private ModelOptions suitable = ModelOptions.UNKNOWN;

  NewSearchViewModel(Translations texts) {
    this.texts = texts;
    vary(HyperparameterCatalog.LEARNING_RATE);
    vary(HyperparameterCatalog.DROPOUT);
    model.addListener((property, before, now) -> updateProposals());
    method.addListener((property, before, now) -> updateProposals());
    Stream.<Observable>of(model, dataset, method, runs, minutes, name, varied)
        .forEach(input -> input.addListener(changed -> check()));
    check();
  }

  void vary(HyperparameterDefinition<?> hyperparameter) {
    varied.add(new VariedHyperparameter(hyperparameter, proposals()));
  }

  private ProposedValues proposals() {
    return new ProposedValues(suitable, model.get(), method.get());
  }

  private void updateProposals() {
    varied.removeIf(row -> !applies(row.hyperparameter().get()));
    List.copyOf(varied).forEach(row -> row.update(proposals()));
  }

  /**
   * Uses what the cluster knows about the dataset. The model type changes unless the user has
   * chosen one that suits it.
   */
  void use(ModelOptions known) {
    boolean chosen = !model.get().equals(suitable.best());
    suitable = known;
    if (!chosen || isUnsuitable(model.get())) {
      model.set(known.best());
    }
    updateProposals();
    check();
  }

  LabelKind label() {
    return suitable.label();
  }

  boolean isUnsuitable(ModelOption type) {
    return !suitable.offers(type) || reasonAgainst(type).isPresent();
  }

  /** What the cluster says about a model type that does not suit the dataset. */
  Optional<ModelDefaultsView> reasonAgainst(ModelOption type) {
    return suitable.reasonAgainst(type);
  }

  /** The models to list for the dataset. */
  List<ModelOption> offered() {
    return ModelOption.all().stream().filter(suitable::offers).toList();
  }

  /** The encoder of all trials; empty if they train from scratch, or the search varies it. */
  Optional<Encoder> encoder() {
    return Encoder.of(suitable.defaultsOf(model.get()))
        .filter(usual -> !varies(HyperparameterCatalog.ENCODER));
  }

  private boolean varies(HyperparameterDefinition<?> known) {
    return varied.stream().anyMatch(row -> row.hyperparameter().get() == known);
  }

  /** Checks the input. The result replaces a refusal of the cluster, which may be outdated. */
  private void check() {
    try {
      request().toSpec(null);
      passesCheck = true;
      problem.set(null);
    } catch (TrainyardException invalid) {
      passesCheck = false;
      problem.set(invalid.problem());
    }
  }

  ObjectProperty<ModelOption> model() {
    return model;
  }

  StringProperty dataset() {
    return dataset;
  }

  ObjectProperty<SearchMethod> method() {
    return method;
  }

  /** The number of trials; empty for the default. */
  StringProperty runs() {
    return runs;
  }

  /** The time limit; empty for none. */
  StringProperty minutes() {
    return minutes;
  }

  StringProperty name() {
    return name;
  }

  ObservableList<VariedHyperparameter> varied() {
    return varied;
  }

  /** The hyperparameters of the model type that are not varied yet. */
  List<HyperparameterDefinition<?>> free() {
    return HyperparameterCatalog.all().stream()
        .filter(this::applies)
        .filter(known -> known != HyperparameterCatalog.FINE_TUNE)
        .filter(known -> known != HyperparameterCatalog.GRADIENT)
        .filter(known -> known != HyperparameterCatalog.TIME)
        .filter(known -> !varies(known) && isUseful(known))
        .toList();
  }

  private boolean applies(HyperparameterDefinition<?> known) {
    return known.group() == HyperparameterDefinition.Group.BASIC
        || suitable.applicableTo(model.get(), suitable.defaultsOf(model.get())).contains(known);
  }

  /** ASHA decides itself how many epochs a trial gets. */
  private boolean isUseful(HyperparameterDefinition<?> known) {
    return known != HyperparameterCatalog.EPOCHS || method.get() != SearchMethod.ASHA;
  }

  Optional<Fault> runsError() {
    return wholeNumberError(runs, SearchRequest.MAX_RUNS, "search.fault.runs");
  }

  Optional<Fault> minutesError() {
    return wholeNumberError(minutes, SearchRequest.MAX_MINUTES, "search.fault.minutes");
  }

  private static Optional<Fault> wholeNumberError(StringProperty typed, int max, String key) {
    boolean valid =
        typed.get().isBlank() || parse(typed).filter(n -> n >= 1 && n <= max).isPresent();
    return valid ? Optional.empty() : Optional.of(SettingCheck.blocking(key));
  }

  private static Optional<Integer> parse(StringProperty typed) {
    try {
      return Optional.of(Integer.valueOf(typed.get().strip()));
    } catch (NumberFormatException e) {
      return Optional.empty();
    }
  }

  /** Whether the cluster can be asked; it may have refused the same input before. */
  boolean isValid() {
    return passesCheck
        && !isUnsuitable(model.get())
        && runsError().isEmpty()
        && minutesError().isEmpty();
  }

  /** The search as the cluster would complete it; empty while the input is invalid. */
  Optional<SearchSpec> spec() {
    return isValid() ? Optional.of(request().toSpec(null)) : Optional.empty();
  }

  /** How long the master expects one training of the chosen model to take. */
  Optional<Duration> expectedTraining() {
    return suitable.timeAloneOf(model.get());
  }

  /** The request to submit. Call it only if the input is valid. */
  SearchRequest request() {
    Map<String, String> space = new LinkedHashMap<>();
    varied.forEach(row -> space.put(row.key(), row.values().get().strip()));
    String typedName = name.get().isBlank() ? null : name.get().strip();
    Map<String, Object> common = new LinkedHashMap<>();
    encoder().ifPresent(encoder -> common.put(HyperparameterCatalog.ENCODER.key(), encoder.key()));
    if (TabularRecipe.isUsedBy(suitable.defaultsOf(model.get()))
        && !varies(HyperparameterCatalog.RECIPE)) {
      common.put(HyperparameterCatalog.RECIPE.key(), TabularRecipe.NAME);
    }
    return new SearchRequest(
        model.get().type().name(),
        space,
        parse(runs).orElse(null),
        parse(minutes).orElse(null),
        method.get(),
        TaskRequest.ofDataset(dataset.get()).withName(typedName).withAdditional(common),
        null);
  }

  /** The first problem with the input, found here or by the cluster; null if there is none. */
  ReadOnlyObjectProperty<@Nullable Problem> problem() {
    return problem.getReadOnlyProperty();
  }

  /** Shows why the cluster refused the search, until the input changes. */
  void refused(Problem answer) {
    problem.set(answer);
  }

  /** What is wrong with a field, such as {@code dataset} or {@code learningRate}. */
  Optional<String> errorOf(String field) {
    return faultyField().filter(field::equals).flatMap(known -> detail());
  }

  /** What is unusual about the values of a hyperparameter, but allowed. */
  Optional<Fault> warningOf(String key) {
    return passesCheck && key.equals(HyperparameterCatalog.LEARNING_RATE.key())
        ? SettingCheck.divergence(request().highestLearningRate())
        : Optional.empty();
  }

  /** A problem that belongs to no field of the form. */
  Optional<String> generalError() {
    return faultyField().isPresent() ? Optional.empty() : detail();
  }

  private Optional<String> detail() {
    return Optional.ofNullable(problem.get())
        .map(failure -> FailureMessage.happened(texts, failure));
  }

  /** The field that the problem names, if the form has it. */
  private Optional<String> faultyField() {
    return Optional.ofNullable(problem.get())
        .map(Problem::field)
        .map(named ->
            HyperparameterCatalog.find(named).map(HyperparameterDefinition::key).orElse(named))
        .filter(field ->
            FIELDS.contains(field) || varied.stream().anyMatch(row -> row.key().equals(field)));
  }
}
