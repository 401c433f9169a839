/** What the report says differently for each kind of label. */
@NullMarked
package io.trainyard.node.report.label;

import org.jspecify.annotations.NullMarked;
