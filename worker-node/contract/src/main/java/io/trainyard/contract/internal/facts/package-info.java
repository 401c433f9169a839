/** The facts of a run that the command line, the control center and the report show. */
@NullMarked
package io.trainyard.contract.internal.facts;

import org.jspecify.annotations.NullMarked;
