package io.github.kafkak8s.output;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The output folder cannot be read or written as it is. The message is one line that names the file and the fix. */
public final class OutputException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    OutputException(String message) {
        super(message);
    }

    /** @param failed what is impossible, e.g. {@code cannot read x.yaml} */
    OutputException(String failed, IOException cause) {
        super(failed + ": " + reason(cause) + ".", cause);
    }

    /** Why the file system refused, in few words. */
    static String reason(IOException e) {
        if (e instanceof FileAlreadyExistsException found) {
            boolean isFolder = Files.isDirectory(Path.of(found.getFile()));
            return found.getFile() + (isFolder ? " is a folder and not a file" : " is a file and not a folder");
        }
        if (e instanceof AccessDeniedException denied) {
            return "permission denied for " + denied.getFile();
        }
        if (e instanceof FileSystemException failed) {
            String why = failed.getReason() == null ? e.getClass().getSimpleName() : failed.getReason();
            return failed.getFile() + ": " + why;
        }
        return String.valueOf(e.getMessage());
    }
}
