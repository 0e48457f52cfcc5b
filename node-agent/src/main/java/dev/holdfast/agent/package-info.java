/**
 * The node agent. On a PostgreSQL node it runs the server and executes only commands of the current epoch. On an
 * application host it runs application instances.
 */
@NullMarked
package dev.holdfast.agent;

import org.jspecify.annotations.NullMarked;
