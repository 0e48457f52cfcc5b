/** JSON and YAML serialization of requests and views. */
@NullMarked
package dev.holdfast.api.json;

import org.jspecify.annotations.NullMarked;
