/** The tab Network of a run, and the warning about what keeps its network from learning. */
@NullMarked
package io.trainyard.desktop.page.run.network;

import org.jspecify.annotations.NullMarked;
