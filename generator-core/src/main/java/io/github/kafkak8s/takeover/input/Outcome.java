package io.github.kafkak8s.takeover.input;

/** What the description does with a field of the input. */
public enum Outcome {
    /** The description says the same. */
    KEPT("kept"),
    /** The generator has something of its own for it. */
    OURS("handled automatically"),
    /** Nothing takes its place. */
    LEFT("not carried over");

    private final String words;

    Outcome(String words) {
        this.words = words;
    }

    @Override
    public String toString() {
        return words;
    }
}
