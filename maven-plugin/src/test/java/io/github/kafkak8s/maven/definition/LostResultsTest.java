package io.github.kafkak8s.maven.definition;

import static org.assertj.core.api.Assertions.as;
import static org.assertj.core.api.Assertions.assertThat;

import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Test;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Bytecode that other compilers than javac write. */
class LostResultsTest {
    private static final String CLUSTER = "io/github/kafkak8s/model/KafkaCluster";

    @Test
    void kotlinsSafeCallsReturnTheirResult() {
        ClassWriter type = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        type.visit(Opcodes.V1_6, Opcodes.ACC_PUBLIC, "Kotlin", null, "java/lang/Object", null);
        MethodVisitor method =
                type.visitMethod(Opcodes.ACC_STATIC, "renamed", "(L" + CLUSTER + ";)L" + CLUSTER + ";", null, null);
        Label end = new Label();
        Label absent = new Label();
        method.visitVarInsn(Opcodes.ALOAD, 0);
        method.visitInsn(Opcodes.DUP);
        method.visitJumpInsn(Opcodes.IFNULL, absent);
        method.visitLdcInsn("x");
        method.visitMethodInsn(Opcodes.INVOKEVIRTUAL, CLUSTER, "name", "(Ljava/lang/String;)L" + CLUSTER + ";", false);
        method.visitJumpInsn(Opcodes.GOTO, end);
        method.visitLabel(absent);
        method.visitInsn(Opcodes.POP);
        method.visitInsn(Opcodes.ACONST_NULL);
        method.visitLabel(end);
        method.visitInsn(Opcodes.ARETURN);
        method.visitMaxs(0, 0);
        type.visitEnd();

        assertThat(LostResults.in(type.toByteArray())).isEmpty();
    }

    /** javac with Error Prone would refuse {@code settings.forEach(config::set);} itself. */
    @Test
    void aMethodReferenceLosesItsResultWhereNobodyTakesOne() {
        String two = "(Ljava/lang/Object;Ljava/lang/Object;)";

        assertThat(LostResults.in(reference(two + "V")))
                .singleElement(as(InstanceOfAssertFactories.STRING))
                .contains("the result of BrokerConfig.set is not used");
        assertThat(LostResults.in(reference(two + "Ljava/lang/Object;"))).isEmpty();
    }

    /** A class with {@code config::set} for an interface whose method has this type. */
    private static byte[] reference(String type) {
        String config = "io/github/kafkak8s/model/broker/BrokerConfig";
        String set = "(Ljava/lang/String;Ljava/lang/String;)L" + config + ";";
        Handle factory =
                new Handle(Opcodes.H_INVOKESTATIC, "java/lang/invoke/LambdaMetafactory", "metafactory", "()V", false);
        ClassWriter definition = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        definition.visit(Opcodes.V17, Opcodes.ACC_PUBLIC, "Definition", null, "java/lang/Object", null);
        MethodVisitor method = definition.visitMethod(Opcodes.ACC_STATIC, "define", "()V", null, null);
        method.visitInvokeDynamicInsn(
                "accept",
                "()Ljava/lang/Object;",
                factory,
                Type.getMethodType(type),
                new Handle(Opcodes.H_INVOKEVIRTUAL, config, "set", set, false),
                Type.getMethodType(type));
        method.visitInsn(Opcodes.POP);
        method.visitInsn(Opcodes.RETURN);
        method.visitMaxs(0, 0);
        definition.visitEnd();
        return definition.toByteArray();
    }
}
