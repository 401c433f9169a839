/** Serves the assessments of stored models, with the items that they name. */
@NullMarked
package io.trainyard.node.master.assessment;

import org.jspecify.annotations.NullMarked;
