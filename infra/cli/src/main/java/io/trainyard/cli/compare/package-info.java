/** {@code trainyard compare}: shows runs side by side. */
@NullMarked
package io.trainyard.cli.compare;

import org.jspecify.annotations.NullMarked;
