/** What the supervisor of a home tells its master. */
@NullMarked
package io.trainyard.contract.internal.supervisor;

import org.jspecify.annotations.NullMarked;
