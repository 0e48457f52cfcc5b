package dev.holdfast.endtoend.site;

import dev.holdfast.endtoend.NetworkNamespace;

/**
 * One zone of {@link ThreeSites}.
 *
 * @param number from 1 to 3
 */
public record Site(int number, NetworkNamespace network) {

    String zone() {
        return "site-" + number;
    }

    String address(int port) {
        return network.innerAddress() + ":" + port;
    }

    String url(int port) {
        return "http://" + address(port);
    }

    @Override
    public String toString() {
        return zone();
    }
}
