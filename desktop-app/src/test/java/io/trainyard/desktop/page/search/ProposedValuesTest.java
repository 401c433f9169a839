package io.trainyard.desktop.page.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.run.HyperparameterCatalog;
import io.trainyard.contract.run.HyperparameterDefinition;
import io.trainyard.contract.run.ModelType;
import io.trainyard.contract.search.SearchMethod;
import io.trainyard.contract.search.SearchRange;
import io.trainyard.contract.search.SearchRange.Options;
import io.trainyard.desktop.page.SampleOptions;
import io.trainyard.desktop.shared.choice.ModelOption;
import io.trainyard.desktop.shared.choice.ModelOptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ProposedValuesTest {

  @ParameterizedTest
  @EnumSource
  void everyHyperparameterAllowsItsProposedValues(ModelType model) {
    for (HyperparameterDefinition<?> known : HyperparameterCatalog.all()) {
      if (known.defaultOf(model).isPresent() && known != HyperparameterCatalog.TIME) {
        for (SearchMethod method : SearchMethod.values()) {
          String proposed =
              new ProposedValues(SampleOptions.photos(), ModelOption.of(model), method).of(known);
          SearchRange range = SearchRange.parse(known, proposed);

          assertThat(range.size()).as(known.key()).isGreaterThan(1);
          assertThat(range instanceof Options || method != SearchMethod.GRID).isTrue();
        }
      }
    }
  }

  @ParameterizedTest
  @EnumSource
  void proposesSmallerAndLargerNetworks(ModelType model) {
    assertThat(
            new ProposedValues(ModelOptions.UNKNOWN, ModelOption.of(model), SearchMethod.ASHA)
                .of(HyperparameterCatalog.UNITS))
        .isEqualTo(model == ModelType.MLP ? "256,128/512,256/1024,512" : "64/128/256");
  }

  @Test
  void startsFromTheLayersThatSuitTheDataset() {
    ProposedValues proposals =
        new ProposedValues(
            SampleOptions.photos(), ModelOption.of(ModelType.CNN), SearchMethod.ASHA);

    assertThat(proposals.of(HyperparameterCatalog.FILTERS))
        .isEqualTo("4,8,16,32/8,16,32,64/16,32,64,128");
  }
}
