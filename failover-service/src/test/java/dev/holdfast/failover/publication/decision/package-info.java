@NullMarked
package dev.holdfast.failover.publication.decision;

import org.jspecify.annotations.NullMarked;
