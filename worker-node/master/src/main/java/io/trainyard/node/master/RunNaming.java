package io.trainyard.node.master;

import io.trainyard.contract.run.RunNames;
import io.trainyard.contract.run.RunSpec;
import io.trainyard.node.run.RunRegistry;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Names new runs and searches. A name stays reserved until the journal contains its run, so that
 * runs that are submitted at the same time get different names. Thread-safe.
 */
final class RunNaming {
  private final Set<String> reserved = new HashSet<>();

  synchronized String reserve(String dataset, RunSpec spec, RunRegistry registry) {
    Stream<String> known =
        registry.newestFirst().map(run -> run.annotations().name()).filter(Objects::nonNull);
    String name =
        RunNames.next(dataset, spec.kindInName(), Stream.concat(known, reserved.stream()));
    reserved.add(name);
    return name;
  }

  synchronized String reserveForSearch(String dataset, RunRegistry registry) {
    Stream<String> known =
        registry.searches().newestFirst().stream()
            .map(search -> search.spec().run().name())
            .filter(Objects::nonNull);
    String name = RunNames.ofSearch(dataset, Stream.concat(known, reserved.stream()));
    reserved.add(name);
    return name;
  }

  synchronized void release(String name) {
    reserved.remove(name);
  }
}
