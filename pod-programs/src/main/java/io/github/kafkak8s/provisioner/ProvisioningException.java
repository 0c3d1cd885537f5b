package io.github.kafkak8s.provisioner;

/** A sentence for the user, who can solve it. */
public final class ProvisioningException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public ProvisioningException(String sentence) {
        super(sentence);
    }
}
