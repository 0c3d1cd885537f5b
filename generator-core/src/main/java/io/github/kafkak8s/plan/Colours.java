package io.github.kafkak8s.plan;

/** Highlights parts of a plan in a terminal. */
@FunctionalInterface
public interface Colours {
    /** For files and plain logs. */
    Colours NONE = (tone, text) -> text;

    /** What a part of the text means. */
    enum Tone {
        HEADING,
        HARM,
        CHANGE,
        ADDITION
    }

    String paint(Tone tone, String text);
}
