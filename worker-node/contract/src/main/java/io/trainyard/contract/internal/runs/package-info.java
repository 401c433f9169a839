/** The facts, settings and metrics by which runs are sorted, filtered and grouped. */
@NullMarked
package io.trainyard.contract.internal.runs;

import org.jspecify.annotations.NullMarked;
