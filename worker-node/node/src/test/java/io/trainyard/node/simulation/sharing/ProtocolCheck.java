package io.trainyard.node.simulation.sharing;

import static org.assertj.core.api.Assertions.assertThat;

import io.trainyard.engine.archive.FloatArray;
import io.trainyard.engine.train.adaptive.AdaptiveHelpers;
import io.trainyard.engine.train.merging.ParameterServer;
import io.trainyard.engine.train.merging.QuantizedDelta;
import io.trainyard.node.helper.HelperMessage;
import io.trainyard.node.helper.MessageEnvelope;
import io.trainyard.simd.optimizer.OptimizerStep;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads all messages of a {@link SharedRun}, and checks two invariants. The owner and a helper take
 * their deltas against the same replica, which is the sum of the owner's deltas. And a result that
 * arrives a second time changes nothing.
 */
final class ProtocolCheck {
  /** For each guest, the replica after each message. */
  private final Map<String, Map<Long, FloatArray>> replicas = new HashMap<>();

  /** The guests that have been asked for gradients. */
  final Set<String> gradients = new HashSet<>();

  private final Set<String> gradientTasks = new HashSet<>();
  private final IdentityHashMap<byte[], Boolean> resultWasReceived = new IdentityHashMap<>();
  private @Nullable ParameterServer server;
  private int training;
  private int newResults;
  private int repeatedResults;

  /** How often the second invariant was put to the test. */
  int ignoredResults;

  void sentTo(Guest guest, MessageEnvelope envelope) {
    if (envelope.message() instanceof HelperMessage.TrainTasks tasks) {
      if (tasks.gradients()) {
        gradients.add(guest.name);
        gradientTasks.add(guest.name + " " + tasks.sequence());
      }
      FloatArray shared = Objects.requireNonNull(server).parameters();
      Map<Long, FloatArray> known = replicas.computeIfAbsent(guest.name, name -> new HashMap<>());
      FloatArray before =
          tasks.reset() ? FloatArray.zeros(shared.length()) : known.get(tasks.sequence() - 1);
      // A message that the owner has skipped during an outage is unknown here, and to the helper.
      if (before != null) {
        FloatArray after = before.copy();
        requireDelta(envelope, before, shared, "the owner's replica").addTo(after, 1);
        known.put(tasks.sequence(), after);
      }
    }
  }

  void sentBy(Guest guest, MessageEnvelope envelope) {
    if (envelope.message() instanceof HelperMessage.TaskResult result) {
      FloatArray replica = replicas.getOrDefault(guest.name, Map.of()).get(result.sequence());
      FloatArray own = Objects.requireNonNull(guest.network).liveState().parameters();
      if (gradientTasks.contains(guest.name + " " + result.sequence())) {
        // Its running statistics have moved.
        for (OptimizerStep.Group trained : guest.network.parameterGroups()) {
          assertThat(own.slice(trained.first(), trained.size()).toArray())
              .as("the gradient is taken at the replica")
              .isEqualTo(
                  Objects.requireNonNull(replica).slice(trained.first(), trained.size()).toArray());
        }
      } else {
        requireDelta(envelope, Objects.requireNonNull(replica), own, guest.name + "'s replica");
      }
    }
  }

  private static QuantizedDelta requireDelta(
      MessageEnvelope envelope, FloatArray from, FloatArray to, String what) {
    QuantizedDelta delta = new QuantizedDelta(envelope.payload());
    if (!Arrays.equals(delta.bytes(), QuantizedDelta.between(from, to, delta.bits()).bytes())) {
      throw new AssertionError(what + " is not the sum of the owner's deltas");
    }
    return delta;
  }

  void remember(byte[] packet, HelperMessage message) {
    if (message instanceof HelperMessage.TaskResult) {
      resultWasReceived.put(packet, false);
    }
  }

  void received(byte[] packet) {
    Boolean before = resultWasReceived.replace(packet, true);
    newResults += Boolean.FALSE.equals(before) ? 1 : 0;
    repeatedResults += Boolean.TRUE.equals(before) ? 1 : 0;
  }

  /** Returns the helpers with this check around each call of {@link AdaptiveHelpers#serve}. */
  AdaptiveHelpers around(AdaptiveHelpers helpers) {
    training = 0;
    return (AdaptiveHelpers)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {AdaptiveHelpers.class},
            (proxy, method, arguments) -> {
              training = method.getName().equals("trainingEnded") ? 0 : training;
              try {
                return method.getName().equals("serve")
                    ? serve(helpers, (ParameterServer) arguments[0])
                    : method.invoke(helpers, arguments);
              } catch (InvocationTargetException e) {
                throw e.getCause();
              }
            });
  }

  private int serve(AdaptiveHelpers helpers, ParameterServer served) {
    server = served;
    newResults = 0;
    repeatedResults = 0;
    // Asking for the parameters of an idle server would start the sharing.
    FloatArray before = training > 0 ? served.parameters().copy() : null;
    training = helpers.serve(served);
    if (before != null && newResults == 0 && !helpers.takeLargeSteps()) {
      assertThat(served.parameters().equals(before)).as("unchanged without a new result").isTrue();
      ignoredResults += repeatedResults;
    }
    return training;
  }
}
