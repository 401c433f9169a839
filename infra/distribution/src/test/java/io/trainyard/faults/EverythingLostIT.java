package io.trainyard.faults;

import io.trainyard.acceptance.Mode;
import org.junit.jupiter.api.Tag;

@Tag("fault")
class EverythingLostIT extends EverythingLost {
  EverythingLostIT() {
    super(Mode.CLUSTER);
  }
}
