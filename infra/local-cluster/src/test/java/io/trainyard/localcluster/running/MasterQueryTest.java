package io.trainyard.localcluster.running;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.localcluster.Service;
import io.trainyard.localcluster.ServiceKind;
import io.trainyard.localcluster.supervise.ServiceStatus;
import io.trainyard.localcluster.supervise.ServiceStatus.State;
import java.util.List;
import org.junit.jupiter.api.Test;

class MasterQueryTest {
  private static final String FIRST = "http://127.0.0.1:5000";
  private static final String SECOND = "http://127.0.0.1:5001";

  @Test
  void onlyAMasterThatIsUpGetsTheToken() {
    ServiceStatus down = service(ServiceKind.MASTER, FIRST, State.RESTARTING);
    ServiceStatus up = service(ServiceKind.MASTER, SECOND, State.UP);
    ServiceStatus worker = service(ServiceKind.WORKER, "http://127.0.0.1:5100", State.UP);

    assertThat(MasterQuery.masterToAsk(List.of(down, worker, up))).hasValue(SECOND);
    assertThat(MasterQuery.masterToAsk(List.of(down, worker))).isEmpty();
  }

  @Test
  void aJoinedComputerAsksThroughItsTunnel() {
    ServiceStatus tunnel = service(ServiceKind.TUNNEL, FIRST + "," + SECOND, State.UP);

    assertThat(MasterQuery.masterToAsk(List.of(tunnel))).hasValue(FIRST);
  }

  private static ServiceStatus service(ServiceKind kind, String address, State state) {
    return new ServiceStatus(
        new Service(kind, 1).name(), kind, null, address, state, null, 0, null);
  }
}
