package dev.holdfast.example;

import dev.holdfast.model.journal.JournalEventType;

enum NoteEvent implements JournalEventType {
    NOTE_DECLARED,
    NOTE_EXPIRED
}
