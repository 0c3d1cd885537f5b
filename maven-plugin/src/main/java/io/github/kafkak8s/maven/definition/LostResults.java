package io.github.kafkak8s.maven.definition;

import io.github.kafkak8s.decorate.Decorations;
import io.github.kafkak8s.model.KafkaCluster;
import io.github.kafkak8s.model.pod.Extensible;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Finds statements such as {@code cluster.brokers(five);} and {@code settings.forEach(config::set);}: a description never
 * changes, so they do nothing.
 */
final class LostResults extends ClassVisitor {
    private static final String MODEL = KafkaCluster.class.getPackageName().replace('.', '/') + "/";
    private static final String DECORATIONS = Decorations.class.getPackageName().replace('.', '/') + "/";

    private final List<String> found = new ArrayList<>();
    private String source = "";

    private LostResults() {
        super(Opcodes.ASM9);
    }

    /** One report for each in the bytes of a class file. */
    static List<String> in(byte[] type) {
        String text = new String(type, StandardCharsets.ISO_8859_1);
        if (!text.contains(MODEL) && !text.contains(DECORATIONS)) {
            return List.of();
        }
        LostResults results = new LostResults();
        new ClassReader(type).accept(results, ClassReader.SKIP_FRAMES);
        return results.found;
    }

    @Override
    public void visitSource(String file, String debug) {
        source = file;
    }

    @Override
    public MethodVisitor visitMethod(int access, String name, String type, String signature, String[] exceptions) {
        return new MethodVisitor(Opcodes.ASM9) {
            private int line;
            private String call = "";

            @Override
            public void visitLineNumber(int number, Label start) {
                line = number;
            }

            @Override
            public void visitMethodInsn(int opcode, String owner, String called, String type, boolean isInterface) {
                call = describes(owner, type) ? name(owner, called) : "";
            }

            /** A method reference where nobody takes a result. */
            @Override
            public void visitInvokeDynamicInsn(String name, String type, Handle factory, Object... arguments) {
                call = "";
                if (arguments.length > 1
                        && arguments[0] instanceof Type wanted
                        && wanted.getSort() == Type.METHOD
                        && wanted.getReturnType().equals(Type.VOID_TYPE)
                        && arguments[1] instanceof Handle method
                        && describes(method.getOwner(), method.getDesc())) {
                    lost(line, name(method.getOwner(), method.getName()));
                }
            }

            /** Kotlin's {@code cluster?.name("x")} drops a null between two labels, and returns the result. */
            @Override
            public void visitJumpInsn(int opcode, Label target) {
                call = "";
            }

            /** Only the result of the last call can be dropped. */
            @Override
            public void visitInsn(int opcode) {
                if (opcode == Opcodes.POP && !call.isEmpty()) {
                    lost(line, call);
                }
            }
        };
    }

    private void lost(int line, String call) {
        found.add(source + ":" + line + ": the result of " + call
                + " is not used, so this line has no effect. Chain the calls, or assign the result.");
    }

    /** What {@link Extensible} returns is of a type that the compiler erases. */
    private static boolean describes(String owner, String type) {
        return (owner.startsWith(MODEL) && (type.contains(")L" + MODEL) || type.endsWith(")Ljava/lang/Object;")))
                || (owner.startsWith(DECORATIONS) && type.contains(")L" + DECORATIONS));
    }

    private static String name(String owner, String method) {
        return owner.substring(owner.lastIndexOf('/') + 1).replace('$', '.') + "." + method;
    }
}
