package io.trainyard.node.dataset.stored;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.trainyard.contract.codec.Json;
import io.trainyard.contract.dataset.AllowedChanges;
import io.trainyard.contract.dataset.DatasetManifest;
import io.trainyard.contract.dataset.DatasetView;
import io.trainyard.contract.error.CodedReason;
import io.trainyard.contract.error.ReasonCode;
import io.trainyard.node.dataset.VersionsFixture;
import java.io.IOException;
import java.time.LocalDate;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ChangeRulesTest extends VersionsFixture {
  private static final DatasetView OWN = view("id", "d", null);

  private static void assertAllowsNothing(
      DatasetView dataset, DatasetManifest manifest, ReasonCode code) {
    CodedReason why = CodedReason.of(code);
    assertThat(ChangeRules.of(dataset, manifest))
        .isEqualTo(new AllowedChanges(false, false, why.sentence(), why));
    assertThatThrownBy(() -> ChangeRules.check(dataset, manifest, /* adds= */ false))
        .hasMessage(why.sentence());
  }

  @Test
  void ordinaryDataAllowsEverythingAndMnistNothing() throws IOException {
    DatasetManifest manifest = storeAnimals().manifest();

    assertThat(ChangeRules.of(OWN, manifest)).isEqualTo(new AllowedChanges(true, true, null, null));
    assertAllowsNothing(view("id", "mnist", null), manifest, ReasonCode.CHANGE_BUILT_IN);
  }

  @Test
  void aSplitByTimeAllowsNoAdditionsForTheReasonThatSavingGives() throws IOException {
    StoredItems items =
        store(
            text("a.csv", table(90, row -> row % 2 == 0 ? "ant" : "bee")), Map.of("split", "time"));
    CodedReason why = CodedReason.of(ReasonCode.ADD_TO_SPLIT_BY_TIME);

    assertThat(ChangeRules.of(OWN, items.manifest()))
        .isEqualTo(new AllowedChanges(true, false, why.sentence(), why));
    assertThatThrownBy(() -> change(add(), text("m.csv", "x,y,label\n1,2,ant\n")))
        .hasMessage(why.sentence());
  }

  @Test
  void numbersAllowChangesUnlessTheyWereStoredRounded() throws IOException {
    DatasetManifest exact =
        store(
                text("a.csv", table(90, row -> row + ".5")),
                Map.of("label", "label", "predict", "number"))
            .manifest();
    ObjectNode rounded = (ObjectNode) Json.tree(Json.bytes(exact));
    rounded.remove("labelFloats");

    assertThat(ChangeRules.of(OWN, exact)).isEqualTo(AllowedChanges.ALL);
    assertAllowsNothing(
        OWN,
        Json.read(Json.bytes(rounded), DatasetManifest.class),
        ReasonCode.CHANGE_ROUNDED_NUMBERS);
  }

  @Test
  void aForecastAllowsNothing() throws IOException {
    String days =
        IntStream.range(0, 200)
            .mapToObj(day -> LocalDate.ofEpochDay(20_000L + day) + "," + (day * 7 % 31))
            .collect(Collectors.joining("\n", "date,sales\n", "\n"));

    StoredItems items = store(text("a.csv", days), Map.of("label", "sales", "horizon", "7"));

    assertAllowsNothing(OWN, items.manifest(), ReasonCode.CHANGE_FORECAST);
  }

  @Test
  void twoMillionItemsAreTheMost() {
    ChangeRules.checkSize(2_000_000);

    assertThatThrownBy(() -> ChangeRules.checkSize(2_000_001)).hasMessageContaining("2,000,000");
  }
}
