/** Lists the processes of the installation with their versions. */
@NullMarked
package dev.holdfast.region.process;

import org.jspecify.annotations.NullMarked;
