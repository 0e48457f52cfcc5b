package dev.holdfast.platform.web;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.core.annotation.AliasFor;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestMethod;

/** Maps a {@code PUT} request that takes a JSON or YAML document and returns JSON. */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@RequestMapping(
        method = RequestMethod.PUT,
        consumes = {"application/json", "application/yaml", "application/x-yaml", "text/yaml"},
        produces = "application/json")
public @interface PutDocument {

    /** The path, relative to that of the controller. */
    @AliasFor(annotation = RequestMapping.class, attribute = "path")
    String[] value();
}
