package dev.holdfast.gateway.control.access;

/** Static resources that are served without a token. */
final class PublicPages {

    static final String[] PATHS = {
        "/",
        "/index.html",
        "/status.css",
        "/status.js",
        "/primaries.js",
        "/regions.js",
        "/favicon.svg",
        "/favicon.ico",
        "/swagger-ui.html",
        "/swagger-ui/**"
    };

    private PublicPages() {}
}
