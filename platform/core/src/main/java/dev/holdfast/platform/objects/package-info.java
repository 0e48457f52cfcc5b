/** The stored status of declared roles, databases and access rules. */
@NullMarked
package dev.holdfast.platform.objects;

import org.jspecify.annotations.NullMarked;
