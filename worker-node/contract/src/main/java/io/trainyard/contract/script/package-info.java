/** The runs of users' own scripts. */
@NullMarked
package io.trainyard.contract.script;

import org.jspecify.annotations.NullMarked;
