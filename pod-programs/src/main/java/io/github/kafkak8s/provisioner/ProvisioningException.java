package io.github.kafkak8s.provisioner;

/** A problem that the user can solve. The message is a sentence for the user. */
public final class ProvisioningException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public ProvisioningException(String sentence) {
        super(sentence);
    }
}
