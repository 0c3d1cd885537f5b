package io.github.kafkak8s.build;

import com.jcraft.jzlib.Deflater;
import com.jcraft.jzlib.DeflaterOutputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveOutputStream;
import org.apache.commons.io.file.PathUtils;
import org.eclipse.jdt.core.compiler.batch.BatchCompiler;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.RecordComponentVisitor;

/**
 * Compiles and packs the jar of each program. Users commit these jars in their manifests, so every machine must build the same bytes.
 * The compiler (ECJ) and the compression (JZlib) are therefore pinned libraries: javac differs between JDKs, and zlib between systems.
 */
public final class ProgramPacker {
    private static final List<String> IN_KAFKA_IMAGES = List.of("kafka-clients-", "jackson-");

    /** Each program's package, and the jars that the program may use. The sidecar runs in the JMX exporter's image. */
    private static final Map<String, List<String>> LIBRARIES = Map.of(
            "mirror", IN_KAFKA_IMAGES, "node", IN_KAFKA_IMAGES, "provisioner", IN_KAFKA_IMAGES, "sidecar", List.of());

    /** A zip file stores local time, without a zone. */
    private static final long TIME = LocalDateTime.of(1980, 2, 1, 12, 0)
            .atZone(ZoneId.systemDefault())
            .toInstant()
            .toEpochMilli();

    private static final int CONSTANT_UTF8 = 1;

    private ProgramPacker() {}

    /** The arguments are the root of the sources, and the folder for the jars. */
    public static void main(String[] arguments) throws IOException {
        Path folder = Files.createDirectories(Path.of(arguments[1]));
        for (String program : LIBRARIES.keySet()) {
            byte[] jar = jar(Path.of(arguments[0]), program);
            Path file = folder.resolve(program + ".jar");
            // A newer file would make Maven compile the dependent modules again.
            if (!Files.exists(file) || !Arrays.equals(Files.readAllBytes(file), jar)) {
                Files.write(file, jar);
            }
        }
    }

    /** The jar of a program, compiled against the libraries on this JVM's class path. */
    public static byte[] jar(Path sources, String program) throws IOException {
        Path classes = Files.createTempDirectory(program);
        try {
            boolean usesKafka = LIBRARIES.get(program).equals(IN_KAFKA_IMAGES);
            for (String name : usesKafka ? List.of("admin", program) : List.of(program)) {
                compile(sources.resolve("io/github/kafkak8s").resolve(name), classPath(program), classes);
            }
            return pack(files(classes));
        } finally {
            PathUtils.deleteDirectory(classes);
        }
    }

    private static String classPath(String program) {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .filter(entry -> LIBRARIES.get(program).stream().anyMatch(new File(entry).getName()::startsWith))
                .collect(Collectors.joining(File.pathSeparator));
    }

    /** Omits debug information, so that a changed comment does not change the jar. */
    private static void compile(Path sources, String classPath, Path classes) {
        List<String> options =
                new ArrayList<>(List.of("--release", "17", "-g:none", "-proc:none", "-nowarn", "-encoding", "UTF-8"));
        // The output folder keeps the class path from being empty, for which ECJ would take its own.
        options.addAll(List.of("-cp", classes + File.pathSeparator + classPath));
        options.addAll(List.of("-d", classes.toString(), sources.toString()));
        StringWriter messages = new StringWriter();
        PrintWriter output = new PrintWriter(messages, true);
        if (!BatchCompiler.compile(options.toArray(String[]::new), output, output, null)) {
            throw new IllegalStateException("ECJ cannot compile " + sources + ":\n" + messages);
        }
    }

    private static SortedMap<String, byte[]> files(Path classes) throws IOException {
        SortedMap<String, byte[]> files = new TreeMap<>();
        try (Stream<Path> all = Files.walk(classes)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                if (!file.endsWith("package-info.class")) {
                    files.put(
                            classes.relativize(file).toString().replace('\\', '/'),
                            withSortedTexts(stripped(Files.readAllBytes(file))));
                }
            }
        }
        return files;
    }

    /** Drops what only compilers and reflection read. A Helm release has room for 1 MiB, and contains node.jar once for each pool. */
    private static byte[] stripped(byte[] compiled) {
        ClassWriter writer = new ClassWriter(0);
        ClassVisitor filter = new ClassVisitor(Opcodes.ASM9, writer) {
            @Override
            public void visitInnerClass(String name, String outerName, String innerName, int access) {}

            @Override
            public RecordComponentVisitor visitRecordComponent(String name, String descriptor, String signature) {
                return null;
            }

            @Override
            public FieldVisitor visitField(int access, String name, String descriptor, String signature, Object value) {
                boolean isInlined = value != null && (access & Opcodes.ACC_STATIC) != 0;
                return isInlined ? null : super.visitField(access, name, descriptor, null, value);
            }

            @Override
            public MethodVisitor visitMethod(
                    int access, String name, String descriptor, String signature, String[] exceptions) {
                return super.visitMethod(access, name, descriptor, null, null);
            }
        };
        new ClassReader(compiled).accept(filter, ClassReader.SKIP_DEBUG);
        return writer.toByteArray();
    }

    /** Puts similar names next to each other in the constant pool, which compresses better. */
    private static byte[] withSortedTexts(byte[] compiled) throws IOException {
        ClassReader reader = new ClassReader(compiled);
        SortedSet<String> texts = new TreeSet<>();
        for (int item = 1; item < reader.getItemCount(); item++) {
            int start = reader.getItem(item);
            if (start > 0 && compiled[start - 1] == CONSTANT_UTF8) {
                texts.add(new DataInputStream(new ByteArrayInputStream(compiled, start, compiled.length - start))
                        .readUTF());
            }
        }
        ClassWriter writer = new ClassWriter(0);
        texts.forEach(writer::newUTF8);
        reader.accept(writer, 0);
        return writer.toByteArray();
    }

    private static byte[] pack(SortedMap<String, byte[]> files) throws IOException {
        ByteArrayOutputStream jar = new ByteArrayOutputStream();
        try (ZipArchiveOutputStream zip = new ZipArchiveOutputStream(jar)) {
            for (Map.Entry<String, byte[]> file : files.entrySet()) {
                byte[] deflated = deflate(file.getValue());
                CRC32 crc = new CRC32();
                crc.update(file.getValue());
                ZipArchiveEntry entry = new ZipArchiveEntry(file.getKey());
                entry.setTime(TIME);
                entry.setMethod(ZipArchiveEntry.DEFLATED);
                entry.setCrc(crc.getValue());
                entry.setSize(file.getValue().length);
                entry.setCompressedSize(deflated.length);
                zip.addRawArchiveEntry(entry, new ByteArrayInputStream(deflated));
            }
        }
        return jar.toByteArray();
    }

    private static byte[] deflate(byte[] bytes) throws IOException {
        ByteArrayOutputStream deflated = new ByteArrayOutputStream();
        try (OutputStream stream = new DeflaterOutputStream(deflated, new Deflater(9, /* nowrap= */ true))) {
            stream.write(bytes);
        }
        return deflated.toByteArray();
    }
}
