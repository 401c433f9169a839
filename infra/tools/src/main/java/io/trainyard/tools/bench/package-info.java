/** {@code trainyard bench}: measures the performance of the running cluster. */
@NullMarked
package io.trainyard.tools.bench;

import org.jspecify.annotations.NullMarked;
