package dev.holdfast.endtoend.site;

/** The processes that every site runs. */
public enum SiteProcess {
    ETCD("etcd", 2379),
    /** The agent of a store node, with its PostgreSQL server. */
    STORE("store", 5433),
    /** The agent of a node of the application's database, with its PostgreSQL server. */
    DATABASE("db", 5432),
    HTTP_NODE("node", 8081),
    CONTROL_PLANE("control-plane", 9301),
    GATEWAY("gateway", 8080);

    private final String prefix;
    private final int port;

    SiteProcess(String prefix, int port) {
        this.prefix = prefix;
        this.port = port;
    }

    /** Returns the name of the process, and of its node, in the site with that number. */
    public String nameIn(int site) {
        return prefix + "-" + site;
    }

    boolean hasData() {
        return this != HTTP_NODE && this != CONTROL_PLANE;
    }

    /** Returns the port for clients. */
    int port() {
        return port;
    }
}
