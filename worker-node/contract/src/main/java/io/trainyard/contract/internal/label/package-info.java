/** The kinds of label as one sealed type. In JSON, nullable fields tell them apart. */
@NullMarked
package io.trainyard.contract.internal.label;

import org.jspecify.annotations.NullMarked;
