/** Tests of who has the ports of this computer. */
@NullMarked
package io.trainyard.system.port;

import org.jspecify.annotations.NullMarked;
