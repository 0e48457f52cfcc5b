/** Reads and writes backup repositories, with pgBackRest or, where it is missing, with base backups in a directory. */
@NullMarked
package dev.holdfast.agent.backup.storage;

import org.jspecify.annotations.NullMarked;
