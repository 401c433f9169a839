/** The rules that name why the network of a script does not learn. */
@NullMarked
package io.trainyard.node.script.diagnosis;

import org.jspecify.annotations.NullMarked;
