/** The primary lease, which limits how long a server may run as the primary. It is measured and enforced locally. */
@NullMarked
package dev.holdfast.agent.lease;

import org.jspecify.annotations.NullMarked;
