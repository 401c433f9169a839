package io.trainyard.store.table;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.contract.token.TokenView;
import io.trainyard.store.testing.Samples;
import io.trainyard.store.testing.TestStores;
import io.trainyard.store.testing.WithBothStores;
import org.junit.jupiter.api.Test;

@WithBothStores
record TokenStoreIT(TestStores stores) {
  @Test
  void aRevokedTokenNeverComesBack() {
    TokenStore tokens = stores.stores().tokens();
    TokenView token = new TokenView("id", "shop", null, Samples.NOON, null);

    tokens.add("kept", token);
    tokens.add("ended", token);
    tokens.revoke("ended");
    tokens.add("ended", token);

    assertThat(tokens.read().valid()).containsEntry("kept", token).doesNotContainKey("ended");
    assertThat(tokens.read().revoked()).contains("ended").doesNotContain("kept");
  }
}
