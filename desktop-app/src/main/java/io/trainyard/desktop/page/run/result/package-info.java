/** The part of a run's page that says how good its model is, and where it makes mistakes. */
@NullMarked
package io.trainyard.desktop.page.run.result;

import org.jspecify.annotations.NullMarked;
