package io.trainyard.faults;

import io.trainyard.acceptance.Mode;
import io.trainyard.acceptance.OwnCluster;

@OwnCluster(OwnCluster.NONE)
class EverythingLostEmbeddedIT extends EverythingLost {
  EverythingLostEmbeddedIT() {
    super(Mode.EMBEDDED);
  }
}
