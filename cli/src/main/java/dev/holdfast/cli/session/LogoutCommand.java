package dev.holdfast.cli.session;

import picocli.CommandLine.Command;

/** Deletes the stored login. */
@Command(name = "logout", description = "Delete the stored login. The session at the provider continues.")
public final class LogoutCommand implements Runnable {

    private final Session session;

    public LogoutCommand(Session session) {
        this.session = session;
    }

    @Override
    public void run() {
        boolean deleted =
                StoredLogin.in(session.environment()).map(StoredLogin::delete).orElse(false);
        session.terminal().print(deleted ? "Logged out" : "Not logged in");
    }
}
