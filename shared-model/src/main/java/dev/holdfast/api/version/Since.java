package dev.holdfast.api.version;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a field of a command that is sent only to receivers that support it. Others, and those whose version is not
 * known yet, get the command without the field, so its absence must be safe.
 *
 * <p>Do not use it for a field that must take effect. Make that field {@code Optional}, and set it only when it is
 * needed. An older receiver then rejects the command and names the field.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface Since {

    /** The first {@link Version} that accepts the field, such as {@code 0.2.0}. */
    String value();
}
