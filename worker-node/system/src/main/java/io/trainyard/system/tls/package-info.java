/** Trust in the certificate of a shared cluster, which an invitation names by its fingerprint. */
@NullMarked
package io.trainyard.system.tls;

import org.jspecify.annotations.NullMarked;
