package dev.holdfast.region.declaration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.api.problem.FieldError;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.secret.Secret;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.ClusterSpec;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

class RouteValidatorTest {

    private static final String EXISTING = "{predicates: [Query=a, Query=b]}, {predicates: ['Weight=g, 1']}";

    @ParameterizedTest
    @CsvSource(delimiterString = " ; ", quoteCharacter = '`', textBlock = """
            filters    ; SetRequestUri=http://other.example       ; use one of StripPrefix
            filters    ; Method=GET                               ; not allowed in filters
            filters    ; Retry=3                                  ; use the route's retries
            filters    ; StripPrefix=two                          ; argument parts must be a whole number
            filters    ; SetRequestHeader=A                       ; lacks the argument value
            filters    ; SetResponseHeader=Vary, Accept, Cookie   ; If a value contains a comma
            filters    ; AddResponseHeader=Vary, Accept, Cookie   ; If a value contains a comma
            filters    ; SetRequestHeader=A, #{1+1}               ; expressions are not evaluated
            filters    ; SetRequestHeader=A, ${HOME}              ; may use braces only for a variable
            filters    ; SetResponseHeader=NEL, {"max_age": 1}    ; may use braces only for a variable
            filters    ; SetRequestHeader=content-LENGTH, 1       ; a header name other than
            filters    ; MapRequestHeader=X-Holdfast-Explain, A   ; a header name other than
            filters    ; RewritePath=/(a), /$2                    ; No group 2
            filters    ; RewritePath=/(a), /${b}                  ; No group with name
            filters    ; RewritePath=/a, /b?c                     ; without a query
            filters    ; RedirectTo=200, /a                       ; must be 301
            filters    ; RedirectTo=301, /100%                    ; argument url is invalid
            filters    ; RedirectTo=301, https://$host$uri        ; cannot contain variables
            filters    ; RedirectTo=301, /, true, true            ; must have a host
            filters    ; RequestRedirect=200                      ; must be 301
            filters    ; RequestRedirect=301, ftp                 ; must be http or https
            filters    ; RequestRedirect=301, https, a.test:8443  ; without a port
            filters    ; RequestRedirect=301, https, a, 65536     ; from 1 to 65535
            filters    ; RequestRedirect=301, https, a, 1, @b     ; starts with a slash
            filters    ; RequestRedirect=301, https, a, 1, /100%  ; is invalid
            filters    ; RequestRedirect=301, https, a, 1, /a, /b ; not both
            filters    ; RewritePath=/(a), /\\1                   ; as $1
            filters    ; PrefixPath=a                             ; starts with one slash
            predicates ; Method=PROPFIND                          ; must be GET
            predicates ; Header=A, (a                             ; Unclosed group
            predicates ; Header=A, (a)\\1                         ; use no backreference
            predicates ; Header=A, (?x)a                          ; flag other than (?i)
            predicates ; Header=A, (a*)?                          ; remove the quantifier
            predicates ; Header=A, a?|b?                          ; only one alternative
            predicates ; Path=/a/**/b                             ; valid path patterns
            predicates ; Path=/a, false                           ; start with a slash
            predicates ; Path=/{a}-{b}                            ; one wildcard or variable per segment
            predicates ; Path=/v{a:.+}                            ; one wildcard or variable per segment
            predicates ; Path=/{a:(b)}                            ; capturing groups
            predicates ; RemoteAddr=host.example                  ; CIDR blocks
            predicates ; RemoteAddr=fd00::1                       ; CIDR blocks
            predicates ; RemoteAddr=10.0.0.256                    ; argument sources is invalid
            """)
    void rejectsInvalidRule(String field, String rule, String message) {
        rejectsInvalidRoute("{" + field + ": ['" + rule + "']}", "routes[0]." + field + "[0]", message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {filters: [{name: StripPrefix, args: {part: 1}}]}            | routes[0].filters[0] | has no argument part
            {filters: [StripPrefix, RequestRedirect]}                    | routes[0].filters[1] | first request filter
            {filters: [PrefixPath=/a, PrefixPath=/b]}                    | routes[0].filters[1] | only once
            {predicates: ['Path=/{a}, /b'], filters: ['SetPath=/{a}']}   | routes[0].filters[0] | every pattern
            {predicates: ['Path=/{a}'], filters: ['SetRequestHeader=A, http://{a}']} | routes[0].filters[0] | merged
            {pathPrefix: /api, predicates: [Path=/users/*]}              | routes[0].predicates[0] | including pathPrefix
            {retries: {perTryTimeout: 1m}}                               | routes[0].retries.perTryTimeout | requestTimeout
            {cors: {allowedOrigins: ['*'], allowCredentials: true}}      | routes[0].cors.allowedOrigins | list the origins
            {fallback: {contentType: html}}                              | routes[0].fallback.contentType | media type
            {fallback: {contentType: text/html;charset=ISO-8859-1}}      | routes[0].fallback.contentType | other than UTF-8
            {response: {body: "\\0"}}                                    | routes[0].response.body | NUL
            {predicates: ["Query=a\\0"]}                                 | routes[0].predicates[0] | control characters
            {response: {status: 204, body: a}}                           | routes[0].response.body | must be empty
            {predicates: [Query=a]}, {predicates: [Query=a]}             | routes[1] | duplicates routes[0]
            {predicates: [Query=b, Query=a]}                             | routes[0] | used by cluster other
            """)
    void rejectsInvalidRoute(String routes, String field, String message) {
        assertThat(check(routes)).singleElement().satisfies(error -> {
            assertThat(error.field()).isEqualTo(field);
            assertThat(error.message()).contains(message);
        });
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{}, {predicates: [Query=a]}, {predicates: ['Weight=g, 1']}",
                "{predicates: [{name: Method, args: {methods: [GET, PUT]}}]}",
                "{predicates: [{name: Header, args: {header: A, regexp: '(?i)^(?!bot)[^\\s\\]]{1,9}(?:\\.\\d+)*$'}}]}",
                "{filters: ['RewritePath=/api(/|$)(.*), /$2', {name: StripPrefix, args: {parts: 1}}, SecureHeaders]}",
                "{filters: [{name: MapRequestHeader, args: {from-header: A, toHeader: B}}]}",
                "{pathPrefix: /a/, predicates: ['Path=/a/{id:\\d{4}}/{*rest}'], filters: ['SetPath=/{id}{rest}']}"
            })
    void acceptsValidRoutesAndStoresThemUnchanged(String routes) {
        JsonMapper json = HoldfastJson.writingSecrets(HoldfastJson.jsonMapper(), Secret::storedForm);
        ClusterSpec settings = declaration(routes).withIdAndNodes(Optional.empty(), List.of());

        assertThat(check(routes)).isEmpty();
        assertThat(json.readValue(json.writeValueAsString(settings), ClusterSpec.class))
                .isEqualTo(settings);
    }

    private static ClusterSpec declaration(String routes) {
        return HoldfastJson.yamlMapper().readValue("routes: [" + routes + "]", ClusterSpec.class);
    }

    private static List<FieldError> check(String routes) {
        Cluster other = new Cluster(
                new ClusterId("other"),
                declaration(EXISTING).withIdAndNodes(Optional.empty(), List.of()),
                new Revision(1));
        Violations violations = new Violations();
        ClusterValidator.checkRouteSettings(declaration(routes), violations);
        ClusterValidator.check(
                new ClusterId("shop"),
                declaration(routes),
                ExistingResources.of(List.of(), List.of(other), List.of()),
                violations);
        return violations.all();
    }
}
