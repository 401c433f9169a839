/** The certificate with which the members of a cluster recognise each other. */
@NullMarked
package io.trainyard.localcluster.certificate;

import org.jspecify.annotations.NullMarked;
