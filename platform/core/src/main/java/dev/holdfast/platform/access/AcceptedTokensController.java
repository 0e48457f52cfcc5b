package dev.holdfast.platform.access;

import dev.holdfast.api.access.AcceptedToken;
import dev.holdfast.platform.store.ClusterStateStore;
import io.swagger.v3.oas.annotations.Hidden;
import java.util.List;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Gives the hashes of the stored tokens to the gateways, which have no access to the store. */
@Hidden
@RestController
record AcceptedTokensController(ClusterStateStore store) {

    @GetMapping(path = AcceptedToken.PATH, produces = MediaType.APPLICATION_JSON_VALUE)
    List<AcceptedToken> list() {
        return store.read(StoredToken::accepted);
    }
}
