@NullMarked
package dev.holdfast.region.deployment;

import org.jspecify.annotations.NullMarked;
