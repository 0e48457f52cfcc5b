@NullMarked
package dev.holdfast.region.deployment.kubernetes;

import org.jspecify.annotations.NullMarked;
