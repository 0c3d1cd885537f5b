package io.github.kafkak8s.output;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/** Single files, beside the folders that are rendered as a whole. */
public final class TextFiles {
    private static final int MOST_BYTES = 200_000_000;

    private TextFiles() {}

    /**
     * Writes files that people edit afterwards, and never over others. Files with the same text may exist: a killed build left them.
     *
     * @param files text by path within the folder, with {@code /}
     * @throws OutputException if a file exists with another text, or cannot be written
     */
    public static void write(Path folder, Map<String, String> files) {
        try {
            List<String> others = new ArrayList<>();
            for (Map.Entry<String, String> file : files.entrySet()) {
                Path path = folder.resolve(file.getKey());
                if (Files.exists(path) && !hasText(path, file.getValue())) {
                    others.add(file.getKey());
                }
            }
            if (!others.isEmpty()) {
                throw new OutputException(
                        "Nothing was written, because these files exist already. Delete or move them first: "
                                + String.join(", ", others));
            }
            for (Map.Entry<String, String> file : files.entrySet()) {
                replace(folder.resolve(file.getKey()), bytes(file.getValue()));
            }
        } catch (IOException e) {
            throw new OutputException("cannot write to " + folder, e);
        }
    }

    private static boolean hasText(Path path, String text) throws IOException {
        return Files.isRegularFile(path) && Arrays.equals(Files.readAllBytes(path), bytes(text));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /**
     * Writes one file that nobody edits, also over an older one: readers see the old text or the new one.
     *
     * @throws OutputException if that is impossible
     */
    public static void replace(Path file, String text) {
        try {
            replace(file, bytes(text));
        } catch (IOException e) {
            throw new OutputException("cannot write " + file, e);
        }
    }

    /** Writes a file, and the folders that it needs. If the build is killed, readers find the old text or the new one. */
    static void replace(Path file, byte[] content) throws IOException {
        FolderLock.hold(() -> {
            Path place = StagingFolder.place(file.toAbsolutePath());
            StagingFolder staging = StagingFolder.of(place);
            try {
                staging.create();
                Files.write(staging.fresh(), content);
                return Files.move(staging.fresh(), place, StandardCopyOption.ATOMIC_MOVE);
            } finally {
                staging.discard();
            }
        });
    }

    /**
     * The text of a file that somebody else wrote, in UTF-8 or, as Windows PowerShell does, in UTF-16 with a byte-order mark.
     *
     * @throws OutputException if it cannot be read, or is larger than any such file
     */
    public static String read(Path path) {
        try {
            if (Files.size(path) > MOST_BYTES) {
                throw new OutputException(path + " is larger than " + MOST_BYTES + " bytes.");
            }
            return decode(path, Files.readAllBytes(path));
        } catch (NoSuchFileException e) {
            throw new OutputException("the file " + path + " does not exist.");
        } catch (IOException e) {
            throw new OutputException("cannot read " + path, e);
        }
    }

    private static String decode(Path path, byte[] bytes) {
        int mark = bytes.length < 2 ? 0 : ByteBuffer.wrap(bytes).getChar();
        Charset charset = mark == 0xFEFF || mark == 0xFFFE ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8;
        CharBuffer decoded = CharBuffer.allocate(bytes.length);
        boolean isWhole = !charset.newDecoder()
                .decode(ByteBuffer.wrap(bytes), decoded, true)
                .isError();
        String text = decoded.flip().toString();
        // UTF-16 without a byte-order mark is valid UTF-8, but every second byte is 0.
        int wrong = text.indexOf('\0') >= 0 ? text.indexOf('\0') : isWhole ? -1 : text.length();
        if (wrong >= 0) {
            throw new OutputException(
                    path + ": line " + (text.substring(0, wrong) + ".").lines().count() + " is not valid " + charset
                            + " text. The file may use another encoding, such as Latin-1. Save it as UTF-8.");
        }
        // Appending with >> leaves further marks at the start of lines.
        return text.replaceAll("(?m)^\uFEFF", "");
    }
}
