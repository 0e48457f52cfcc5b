@NullMarked
package dev.holdfast.region.deployment.decision;

import org.jspecify.annotations.NullMarked;
