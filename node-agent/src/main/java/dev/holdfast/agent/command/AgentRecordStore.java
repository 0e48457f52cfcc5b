package dev.holdfast.agent.command;

import java.io.IOException;

/** Persists the agent record. */
public interface AgentRecordStore {

    AgentRecord load() throws IOException;

    /** Saves the record durably and atomically. After a failure, either the old or the new record is stored. */
    void save(AgentRecord record) throws IOException;
}
