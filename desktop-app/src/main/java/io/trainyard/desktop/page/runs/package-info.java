/** The page Models: a table of all runs, and the actions on them. */
@NullMarked
package io.trainyard.desktop.page.runs;

import org.jspecify.annotations.NullMarked;
