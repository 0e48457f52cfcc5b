package dev.holdfast.benchmarks.nodekill;

import dev.holdfast.benchmarks.proxy.ProxyProcess;

/** A third-party proxy in front of the sample nodes. It is not notified of restarts. */
record ThirdPartyProxy(ProxyProcess proxy) implements ProxyUnderTest {

    @Override
    public String name() {
        return proxy.name();
    }

    @Override
    public String url() {
        return proxy.url();
    }

    @Override
    public void close() {
        proxy.close();
    }
}
