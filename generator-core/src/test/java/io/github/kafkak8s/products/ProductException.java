package io.github.kafkak8s.products;

/** Wraps the exception that a product, such as Kafka, threw in a reflective call. */
public final class ProductException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public ProductException(Throwable thrown) {
        super(thrown);
    }
}
