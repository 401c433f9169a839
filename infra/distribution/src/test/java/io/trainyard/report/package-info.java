/** Sums up the reports of the tests, at the end of a build and of CI. It needs only the JDK. */
@NullMarked
package io.trainyard.report;

import org.jspecify.annotations.NullMarked;
