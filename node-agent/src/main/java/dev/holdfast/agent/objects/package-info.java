/** Applies declared roles, databases, extensions and access rules to the local server. */
@NullMarked
package dev.holdfast.agent.objects;

import org.jspecify.annotations.NullMarked;
