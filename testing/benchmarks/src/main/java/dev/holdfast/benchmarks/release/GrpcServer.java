package dev.holdfast.benchmarks.release;

import reactor.netty.http.HttpProtocol;
import reactor.netty.http.server.HttpServer;

/** An application that ends every call with the status in the environment variable {@code GRPC_STATUS}, or with OK. */
final class GrpcServer {

    private GrpcServer() {}

    /** Serves cleartext HTTP/2 on the port in the environment variable {@code PORT}. */
    public static void main(String[] arguments) {
        String status = System.getenv().getOrDefault("GRPC_STATUS", "0");
        HttpServer.create()
                .host("127.0.0.1")
                .port(Integer.parseInt(System.getenv("PORT")))
                .protocol(HttpProtocol.H2C)
                .handle((_, response) -> response.header("content-type", "application/grpc")
                        .header("grpc-status", status)
                        .send())
                .bindNow()
                .onDispose()
                .block();
    }
}
