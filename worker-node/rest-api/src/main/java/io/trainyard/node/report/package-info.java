/** The report of a run: one HTML file that needs no other file and no network. */
@NullMarked
package io.trainyard.node.report;

import org.jspecify.annotations.NullMarked;
