package io.github.distributedsupervisor.chat;

/** What somebody has said. The lines of a room are numbered from 1. */
record Line(long id, String author, String text) {}
