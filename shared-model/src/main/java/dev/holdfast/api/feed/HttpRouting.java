package dev.holdfast.api.feed;

import dev.holdfast.model.id.Revision;
import dev.holdfast.model.traffic.Balancing;
import dev.holdfast.model.traffic.CacheSettings;
import dev.holdfast.model.traffic.Ejection;
import dev.holdfast.model.traffic.Limits;
import dev.holdfast.model.traffic.MirrorSettings;
import dev.holdfast.model.traffic.NodeProtocol;
import dev.holdfast.model.traffic.NodeTls;
import dev.holdfast.model.traffic.Retries;
import dev.holdfast.model.traffic.Route;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The settings for forwarding HTTP requests to a cluster. They also apply to a cluster that fails over through
 * webhooks, in which only the primary is {@linkplain FeedNode.Traffic#inService in service}.
 *
 * @param tls applies if the protocol uses TLS
 * @param cache present if gateways cache responses
 * @param cachePurged gateways serve no cached response that was requested before they saw this revision;
 *     {@link Revision#NONE} if the cache was never purged
 * @param mirror present if requests are mirrored to another cluster
 */
@RecordBuilder
public record HttpRouting(
        List<Route> routes,
        NodeProtocol protocol,
        NodeTls tls,
        Balancing balancing,
        Retries retries,
        Ejection ejection,
        Limits limits,
        Check check,
        Optional<CacheSettings> cache,
        Revision cachePurged,
        Optional<MirrorSettings> mirror)
        implements ClusterRouting, HttpRoutingBuilder.With {

    public HttpRouting {
        routes = List.copyOf(routes);
    }

    /**
     * What hedged requests use of the cluster's health check.
     *
     * @param path the path on which a gateway probes a slow node, without a query
     * @param timeout the longest timeout of such a probe
     * @param maxDetectionTime the maximum time from a node failure to an observer's DOWN opinion
     */
    public record Check(String path, Duration timeout, Duration maxDetectionTime) {}
}
