@NullMarked
package dev.holdfast.region.deployment.api;

import org.jspecify.annotations.NullMarked;
