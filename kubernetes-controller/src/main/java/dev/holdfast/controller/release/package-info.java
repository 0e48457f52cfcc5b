/** Applies the declarations and the Kubernetes objects of a Helm release, and reports the result. */
@NullMarked
package dev.holdfast.controller.release;

import org.jspecify.annotations.NullMarked;
