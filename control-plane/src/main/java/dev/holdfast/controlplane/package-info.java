/** The compact control plane, which runs the three control services in one process. */
@NullMarked
package dev.holdfast.controlplane;

import org.jspecify.annotations.NullMarked;
