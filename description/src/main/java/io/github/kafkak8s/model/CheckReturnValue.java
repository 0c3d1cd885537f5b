package io.github.kafkak8s.model;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Target;

/**
 * Marks packages whose methods return a modified copy, so a call has no effect unless you use its result. The Maven
 * plugin refuses such calls. Error Prone also reports them, because it recognizes any annotation with this name.
 */
@Documented
@Target(ElementType.PACKAGE)
public @interface CheckReturnValue {}
