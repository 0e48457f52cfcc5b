/** Compare-and-set registers on etcd and on the Kubernetes API. */
@NullMarked
package dev.holdfast.failover.storecluster.consensus;

import org.jspecify.annotations.NullMarked;
