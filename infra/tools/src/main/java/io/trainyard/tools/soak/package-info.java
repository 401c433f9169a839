/** {@code trainyard soak}: tests a temporary cluster under load and random faults. */
@NullMarked
package io.trainyard.tools.soak;

import org.jspecify.annotations.NullMarked;
