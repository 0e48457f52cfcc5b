package dev.holdfast.agent.command;

import java.io.IOException;

/** Persists the agent record. */
public interface AgentRecordStore {

    /**
     * Returns the stored record, or an empty one if none has been saved.
     *
     * @throws IOException if a stored record is unreadable, or belongs to another node
     */
    AgentRecord load() throws IOException;

    /**
     * Saves the record durably and atomically.
     *
     * @throws IOException if it cannot be written or flushed; either the old or the new record is stored then
     */
    void save(AgentRecord record) throws IOException;
}
