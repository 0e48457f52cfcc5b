package dev.holdfast.model.topology;

import dev.holdfast.model.hook.RestartHook;
import dev.holdfast.model.traffic.Balancing;
import dev.holdfast.model.traffic.CacheSettings;
import dev.holdfast.model.traffic.Ejection;
import dev.holdfast.model.traffic.Limits;
import dev.holdfast.model.traffic.MirrorSettings;
import dev.holdfast.model.traffic.NodeProtocol;
import dev.holdfast.model.traffic.NodeTls;
import dev.holdfast.model.traffic.Retries;
import java.util.Optional;

/** A cluster to whose nodes the gateways route HTTP requests. */
public sealed interface RoutedClusterSpec extends ClusterSpec permits HttpClusterSpec, WebhookClusterSpec {

    NodeProtocol protocol();

    Optional<NodeTls> tls();

    Balancing balancing();

    Retries retries();

    Ejection ejection();

    Limits limits();

    Optional<CacheSettings> cache();

    Optional<MirrorSettings> mirror();

    Optional<RestartHook> restart();

    Optional<SpareSettings> spares();
}
