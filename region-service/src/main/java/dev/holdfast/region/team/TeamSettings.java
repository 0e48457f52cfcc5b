package dev.holdfast.region.team;

import java.net.URI;
import java.util.List;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Settings for the rules of teams.
 *
 * @param reservedUrls further URLs of Holdfast's own processes, such as those of load balancers in front of them. No team
 *     can declare their hosts and ports. The store and {@code holdfast.services} are always reserved
 */
@ConfigurationProperties("holdfast.region.teams")
record TeamSettings(@DefaultValue List<URI> reservedUrls) {

    TeamSettings {
        reservedUrls = List.copyOf(reservedUrls);
    }
}
