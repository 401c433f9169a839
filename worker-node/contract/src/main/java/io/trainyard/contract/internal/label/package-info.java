/** The kinds of label as one sealed type. Internal: released types tell them by nullable fields. */
@NullMarked
package io.trainyard.contract.internal.label;

import org.jspecify.annotations.NullMarked;
