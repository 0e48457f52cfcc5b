/** Support for processes that outlive the agent: selects their user, finds them again, and rotates their output. */
@NullMarked
package dev.holdfast.agent.process;

import org.jspecify.annotations.NullMarked;
