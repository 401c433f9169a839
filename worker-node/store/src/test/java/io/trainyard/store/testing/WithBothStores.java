package io.trainyard.store.testing;

import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.ArgumentsProvider;
import org.junit.jupiter.params.provider.ArgumentsSource;
import org.junit.jupiter.params.support.ParameterDeclarations;

/** Runs a class of tests twice. Its parameter is the {@link TestStores} of each kind in turn. */
@Tag("long")
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@ParameterizedClass(name = "{0}")
@ArgumentsSource(WithBothStores.Kinds.class)
public @interface WithBothStores {
  /** JUnit closes each after its tests. */
  final class Kinds implements ArgumentsProvider {
    @Override
    public Stream<Arguments> provideArguments(
        ParameterDeclarations parameters, ExtensionContext context) {
      RealServices services = RealServicesExtension.services(context);
      return Stream.of(TestStores.embedded(), new ClusterTestStores(services)).map(Arguments::of);
    }
  }
}
