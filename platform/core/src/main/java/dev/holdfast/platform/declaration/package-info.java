/** What several services record about declarations: who owns them, and whether they have taken effect. */
@NullMarked
package dev.holdfast.platform.declaration;

import org.jspecify.annotations.NullMarked;
